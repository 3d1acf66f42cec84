//! `kukuri doctor`: shows what was found of what a node needs, and says what is wrong and what to
//! do. With `--bundle` it writes a report for others.
//!
//! Owns the exit code. The checks are in `kukuri_application::doctor`.

use std::{
    io,
    path::{Path, PathBuf},
};

use kukuri_application::views::{CheckResult, CheckView};
use kukuri_domain::words;
use kukuri_node::{
    Code, Failure,
    config::{self, ConfigSources},
    home::in_home_folder,
};
use kukuri_terminal::{
    console::Console,
    language::{self, say},
    render,
};
use kukuri_wiring::{checks, report, user_file};
use serde_json::json;

use crate::{access::place_of, args::ProfileArgs};

/// A file for a report.
#[derive(Debug, Clone)]
pub struct Bundle {
    /// Where.
    pub path: PathBuf,
    /// Whether a file that is there may go.
    pub overwrite: bool,
}

/// Runs every check, shows each as it ends, and fails if one did.
pub async fn run(args: &ProfileArgs, bundle: Option<Bundle>) -> Result<(), Failure> {
    let console = Console::of_process(args.json);
    let place = place_of(args)?;
    let bundle = bundle.map(|bundle| Bundle {
        path: in_home_folder(user_file::dash_as_output(&bundle.path)),
        ..bundle
    });
    if let Some(bundle) = &bundle
        && !bundle.overwrite
        && user_file::is_occupied(&bundle.path)
    {
        return Err(is_there(&bundle.path));
    }
    // The report has the checks too, so on standard output it stands alone.
    let is_report_only = bundle
        .as_ref()
        .is_some_and(|bundle| user_file::is_standard_output(&bundle.path));
    let is_quiet = console.is_json || is_report_only;
    let show = |check: &CheckView| {
        if is_quiet {
            Ok(())
        } else {
            console.text(&render::check(check))
        }
    };
    let mut found = checks::run(&place, show).await?;
    language::add_command(&mut found.conclusion);
    if !is_quiet {
        console.text(&render::conclusion(&found).join("\n"))?;
    }
    if let Some(bundle) = &bundle {
        let sources = ConfigSources::of_process(&place.home.config_file(), args.set.clone());
        let report = report::of_profile(&place, &found, &config::shown(&sources)?).await;
        write(bundle, &report)?;
    }
    match (&bundle, console.is_json) {
        _ if is_report_only => {}
        (None, true) => console.json(&found.clone().in_english())?,
        (Some(bundle), true) => {
            let mut answer = json!(found.clone().in_english());
            answer["bundle"] = json!(bundle.path);
            console.json(&answer)?;
        }
        (Some(bundle), false) => console.text(&say!(
            "\nkukuri wrote a report to {path}\n\
             It has the version, the system, the settings, these checks, how members were looked for, and\n\
             the number of warnings in the log. It has no names, ids, addresses or paths.\n\
             Read it before you share it.",
            "\n{path} に報告を書きました\n\
             バージョン、システム、設定、この検査、メンバーの探し方、ログの警告の件数が入っています。\n\
             名前、ID、アドレス、パスは入っていません。\n\
             公開する前に読んでください。",
            path = bundle.path.display()
        ))?,
        (None, false) => {}
    }
    let is_bad = |check: &CheckView| check.result == CheckResult::Fails;
    if found.checks.iter().any(is_bad) {
        Err(Failure::said())
    } else {
        Ok(())
    }
}

/// Only the user can read the file, until they decide otherwise.
fn write(bundle: &Bundle, report: &str) -> Result<(), Failure> {
    let written = user_file::write(&bundle.path, report, bundle.overwrite);
    written.map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => is_there(&bundle.path),
        _ => user_file::not_written(&bundle.path, &error),
    })
}

fn is_there(path: &Path) -> Failure {
    let path = path.display();
    let message = words!("{path} already exists", "{path} はすでにあります");
    Failure::new(Code::Refused, message).hint(
        "name another file, or replace it with --overwrite",
        "別のファイルを指定するか、--overwrite で置き換えてください",
    )
}
