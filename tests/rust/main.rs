//! The native tests, linked as one program. Select a part by its module: `cargo test --test native
//! golden::`. `allocation` is a program of its own, because it replaces the allocator.

mod bad_input;
mod cli;
mod conformance;
mod golden;
mod host;
mod lessons;
mod properties;
mod scenarios;
mod search;
mod simulation;
mod vectors;
