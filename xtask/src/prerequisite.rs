//! What a test group needs from the machine: how it is checked, and how it is installed.
//!
//! A check tries the thing itself where it can (it makes a network namespace rather than asking
//! for a uid), because that is what the tests will do.

use std::path::Path;

use crate::cross::{ARM_GCC, Target};
use crate::workspace::{self, Workspace};
use crate::{compose, front_end, relays, site};

/// Something that a machine has or lacks.
pub struct Prerequisite {
    /// What it is called in reports.
    pub name: &'static str,
    /// A short description of what was found, or why it cannot be used.
    pub check: fn(&Workspace) -> Result<String, String>,
    /// How to get it.
    pub install: Install,
}

/// How a prerequisite is come by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Install {
    /// Debian packages.
    Apt(&'static [&'static str]),
    /// A Debian package that starts a service. Tests need only its program, so the service is switched off.
    Server {
        /// The package.
        package: &'static str,
        /// The service that it starts.
        service: &'static str,
    },
    /// A command that needs no package manager of the system.
    Command(&'static str),
    /// Something that only the person at the machine can do.
    ByHand(&'static str),
}

impl Install {
    /// What a person does about it.
    pub fn remedy(&self) -> String {
        match self {
            Self::Apt(packages) => {
                format!(
                    "apt-get install -y --no-install-recommends {}",
                    packages.join(" ")
                )
            }
            Self::Server { package, service } => format!(
                "apt-get install -y --no-install-recommends {package} && systemctl disable --now {service}"
            ),
            Self::Command(command) => (*command).to_owned(),
            Self::ByHand(advice) => (*advice).to_owned(),
        }
    }
}

/// Whether the machine has all of these. Prints what it lacks, and how to get that.
pub fn are_met(workspace: &Workspace, needs: &[Prerequisite]) -> bool {
    let mut are_met = true;
    for needed in needs {
        if let Err(why) = (needed.check)(workspace) {
            println!("missing {:<20}{why}", needed.name);
            println!("do      {}", needed.install.remedy());
            are_met = false;
        }
    }
    are_met
}

/// rustfmt, as a component of the toolchain.
pub const RUSTFMT: Prerequisite = Prerequisite {
    name: "rustfmt",
    check: |workspace| cargo(workspace, &["fmt", "--version"]),
    install: Install::Command("rustup component add rustfmt"),
};

/// clippy, as a component of the toolchain.
pub const CLIPPY: Prerequisite = Prerequisite {
    name: "clippy",
    check: |workspace| cargo(workspace, &["clippy", "--version"]),
    install: Install::Command("rustup component add clippy"),
};

/// A C compiler: it links Rust, and builds SQLite and ring.
pub const C_COMPILER: Prerequisite = Prerequisite {
    name: "C compiler",
    check: |workspace| {
        if cfg!(target_env = "msvc") {
            Ok("that of Visual Studio, which has linked xtask".to_owned())
        } else {
            version(workspace, "cc", &["--version"])
        }
    },
    install: Install::Apt(&["build-essential"]),
};

/// A C++ compiler, which builds libFuzzer.
pub const CXX_COMPILER: Prerequisite = Prerequisite {
    name: "C++ compiler",
    check: |workspace| version(workspace, "c++", &["--version"]),
    install: Install::Apt(&["g++"]),
};

/// What checks the advisories, licences and sources of the dependencies.
pub const CARGO_DENY: Prerequisite = Prerequisite {
    name: "cargo-deny",
    check: |workspace| cargo(workspace, &["deny", "--version"]),
    install: Install::Command("cargo install cargo-deny --locked"),
};

/// The test runner. Without it the groups fall back to `cargo test`.
pub const NEXTEST: Prerequisite = Prerequisite {
    name: "cargo-nextest",
    check: |workspace| cargo(workspace, &["nextest", "--version"]),
    install: Install::Command("cargo install cargo-nextest --locked"),
};

/// `ip`, which makes the namespaces, bridges and links of network tests.
pub const IPROUTE2: Prerequisite = Prerequisite {
    name: "iproute2",
    check: |workspace| version(workspace, "ip", &["-Version"]),
    install: Install::Apt(&["iproute2"]),
};

/// `iptables`, which loses packets on purpose.
pub const IPTABLES: Prerequisite = Prerequisite {
    name: "iptables",
    check: |workspace| version(workspace, "iptables", &["--version"]),
    install: Install::Apt(&["iptables"]),
};

/// What the guide's scripts read JSON with.
pub const JQ: Prerequisite = Prerequisite {
    name: "jq",
    check: |workspace| version(workspace, "jq", &["--version"]),
    install: Install::Apt(&["jq"]),
};

/// What runs the search through the rules of private topics, and the guide's bot.
pub const PYTHON: Prerequisite = Prerequisite {
    name: "Python",
    check: |workspace| version(workspace, "python3", &["--version"]),
    install: Install::Apt(&["python3"]),
};

/// What installs the next one.
pub const PIP: Prerequisite = Prerequisite {
    name: "pip",
    check: |workspace| version(workspace, "python3", &["-m", "pip", "--version"]),
    install: Install::Apt(&["python3-pip"]),
};

/// Real DHT nodes: the library that most of the public DHT runs.
pub const LIBTORRENT: Prerequisite = Prerequisite {
    name: "libtorrent for Python",
    check: |workspace| {
        let program = "import libtorrent; print(libtorrent.__version__)";
        version(workspace, "python3", &["-c", program])
    },
    install: Install::Command("python3 -m pip install --break-system-packages libtorrent"),
};

/// What makes the environment of the next one.
pub const VENV: Prerequisite = Prerequisite {
    name: "venv for Python",
    check: |workspace| is_there(workspace, "python3", &["-c", "import ensurepip, venv"]),
    install: Install::Apt(&["python3-venv"]),
};

/// Two real Nostr relays, for mailboxes.
pub const NOSTR_RELAYS: Prerequisite = Prerequisite {
    name: "Nostr relays",
    check: relays::check,
    install: Install::Command(relays::INSTALL),
};

/// A relay of our own for nodes behind NAT, from the makers of iroh.
pub const IROH_RELAY: Prerequisite = Prerequisite {
    name: "iroh-relay",
    check: |workspace| version(workspace, "iroh-relay", &["--version"]),
    install: Install::Command(
        "cargo install iroh-relay --version 1.7.0 --features server --locked --debug --config profile.dev.debug=false",
    ),
};

/// An HTTP proxy for nodes that reach nothing else. This package starts no service.
pub const TINYPROXY: Prerequisite = Prerequisite {
    name: "tinyproxy",
    check: |workspace| version(workspace, "tinyproxy", &["-v"]),
    install: Install::Apt(&["tinyproxy-bin"]),
};

/// Caddy, a reverse proxy of the guide.
pub const CADDY: Prerequisite = Prerequisite {
    name: "Caddy",
    check: |workspace| version(workspace, "caddy", &["version"]),
    install: Install::Server {
        package: "caddy",
        service: "caddy",
    },
};

/// `age`, with which the guide for fleets encrypts a secret.
pub const AGE: Prerequisite = Prerequisite {
    name: "age",
    check: |workspace| is_there(workspace, "age", &["--version"]),
    install: Install::Apt(&["age"]),
};

/// nginx, the other proxy, which a fleet's mirror also reloads. Its folder is not in every user's `PATH`.
pub const NGINX: Prerequisite = Prerequisite {
    name: "nginx",
    check: |workspace| is_there(workspace, "/usr/sbin/nginx", &["-v"]),
    install: Install::Server {
        package: "nginx-light",
        service: "nginx",
    },
};

/// `openssl`, which makes certificates for the lab's relay and for nginx.
pub const OPENSSL: Prerequisite = Prerequisite {
    name: "openssl",
    check: |workspace| version(workspace, "openssl", &["version"]),
    install: Install::Apt(&["openssl"]),
};

/// `faketime`, which gives one process another clock.
pub const FAKETIME: Prerequisite = Prerequisite {
    name: "faketime",
    check: |workspace| version(workspace, "faketime", &["--version"]),
    install: Install::Apt(&["faketime"]),
};

/// `strace`, which shows that a commit reached the disk before it was answered.
pub const STRACE: Prerequisite = Prerequisite {
    name: "strace",
    check: traces,
    install: Install::Apt(&["strace"]),
};

/// `dbus-run-session`, for a Secret Service of the test's own.
pub const DBUS: Prerequisite = Prerequisite {
    name: "dbus-run-session",
    check: |workspace| version(workspace, "dbus-run-session", &["--version"]),
    install: Install::Apt(&["dbus", "dbus-daemon"]),
};

/// The shells into which tests paste hints.
pub const SHELLS: Prerequisite = Prerequisite {
    name: "bash and fish",
    check: |workspace| {
        version(workspace, "bash", &["--version"])?;
        version(workspace, "fish", &["--version"])
    },
    install: Install::Apt(&["bash", "fish"]),
};

/// The shell of Windows, for the same. Debian has no package of it.
pub const POWERSHELL: Prerequisite = Prerequisite {
    name: "PowerShell",
    check: |workspace| version(workspace, "pwsh", &["--version"]),
    install: Install::ByHand(
        "install PowerShell 7.4 or newer, from Microsoft or from conda-forge, with pwsh in the PATH",
    ),
};

/// The Secret Service that most desktops have.
pub const GNOME_KEYRING: Prerequisite = Prerequisite {
    name: "gnome-keyring",
    check: |workspace| version(workspace, "gnome-keyring-daemon", &["--version"]),
    install: Install::Apt(&["gnome-keyring"]),
};

/// Prometheus with `promtool`, for what `deploy/` has for it.
pub const PROMETHEUS: Prerequisite = Prerequisite {
    name: "Prometheus",
    check: |workspace| {
        version(workspace, "promtool", &["--version"])?;
        version(workspace, "prometheus", &["--version"])
    },
    install: Install::Apt(&["prometheus"]),
};

/// The engine that runs containers, with its client. Nobody need have started it.
pub const DOCKER: Prerequisite = Prerequisite {
    name: "Docker",
    check: |workspace| {
        version(workspace, "docker", &["--version"])?;
        version(workspace, "dockerd", &["--version"])
    },
    install: Install::Apt(&["docker.io"]),
};

/// Docker Compose, in either of its two forms.
pub const COMPOSE: Prerequisite = Prerequisite {
    name: "Docker Compose",
    check: |workspace| {
        let found = compose::command(workspace).map_err(|error| error.to_string())?;
        Ok(found.join(" "))
    },
    install: Install::Apt(&["docker-compose"]),
};

/// `debootstrap`, which makes the Debian of the containers.
pub const DEBOOTSTRAP: Prerequisite = Prerequisite {
    name: "debootstrap",
    check: |workspace| version(workspace, "debootstrap", &["--version"]),
    install: Install::Apt(&["debootstrap"]),
};

/// What makes packages for Debian, and finds what they depend on.
pub const DPKG_DEV: Prerequisite = Prerequisite {
    name: "dpkg-shlibdeps",
    check: |workspace| version(workspace, "dpkg-shlibdeps", &["--version"]),
    install: Install::Apt(&["dpkg-dev"]),
};

/// What makes packages for Fedora, openSUSE and their relatives.
pub const RPM: Prerequisite = Prerequisite {
    name: "rpmbuild",
    check: |workspace| version(workspace, "rpmbuild", &["--version"]),
    install: Install::Apt(&["rpm"]),
};

/// The compiler and linker for Windows.
pub const MINGW: Prerequisite = Prerequisite {
    name: "MinGW",
    check: |workspace| version(workspace, "x86_64-w64-mingw32-gcc", &["--version"]),
    install: Install::Apt(&["gcc-mingw-w64-x86-64"]),
};

/// Rust's standard library for Windows.
pub const WINDOWS_STD: Prerequisite = Prerequisite {
    name: "Rust for Windows",
    check: |workspace| has_std(workspace, Target::Windows.triple()),
    install: Install::Command("sh xtask/src/cross/add-target.sh x86_64-pc-windows-gnu"),
};

/// What makes the installer and the archive for Windows.
pub const NSIS: Prerequisite = Prerequisite {
    name: "NSIS and zip",
    check: |workspace| {
        version(workspace, "zip", &["-v"])?;
        version(workspace, "unzip", &["-v"])?;
        version(workspace, "makensis", &["-VERSION"])
    },
    install: Install::Apt(&["nsis", "zip", "unzip"]),
};

/// The compiler and linker for ARM.
pub const ARM_COMPILER: Prerequisite = Prerequisite {
    name: "C compiler for ARM",
    check: |workspace| version(workspace, ARM_GCC, &["--version"]),
    install: Install::Apt(&["gcc-aarch64-linux-gnu", "libc6-dev-arm64-cross"]),
};

/// Rust's standard library for ARM.
pub const ARM_STD: Prerequisite = Prerequisite {
    name: "Rust for ARM",
    check: |workspace| has_std(workspace, Target::Arm.triple()),
    install: Install::Command("sh xtask/src/cross/add-target.sh aarch64-unknown-linux-gnu"),
};

/// What compiles the C of ring to WebAssembly.
pub const CLANG: Prerequisite = Prerequisite {
    name: "clang",
    check: |workspace| version(workspace, "clang", &["--version"]),
    install: Install::Apt(&["clang", "llvm"]),
};

/// Rust's standard library for WebAssembly.
pub const WASM_STD: Prerequisite = Prerequisite {
    name: "Rust for browsers",
    check: |workspace| has_std(workspace, site::TARGET),
    install: Install::Command("rustup target add wasm32-unknown-unknown"),
};

/// The emulator for ARM.
pub const QEMU: Prerequisite = Prerequisite {
    name: "QEMU",
    check: |workspace| version(workspace, "qemu-aarch64-static", &["--version"]),
    install: Install::Apt(&["qemu-user-static", "binfmt-support"]),
};

/// The kernel starts that emulator for each ARM program, also in a chroot or a container.
pub const BINFMT: Prerequisite = Prerequisite {
    name: "QEMU in binfmt_misc",
    check: |workspace| version(workspace, "cat", &["/proc/sys/fs/binfmt_misc/qemu-aarch64"]),
    install: Install::Command("update-binfmts --enable qemu-aarch64"),
};

/// Node.js with npm, for the front end.
pub const NODE: Prerequisite = Prerequisite {
    name: "Node.js",
    check: node,
    install: Install::ByHand("install Node.js 26 or newer with npm, from https://nodejs.org"),
};

/// The web view of the desktop app, to build with.
pub const WEBKITGTK: Prerequisite = Prerequisite {
    name: "WebKitGTK",
    check: |workspace| {
        if cfg!(target_os = "linux") {
            version(workspace, "pkg-config", &["--modversion", "webkit2gtk-4.1"])
        } else {
            Ok("the system has a web view of its own".to_owned())
        }
    },
    install: Install::Apt(&["pkg-config", "libwebkit2gtk-4.1-dev"]),
};

/// What drives the web view of the desktop app in tests.
pub const WEBDRIVER: Prerequisite = Prerequisite {
    name: "WebKitWebDriver",
    check: |workspace| is_there(workspace, "WebKitWebDriver", &["--help"]),
    install: Install::Apt(&["webkit2gtk-driver"]),
};

/// A screen for the windows of tests.
pub const XVFB: Prerequisite = Prerequisite {
    name: "Xvfb",
    check: |workspace| is_there(workspace, "Xvfb", &["-help"]),
    install: Install::Apt(&["xvfb"]),
};

/// A mouse and a keyboard for that screen.
pub const XDOTOOL: Prerequisite = Prerequisite {
    name: "xdotool",
    check: |workspace| version(workspace, "xdotool", &["--version"]),
    install: Install::Apt(&["xdotool"]),
};

/// The browser in which the front end is tried, and its pictures are taken.
pub const CHROMIUM: Prerequisite = Prerequisite {
    name: "Chromium",
    check: |workspace| version(workspace, "/usr/bin/chromium", &["--version"]),
    install: Install::Apt(&["chromium"]),
};

/// A second browser for the tunnel.
pub const FIREFOX: Prerequisite = Prerequisite {
    name: "Firefox",
    check: |workspace| version(workspace, "firefox-esr", &["--version"]),
    install: Install::Apt(&["firefox-esr"]),
};

/// What makes the large video that is played through the tunnel.
pub const FFMPEG: Prerequisite = Prerequisite {
    name: "ffmpeg",
    check: |workspace| version(workspace, "ffmpeg", &["-version"]),
    install: Install::Apt(&["ffmpeg"]),
};

/// Letters for the pictures: Japanese, emoji, and what else people write in.
pub const CJK_FONTS: Prerequisite = Prerequisite {
    name: "Japanese and emoji fonts",
    check: |workspace| {
        let families = ["Noto Sans CJK JP", "Noto Color Emoji"];
        for family in families {
            if version(workspace, "fc-list", &[family])?.is_empty() {
                return Err(format!("{family} is not installed"));
            }
        }
        Ok(families.join(", "))
    },
    install: Install::Apt(&[
        "fontconfig",
        "fonts-dejavu-core",
        "fonts-noto-cjk",
        "fonts-noto-color-emoji",
    ]),
};

/// The right to make network namespaces.
pub const NETNS: Prerequisite = Prerequisite {
    name: "network namespaces",
    check: makes_namespaces,
    install: Install::ByHand("run as root on Linux, with CAP_SYS_ADMIN if in a container"),
};

fn cargo(workspace: &Workspace, args: &[&str]) -> Result<String, String> {
    let mut command = workspace.cargo();
    command.args(args);
    // What cargo prints about an unknown subcommand is about cargo, not about this machine.
    let said = workspace::capture(command).map_err(|_| "not installed".to_owned())?;
    Ok(first_line(&said))
}

fn version(workspace: &Workspace, program: &str, args: &[&str]) -> Result<String, String> {
    let mut command = workspace.program(program);
    command.args(args);
    workspace::capture(command).map(|said| first_line(&said))
}

fn has_std(workspace: &Workspace, target: &str) -> Result<String, String> {
    let question = ["--print", "target-libdir", "--target", target];
    if Path::new(&version(workspace, "rustc", &question)?).is_dir() {
        Ok(target.to_owned())
    } else {
        Err("not installed".to_owned())
    }
}

/// For a program that has no version to tell: that it starts.
fn is_there(workspace: &Workspace, program: &str, args: &[&str]) -> Result<String, String> {
    version(workspace, program, args).map(|_| "installed".to_owned())
}

/// The oldest Node.js that the tools of the front end run on.
const NODE_MIN: (u32, u32) = (26, 0);

fn node(workspace: &Workspace) -> Result<String, String> {
    let found = version(workspace, "node", &["--version"])?;
    version(workspace, front_end::NPM, &["--version"])?;
    match version_of(&found) {
        Some(version) if version >= NODE_MIN => Ok(found),
        _ => Err(format!(
            "{found} is older than {}.{}",
            NODE_MIN.0, NODE_MIN.1
        )),
    }
}

/// Major and minor of `v26.15.1`.
fn version_of(said: &str) -> Option<(u32, u32)> {
    let mut parts = said.trim().trim_start_matches('v').split('.');
    // What is no number is no version; the caller says what was found.
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

fn first_line(said: &str) -> String {
    said.lines().next().unwrap_or_default().to_owned()
}

/// Traces a program that does nothing: `ptrace` can be forbidden where `strace` is installed.
fn traces(workspace: &Workspace) -> Result<String, String> {
    let found = version(workspace, "strace", &["--version"])?;
    let mut probe = workspace.program("strace");
    probe.args(["-f", "-qq", "-e", "trace=none", "true"]);
    workspace::capture(probe).map(|_| found)
}

/// Makes one and removes it again. Its name carries our process id, so that two runs on one
/// machine do not meet.
fn makes_namespaces(workspace: &Workspace) -> Result<String, String> {
    let name = format!("kukuri-probe-{}", std::process::id());
    for action in ["add", "delete"] {
        let mut command = workspace.program("ip");
        command.args(["netns", action, &name]);
        workspace::capture(command)?;
    }
    Ok("made one and removed it".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_remedy_is_a_command_to_paste() {
        let remedy = STRACE.install.remedy();
        assert_eq!(remedy, "apt-get install -y --no-install-recommends strace");
        assert_eq!(
            NGINX.install.remedy(),
            "apt-get install -y --no-install-recommends nginx-light && systemctl disable --now nginx"
        );
        assert_eq!(
            NEXTEST.install.remedy(),
            "cargo install cargo-nextest --locked"
        );
    }

    #[test]
    fn versions_are_compared_by_number() {
        assert_eq!(version_of("v26.15.1\n"), Some((26, 15)));
        assert!(version_of("v9.9.0") < Some(NODE_MIN));
        assert!(version_of("v100.0.0") > Some(NODE_MIN));
        assert_eq!(version_of("node"), None);
    }

    #[test]
    fn a_missing_program_fails_its_check() {
        let workspace = Workspace::here();
        assert!(version(&workspace, "kukuri-no-such-program", &[]).is_err());
        assert_eq!(
            cargo(&workspace, &["no-such-command"]),
            Err("not installed".to_owned())
        );
    }
}
