//! Reads a scenario's file as text.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use dynamo_playground::data::limits::SCENARIO_BYTES_MAX;
use dynamo_playground::settings::bad_input::BadInput;

/// Reads a file, or standard input for `-`. It must be UTF-8, or UTF-16 with a byte order mark.
pub fn read(file: &Path) -> Result<String, BadInput> {
    let (name, bytes) = if file == Path::new("-") {
        ("standard input".into(), read_limited(io::stdin().lock(), 0))
    } else {
        let read = |file: File| read_limited(&file, file.metadata()?.len());
        (file.display().to_string(), File::open(file).and_then(read))
    };
    let bytes = bytes.map_err(|error| match error.kind() {
        ErrorKind::FileTooLarge => {
            let limit = format!("{} MiB", SCENARIO_BYTES_MAX >> 20);
            BadInput::new(&name, format!("more than {limit}"), format!("a file of up to {limit}"))
        }
        _ => BadInput::new(&name, error.to_string(), "a readable file, or - for standard input"),
    })?;
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(&bytes);
    // UTF-16 without its mark may be valid UTF-8, but is full of zeros.
    if is_malformed || text.contains('\0') {
        let allowed = "text in UTF-8, or in UTF-16 with a byte order mark; save it as UTF-8";
        return Err(BadInput::new(&name, "bytes that are not text", allowed));
    }
    Ok(text.into_owned())
}

/// `size` is 0 for a pipe, whose size is known only after reading it.
fn read_limited(input: impl Read, size: u64) -> io::Result<Vec<u8>> {
    if size <= SCENARIO_BYTES_MAX {
        let mut bytes = Vec::with_capacity(size as usize);
        if input.take(SCENARIO_BYTES_MAX + 1).read_to_end(&mut bytes)? as u64 <= SCENARIO_BYTES_MAX
        {
            return Ok(bytes);
        }
    }
    Err(ErrorKind::FileTooLarge.into())
}
