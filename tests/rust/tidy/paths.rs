//! Every path in a source that begins at the crate's root or climbs with `super`.

use proc_macro2::{Ident, TokenStream, TokenTree};
use syn::visit::{self, Visit};
use syn::{ItemMod, ItemUse, Macro, Path, UseTree};

use crate::source::Source;

/// A path from the root of the crate, as far as names go: `["data", "ring", "Ring"]`.
#[derive(Debug, PartialEq)]
pub struct Found {
    pub line: usize,
    pub path: Vec<String>,
}

/// The names by which the crate's root is called: inside it, and from the command line.
const ROOTS: [&str; 2] = ["crate", "dynamo_playground"];

pub fn found_in(source: &Source) -> Vec<Found> {
    let file = syn::parse_file(&source.text).unwrap_or_else(|why| panic!("{}: {why}", source.path));
    let module = source.module().into_iter().map(str::to_owned).collect();
    let mut finder = Finder { module, inline_modules: 0, found: Vec::new() };
    finder.visit_file(&file);
    finder.found
}

struct Finder {
    module: Vec<String>,
    /// How many `mod name { … }` surround the item that is being visited.
    inline_modules: usize,
    found: Vec<Found>,
}

impl Finder {
    /// Records a path if it leads out of the file.
    fn record(&mut self, idents: &[Ident]) {
        let names: Vec<String> = idents.iter().map(Ident::to_string).collect();
        let supers = names.iter().take_while(|name| *name == "super").count();
        let (base, rest) = match supers.saturating_sub(self.inline_modules) {
            0 if names.first().is_some_and(|root| ROOTS.contains(&&**root)) => (0, &names[1..]),
            0 => return,
            up => (self.module.len().saturating_sub(up), &names[supers..]),
        };
        let path = [&self.module[..base], rest].concat();
        if !path.is_empty() && idents.len() > 1 {
            self.found.push(Found { line: idents[0].span().start().line, path });
        }
    }

    fn record_tree(&mut self, prefix: &[Ident], tree: &UseTree) {
        let with = |ident: &Ident| [prefix, std::slice::from_ref(ident)].concat();
        match tree {
            UseTree::Path(path) => self.record_tree(&with(&path.ident), &path.tree),
            UseTree::Name(name) => self.record(&with(&name.ident)),
            UseTree::Rename(rename) => self.record(&with(&rename.ident)),
            UseTree::Glob(_) => self.record(prefix),
            UseTree::Group(group) => group.items.iter().for_each(|it| self.record_tree(prefix, it)),
        }
    }

    /// The body of a macro is not parsed, so a path there is any names with `::` between them.
    fn record_tokens(&mut self, tokens: TokenStream) {
        let (mut path, mut colons) = (Vec::new(), 0);
        for token in tokens {
            if matches!(&token, TokenTree::Punct(sign) if sign.as_char() == ':') {
                colons += 1;
                continue;
            }
            if std::mem::take(&mut colons) != 2 || !matches!(token, TokenTree::Ident(_)) {
                self.record(&std::mem::take(&mut path));
            }
            match token {
                TokenTree::Ident(ident) => path.push(ident),
                TokenTree::Group(group) => self.record_tokens(group.stream()),
                _ => {}
            }
        }
        self.record(&path);
    }
}

impl Visit<'_> for Finder {
    fn visit_item_mod(&mut self, module: &ItemMod) {
        self.inline_modules += 1;
        visit::visit_item_mod(self, module);
        self.inline_modules -= 1;
    }

    fn visit_item_use(&mut self, item: &ItemUse) {
        self.record_tree(&[], &item.tree);
    }

    fn visit_path(&mut self, path: &Path) {
        self.record(&path.segments.iter().map(|it| it.ident.clone()).collect::<Vec<_>>());
        visit::visit_path(self, path);
    }

    fn visit_macro(&mut self, call: &Macro) {
        visit::visit_macro(self, call);
        self.record_tokens(call.tokens.clone());
    }
}

#[cfg(test)]
fn read(path: &str, text: &str) -> Vec<String> {
    found_in(&Source::planted(path, text)).into_iter().map(|f| f.path.join("::")).collect()
}

#[test]
fn groups_over_several_lines_are_read_whole() {
    let text =
        "use crate::{\n  base::{self, time::Span as S},\n  data::ring::*,\n};\nuse std::fmt;";
    let paths = read("src/node/mod.rs", text);
    assert_eq!(paths, ["base::self", "base::time::Span", "data::ring"]);
}

#[test]
fn paths_in_expressions_count_as_well_as_use_lines() {
    let text = "fn f() { let x = crate::sim::World::<u8>::new(); m!(&[$crate::host::go()]) }";
    assert_eq!(read("src/data/ring.rs", text), ["sim::World::new", "host::go"]);
}

#[test]
fn super_is_followed_out_of_the_file_but_not_out_of_an_inline_module() {
    let text =
        "use super::message::Put;\nmod tests { use super::*; use super::super::sim::World; }";
    let paths = read("src/protocol/handoff.rs", text);
    assert_eq!(paths, ["protocol::message::Put", "protocol::sim::World"]);
    let twice = read("src/protocol/handoff.rs", "use super::super::sim::World;");
    assert_eq!(twice, ["sim::World"]);
}

#[test]
fn the_line_of_a_path_is_told() {
    let source = Source::planted("src/a.rs", "// one\n\nuse crate::b;\n");
    assert_eq!(found_in(&source), [Found { line: 3, path: vec!["b".to_owned()] }]);
}

#[test]
fn a_path_in_a_comment_or_a_text_is_no_path() {
    assert!(read("src/a.rs", "//! [`crate::node`]\nconst A: &str = \"crate::sim\";").is_empty());
}
