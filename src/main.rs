//! The command line. Everything it knows about Dynamo comes from the library.

mod cli;

fn main() -> std::process::ExitCode {
    cli::main()
}
