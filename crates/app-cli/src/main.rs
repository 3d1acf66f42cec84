//! The program `kukuri`: prepares the process, and runs the command line.
//!
//! The commands are in `kukuri-command-line`, and `kukuri-wiring` chooses the adapters of a profile's node.
//! Only the demo is here, because it chooses others: a private DHT, and keys in memory.

mod demo;

use std::process::ExitCode;

use kukuri_command_line::Demo;
use kukuri_node::platform;
use kukuri_terminal::{console, screen};

fn main() -> ExitCode {
    platform::make_new_files_private();
    platform::keep_memory_private();
    console::enable_escape_sequences();
    restore_terminal_on_panic();
    kukuri_command_line::run(|asked| match asked {
        Demo::Local { keep } => Box::pin(demo::run(keep)),
        Demo::Internet { place, is_agreed } => Box::pin(demo::internet::run(*place, is_agreed)),
    })
}

/// A message in a raw terminal is hard to read, and a raw terminal hard to use afterwards. The program outlives a
/// panic of another thread, such as a decoder's, so that one goes to the log.
fn restore_terminal_on_panic() {
    let report = std::panic::take_hook();
    let main = std::thread::current().id();
    std::panic::set_hook(Box::new(move |panic| {
        if std::thread::current().id() != main && screen::is_open() {
            return tracing::error!(%panic, "a thread panicked");
        }
        screen::restore();
        report(panic);
    }));
}
