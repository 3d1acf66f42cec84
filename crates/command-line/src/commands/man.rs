//! `kukuri man`

use std::{fs, path::Path};

use clap::CommandFactory as _;
use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use kukuri_terminal::language;

use crate::args::Cli;

/// Writes a manual page for each command into the folder. The profile is not touched.
pub fn run(folder: &Path) -> Result<(), Failure> {
    let generate = || clap_mangen::generate_to(Cli::command(), folder);
    let written = fs::create_dir_all(folder).and_then(|()| language::in_english(generate));
    written.map_err(|error| {
        let folder = folder.display();
        let message = words!(
            "failed to write {folder}: {error}",
            "{folder} に書き込めません: {error}"
        );
        Failure::new(Code::Unexpected, message)
    })
}
