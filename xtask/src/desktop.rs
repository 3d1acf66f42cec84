//! The desktop app: what is needed to build it, and what `cargo xtask desktop` starts.
//!
//! The app is left out of the other groups where it cannot be built, so that nobody needs a web
//! view or Node.js to work on the rest.

use crate::front_end;
use crate::launch::{PACKAGED, Program};
use crate::prerequisite::{C_COMPILER, NODE, WEBKITGTK};
use crate::workspace::{self, Workspace};

/// The package of the app.
pub const PACKAGE: &str = "kukuri-desktop";

/// What `cargo xtask desktop` starts.
pub const PROGRAM: Program = Program {
    package: PACKAGE,
    name: PACKAGE,
    args: &[],
    needs: &[C_COMPILER, WEBKITGTK, NODE],
};

/// What cargo is to be told about the app where it cannot be built: to leave it out.
pub fn unless_buildable(workspace: &Workspace) -> &'static [&'static str] {
    match why_not_buildable(workspace) {
        None => &[],
        Some(why) => {
            println!("left out: {PACKAGE} ({why})");
            &["--exclude", PACKAGE]
        }
    }
}

fn why_not_buildable(workspace: &Workspace) -> Option<String> {
    if let Err(why) = (WEBKITGTK.check)(workspace) {
        return Some(format!("{}: {why}", WEBKITGTK.name));
    }
    (!front_end::is_built(workspace))
        .then(|| "its front end is not built: cargo xtask test ui-build".to_owned())
}

/// Builds what the figures of the window compare, as packagers do: the app, and a window with
/// nothing in it.
///
/// # Errors
///
/// When something that is needed is missing, or a build fails.
pub fn build_for_bench(workspace: &Workspace) -> anyhow::Result<()> {
    front_end::build(workspace)?;
    let app = ["build", "--profile", PACKAGED, "--package", PACKAGE];
    let mut command = workspace.cargo();
    command.args(app);
    workspace::run(command)?;
    // One after the other: built at once, two programs write the pages that they embed to the same
    // files, and one may take what the other has only half written.
    let mut command = workspace.cargo();
    command.args(app);
    command.args(["--features", "bench", "--bin", "kukuri-empty-window"]);
    workspace::run(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    // `cargo run` asks which one is meant otherwise.
    #[test]
    fn of_the_programs_of_the_app_one_is_run() {
        let metadata = Workspace::here().metadata().expect("cargo tells");
        let packages = metadata["packages"].as_array().expect("a list");
        let app = packages.iter().find(|package| package["name"] == PACKAGE);
        assert_eq!(app.expect("it is there")["default_run"], PACKAGE);
    }
}
