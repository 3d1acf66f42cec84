//! The three kinds of packages for Linux, each made by the tool of those who install it.
//!
//! Must never put a name, a time or an order of this machine into a package.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};

use super::{
    Platform, Source, VERSION,
    files::{Files, UNITS, ZSH, open_to_all},
};
use crate::{
    cross::{DEBIAN_ARM, QEMU_LIBRARIES},
    debian, workspace,
};

/// Where a distribution puts the units of packages.
const PACKAGED_UNITS: &str = "lib/systemd/user";

/// Where Debian's zsh looks for the completions of packages.
const DEBIAN_ZSH: &str = "share/zsh/vendor-completions";

/// The files, as they lie below a prefix.
const FILES: &str = "work/files";

/// Makes a `.deb`, a `.tar.gz`, and for desktops an `.rpm`.
pub(super) fn make(source: &Source<'_>) -> anyhow::Result<Vec<PathBuf>> {
    let files = Files {
        workspace: source.workspace,
        platform: source.platform,
        prefix: source.folder.join(FILES),
        programs: &source.programs,
        site: &source.site,
    };
    files.lay_out()?;
    let mut packages = vec![source.deb()?, source.tar()?];
    if source.platform == Platform::Desktop {
        packages.push(source.rpm()?);
    }
    Ok(packages)
}

/// What Debian calls the architecture of a platform.
pub(super) fn architecture(
    workspace: &workspace::Workspace,
    platform: Platform,
) -> anyhow::Result<String> {
    match platform {
        Platform::ArmServer => Ok(DEBIAN_ARM.to_owned()),
        _ => debian::architecture(workspace),
    }
}

