//! Checks that `Node::handle` is the only way to change a node from outside `src/node`.
//!
//! The compiler rejects the use of private items. So it suffices that the module exports no other
//! mutable access: no function, no field, and no cell that a shared reference could change.

use syn::visit::{self, Visit};
use syn::{
    FnArg, Ident, ImplItem, ItemFn, ItemImpl, ItemStruct, ReceiverKind, Signature, Type, Visibility,
};

use crate::source::Source;

const CELLS: [&str; 5] = ["Cell", "RefCell", "OnceCell", "Mutex", "RwLock"];

pub fn others(sources: &[Source]) -> Vec<String> {
    let is_checked =
        |source: &&Source| source.module()[0] == "node" && !source.module().contains(&"tests");
    let mut complaints = Vec::new();
    for source in sources.iter().filter(is_checked) {
        let file =
            syn::parse_file(&source.text).unwrap_or_else(|why| panic!("{}: {why}", source.path));
        Finder { source, complaints: &mut complaints }.visit_file(&file);
    }
    complaints
}

struct Finder<'a> {
    source: &'a Source,
    complaints: &'a mut Vec<String>,
}

impl Finder<'_> {
    fn complain(&mut self, name: &Ident) {
        let (path, line) = (&self.source.path, name.span().start().line);
        let advice = "lets a host change a node without `handle`: add an `Input` instead";
        self.complaints.push(format!("{path}:{line}: `{name}` {advice}"));
    }

    fn is_exported(&self, visibility: &Visibility) -> bool {
        match visibility {
            Visibility::Inherited => false,
            Visibility::Restricted(to) if to.path.is_ident("super") => {
                self.source.module() == ["node"]
            }
            _ => true,
        }
    }
}

fn is_node(ty: &Type) -> bool {
    matches!(ty, Type::Path(it) if it.path.segments.last().is_some_and(|last| last.ident == "Node"))
}

/// Returns whether a function takes a node by mutable reference or by value.
fn changes_node(signature: &Signature, is_method_of_node: bool) -> bool {
    let is_own = |ty: &Type| {
        is_node(ty) || is_method_of_node && matches!(ty, Type::Path(it) if it.path.is_ident("Self"))
    };
    signature.inputs.iter().any(|input| {
        let ty = match input {
            FnArg::Receiver(receiver) => match &receiver.kind {
                ReceiverKind::Typed(_, ty) => &**ty,
                ReceiverKind::Reference(_, _, None) => return false,
                _ => return is_method_of_node,
            },
            FnArg::Typed(argument) => &*argument.ty,
        };
        match ty {
            Type::Reference(it) => it.mutability.is_some() && is_own(&it.elem),
            _ => is_own(ty),
        }
    })
}

impl Visit<'_> for Finder<'_> {
    fn visit_item_impl(&mut self, block: &ItemImpl) {
        for item in &block.items {
            if let ImplItem::Fn(method) = item
                && (block.trait_.is_some() || self.is_exported(&method.vis))
                && changes_node(&method.sig, is_node(&block.self_ty))
                && method.sig.ident != "handle"
            {
                self.complain(&method.sig.ident);
            }
        }
        visit::visit_item_impl(self, block);
    }

    fn visit_item_fn(&mut self, function: &ItemFn) {
        if self.is_exported(&function.vis) && changes_node(&function.sig, false) {
            self.complain(&function.sig.ident);
        }
        visit::visit_item_fn(self, function);
    }

    fn visit_item_struct(&mut self, item: &ItemStruct) {
        for field in item.fields.iter().filter(|_| item.ident == "Node") {
            if self.is_exported(&field.vis) {
                self.complain(field.ident.as_ref().unwrap_or(&item.ident));
            }
        }
        visit::visit_item_struct(self, item);
    }

    fn visit_ident(&mut self, name: &Ident) {
        if CELLS.iter().any(|cell| name == cell) {
            self.complain(name);
        }
    }
}

#[test]
fn a_planted_entrance_is_reported() {
    let found = |path, text| others(&[Source::planted(path, text)]);
    assert_eq!(
        found("src/node/flow.rs", "impl Node {\n pub(crate) fn set_full(&mut self) {} }"),
        [
            "src/node/flow.rs:2: `set_full` lets a host change a node without `handle`: add an `Input` \
          instead"
        ]
    );
    for text in [
        "impl Node { pub(super) fn reset(&mut self) {} }",
        "impl Node { pub fn with_seed(self) -> Node { self } }",
        "impl Reset for Node { fn reset(&mut self) {} }",
        "pub fn reset(node: &mut Node) {}",
        "pub struct Node { pub(crate) rng: Rng }",
        "pub struct Node { rng: RefCell<Rng> }",
    ] {
        assert_eq!(found("src/node/mod.rs", text).len(), 1, "{text}");
    }
}

#[test]
fn handle_and_questions_and_private_methods_are_allowed() {
    let text = "impl Node { pub fn handle(&mut self) {} pub fn view(&self) {} \
                pub(super) fn on_put(&mut self) {} fn start(&mut self) {} }";
    assert!(others(&[Source::planted("src/node/put.rs", text)]).is_empty());
}
