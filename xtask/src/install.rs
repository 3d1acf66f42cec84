//! Installs prerequisites, for the commands that say so. `cargo xtask test` never does.

use std::path::Path;

use crate::groups::Group;
use crate::prerequisite::{Install, NEXTEST, Prerequisite};
use crate::workspace::{self, Workspace};

/// Checks what the groups need, and installs what is missing and can be installed.
///
/// # Errors
///
/// When an installation fails.
pub fn prerequisites(workspace: &Workspace, groups: &[&Group]) -> anyhow::Result<()> {
    let mut needs: Vec<&Prerequisite> = groups.iter().flat_map(|group| group.needs).collect();
    needs.push(&NEXTEST);
    needs.sort_by_key(|needed| needed.name);
    needs.dedup_by_key(|needed| needed.name);

    let mut packages: Vec<&str> = Vec::new();
    let mut services: Vec<&str> = Vec::new();
    let mut commands: Vec<&str> = Vec::new();
    for needed in needs {
        match (needed.check)(workspace) {
            Ok(found) => println!("ok     {:<20}{found}", needed.name),
            Err(why) => {
                println!("warn   {:<20}{why}", needed.name);
                match needed.install {
                    Install::Apt(names) => packages.extend(names),
                    Install::Server { package, service } => {
                        packages.push(package);
                        services.push(service);
                    }
                    Install::Command(line) => commands.push(line),
                    // Said again by the group that is skipped for it.
                    Install::ByHand(_) => {}
                }
            }
        }
    }
    if !packages.is_empty() {
        self::packages(workspace, &packages)?;
    }
    for service in services {
        switch_off(workspace, service)?;
    }
    for line in commands {
        let mut command = workspace.program("sh");
        command.args(["-c", line]);
        workspace::run(command)?;
    }
    Ok(())
}

/// Installs Debian packages.
///
/// # Errors
///
/// When apt-get fails.
pub fn packages(workspace: &Workspace, packages: &[&str]) -> anyhow::Result<()> {
    apt_get(workspace, &["update"])?;
    let options = ["install", "-y", "--no-install-recommends"];
    apt_get(workspace, &[&options, packages].concat())
}

/// Stops the service of a package that was just installed, so that it holds no port.
fn switch_off(workspace: &Workspace, service: &str) -> anyhow::Result<()> {
    let script = Path::new("/etc/init.d").join(service);
    if Path::new("/run/systemd/system").exists() {
        let mut disable = workspace.program("systemctl");
        disable.args(["disable", "--now", service]);
        workspace::run(disable)
    } else if script.exists() {
        let mut stop = workspace.program(script);
        stop.arg("stop");
        workspace::run(stop)
    } else {
        // Without systemd and without an init script, nothing has started it.
        Ok(())
    }
}

fn apt_get(workspace: &Workspace, args: &[&str]) -> anyhow::Result<()> {
    let mut command = workspace.program("apt-get");
    command.args(args).env("DEBIAN_FRONTEND", "noninteractive");
    workspace::run(command)
}
