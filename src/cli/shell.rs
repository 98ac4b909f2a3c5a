//! Writes command lines that the user can paste.

use std::env;

#[derive(Clone, Copy)]
pub(super) enum Shell {
    Posix,
    Windows,
}

impl Shell {
    /// Returns the user's shell. On Windows that is PowerShell, unless Git Bash has set MSYSTEM.
    pub(super) fn current() -> Self {
        if cfg!(windows) && env::var_os("MSYSTEM").is_none() { Self::Windows } else { Self::Posix }
    }

    /// Returns JSON without apostrophes as the last argument of a line.
    pub(super) fn last_json(self, json: &str) -> String {
        match self {
            Self::Posix => format!("'{json}'"),
            // PowerShell 5 and 7 pass double quotes differently, except after `--%`.
            Self::Windows => format!("--% \"{}\"", json.replace('"', "\\\"")),
        }
    }

    fn command(self, path: &str) -> String {
        let is_plain = path.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c));
        match self {
            _ if is_plain => path.to_owned(),
            Self::Posix => format!("'{}'", path.replace('\'', r"'\''")),
            Self::Windows => format!("& '{}'", path.replace('\'', "''").replace('’', "’’")),
        }
    }
}

/// Returns the command that starts this program again. After `cargo run` it is not on PATH.
pub(super) fn program() -> String {
    let path = env::args_os().next().unwrap_or_else(|| env!("CARGO_PKG_NAME").into());
    Shell::current().command(&path.to_string_lossy())
}

#[cfg(test)]
mod tests {
    use super::Shell::{Posix, Windows};

    #[test]
    fn paths_and_json_are_quoted_for_each_shell() {
        assert_eq!(Posix.command("target/dynamo-playground"), "target/dynamo-playground");
        assert_eq!(Posix.command("/my files/d"), "'/my files/d'");
        assert_eq!(Posix.command("/Ann's/d"), r"'/Ann'\''s/d'");
        assert_eq!(Windows.command(r"C:\Ann's files\d.exe"), r"& 'C:\Ann''s files\d.exe'");
        assert_eq!(Windows.last_json(r#"{ "a": 1 }"#), r#"--% "{ \"a\": 1 }""#);
    }
}