impl Source<'_> {
    /// An archive for any Linux.
    fn tar(&self) -> anyhow::Result<PathBuf> {
        let name = self.platform.name();
        let archive = self.folder.join(format!("{name}.tar.gz"));
        let level = if self.is_quick { 1 } else { 9 };
        let mut tar = self.workspace.program("tar");
        tar.args(["--sort=name", "--owner=0", "--group=0", "--numeric-owner"])
            .arg(format!("--mtime=@{}", self.time))
            .arg(format!("--use-compress-program=gzip -{level} --no-name"))
            .arg(format!("--transform=s,^\\.,{name},"))
            .arg("--create")
            .arg("--file")
            .arg(&archive)
            .arg("--directory")
            .arg(self.folder.join(FILES))
            .arg(".");
        workspace::run(tar)?;
        Ok(archive)
    }

    /// A package for Fedora, openSUSE and their relatives.
    fn rpm(&self) -> anyhow::Result<PathBuf> {
        let files = self.below_usr("rpm", &[(UNITS, PACKAGED_UNITS)])?;
        open_to_all(self.workspace, &files)?;
        let work = self.folder.join("work/rpmbuild");
        let payload = if self.is_quick {
            "w1.gzdio"
        } else {
            "w9.gzdio"
        };
        let mut build = self.workspace.program("rpmbuild");
        for (name, value) in [
            ("kukuri_version", VERSION.as_ref()),
            ("kukuri_files", files.as_os_str()),
            ("_topdir", work.as_os_str()),
            // Not the one of this machine.
            ("_dbpath", work.join("db").as_os_str()),
            ("_rpmdir", self.folder.as_os_str()),
            (
                "_build_name_fmt",
                "%%{NAME}-%%{VERSION}.%%{ARCH}.rpm".as_ref(),
            ),
            ("_binary_payload", payload.as_ref()),
        ] {
            let value = value.to_str().context("the path is no UTF-8")?;
            build.arg("--define").arg(format!("{name} {value}"));
        }
        build
            .args(["--quiet", "-bb", "deploy/package/kukuri.spec"])
            .env("SOURCE_DATE_EPOCH", &self.time);
        workspace::run(build)?;
        let name = format!("kukuri-{VERSION}.{}.rpm", std::env::consts::ARCH);
        Ok(self.folder.join(name))
    }

    /// A package for Debian and its relatives.
    fn deb(&self) -> anyhow::Result<PathBuf> {
        let root = self.below_usr("deb", &[(UNITS, PACKAGED_UNITS), (ZSH, DEBIAN_ZSH)])?;
        let name = self.platform.package();
        let architecture = architecture(self.workspace, self.platform)?;
        let (relations, programs) = match self.platform {
            Platform::Desktop => (
                // WebKitGTK itself depends on the plugins for WebM, Opus and the microphone. These add H.264,
                // HEVC and AAC.
                "Recommends: fonts-noto-color-emoji, fonts-noto-cjk, gstreamer1.0-libav, \
                 gstreamer1.0-gl",
                "the program for terminals, kukuri, and the one with a\n window, kukuri-desktop",
            ),
            _ => (
                "Conflicts: kukuri",
                "the program for terminals, kukuri, which also serves\n browsers",
            ),
        };
        let control = format!(
            "Package: {name}\n\
             Version: {VERSION}\n\
             Architecture: {architecture}\n\
             Maintainer: the kukuri contributors\n\
             Section: net\n\
             Priority: optional\n\
             Depends: {}\n\
             {relations}\n\
             Description: Talk in topics without a server\n \
              Members of a topic find each other by its name, and keep all posts on their own\n \
              devices. The package has {programs}.\n",
            self.libraries(&root, &architecture)?
        );
        let about = root.join("DEBIAN");
        std::fs::create_dir(&about).context("failed to describe the package")?;
        std::fs::write(about.join("control"), control)?;
        open_to_all(self.workspace, &root)?;
        let package = self
            .folder
            .join(format!("{name}_{VERSION}_{architecture}.deb"));
        let compression: &[&str] = if self.is_quick {
            &["-Zgzip", "-z1"]
        } else {
            &["-Zxz"]
        };
        let mut build = self.workspace.program("dpkg-deb");
        build
            .arg("--root-owner-group")
            .args(compression)
            .arg("--build")
            .args([&root, &package])
            .env("SOURCE_DATE_EPOCH", &self.time);
        workspace::run(build)?;
        Ok(package)
    }

    /// The packages with the libraries that the programs are linked with.
    fn libraries(&self, root: &Path, architecture: &str) -> anyhow::Result<String> {
        // The tool wants to stand in a source package.
        let source = self.folder.join("work/source");
        std::fs::create_dir_all(source.join("debian"))?;
        let control = "Source: kukuri\n\nPackage: kukuri\nArchitecture: any\n";
        std::fs::write(source.join("debian/control"), control)?;
        let mut find = self.workspace.program("dpkg-shlibdeps");
        if self.platform == Platform::ArmServer {
            find.arg(format!("-l{}/lib", QEMU_LIBRARIES.1));
        }
        let programs = self.platform.programs().iter();
        find.arg("-O")
            .args(programs.map(|name| root.join("usr/bin").join(name)))
            .env("DEB_HOST_ARCH", architecture)
            .current_dir(source);
        let told = workspace::output(find)?;
        match told.trim().strip_prefix("shlibs:Depends=") {
            // The packages of a cross compiler are named after those that they copy.
            Some(libraries) => Ok(libraries.replace(&format!("-{architecture}-cross"), "")),
            None => bail!("dpkg-shlibdeps found no library: {told:?}"),
        }
    }

    /// The files below `usr` of a new folder, with some folders in other places.
    fn below_usr(&self, name: &str, moved: &[(&str, &str)]) -> anyhow::Result<PathBuf> {
        let root = self.folder.join("work").join(name);
        let usr = root.join("usr");
        std::fs::create_dir(&root).with_context(|| format!("failed to make {name}"))?;
        let mut copy = self.workspace.program("cp");
        // Links in place of copies: the programs are large.
        copy.args(["--archive", "--link"])
            .arg(self.folder.join(FILES))
            .arg(&usr);
        workspace::run(copy)?;
        for (from, to) in moved {
            let from = usr.join(from);
            let to = usr.join(to);
            let above = to.parent().context("it is below a folder")?;
            std::fs::create_dir_all(above)?;
            std::fs::rename(&from, &to)
                .with_context(|| format!("failed to move {}", from.display()))?;
            // The folder above it has nothing else, or stays.
            let _ = from.parent().map(std::fs::remove_dir);
        }
        Ok(root)
    }
}
