//! The three kinds of packages, each made by the tool of those who install it.
//!
//! Must never put a name, a time or an order of this machine into a package.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};

use super::{PROGRAMS, UNITS, ZSH, open_to_all};
use crate::workspace::{self, Workspace};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Where a distribution puts the units of packages.
const PACKAGED_UNITS: &str = "lib/systemd/user";

/// Where Debian's zsh looks for the completions of packages.
const DEBIAN_ZSH: &str = "share/zsh/vendor-completions";

/// Makes packages of the same files.
pub struct Maker<'a> {
    /// The checkout.
    pub workspace: &'a Workspace,
    /// Where the packages go.
    pub folder: &'a Path,
    /// The files, as they lie below a prefix.
    pub files: &'a Path,
    /// The time of the files, in seconds since 1970.
    pub time: String,
    /// To pack soon rather than small.
    pub is_quick: bool,
}

impl Maker<'_> {
    /// An archive for any Linux.
    pub fn tar(&self) -> anyhow::Result<PathBuf> {
        let name = format!("kukuri-{VERSION}-linux-{}", std::env::consts::ARCH);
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
            .arg(self.files)
            .arg(".");
        workspace::run(tar)?;
        Ok(archive)
    }

    /// A package for Fedora, openSUSE and their relatives.
    pub fn rpm(&self) -> anyhow::Result<PathBuf> {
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
    pub fn deb(&self) -> anyhow::Result<PathBuf> {
        let root = self.below_usr("deb", &[(UNITS, PACKAGED_UNITS), (ZSH, DEBIAN_ZSH)])?;
        let mut architecture = self.workspace.program("dpkg");
        architecture.arg("--print-architecture");
        let architecture = workspace::capture(architecture).map_err(anyhow::Error::msg)?;
        let control = format!(
            "Package: kukuri\n\
             Version: {VERSION}\n\
             Architecture: {architecture}\n\
             Maintainer: the kukuri contributors\n\
             Section: net\n\
             Priority: optional\n\
             Depends: {}\n\
             Recommends: fonts-noto-color-emoji, fonts-noto-cjk\n\
             Description: Talk in topics without a server\n \
              Members of a topic find each other by its name, and keep all posts on their own\n \
              devices. The package has the program for terminals, kukuri, and the one with a\n \
              window, kukuri-desktop.\n",
            self.libraries(&root)?
        );
        let about = root.join("DEBIAN");
        std::fs::create_dir(&about).context("failed to describe the package")?;
        std::fs::write(about.join("control"), control)?;
        open_to_all(self.workspace, &root)?;
        let package = self
            .folder
            .join(format!("kukuri_{VERSION}_{architecture}.deb"));
        let compression: &[&str] = match self.is_quick {
            true => &["-Zgzip", "-z1"],
            false => &["-Zxz"],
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
    fn libraries(&self, root: &Path) -> anyhow::Result<String> {
        // The tool wants to stand in a source package.
        let source = self.folder.join("work/source");
        std::fs::create_dir_all(source.join("debian"))?;
        let control = "Source: kukuri\n\nPackage: kukuri\nArchitecture: any\n";
        std::fs::write(source.join("debian/control"), control)?;
        let mut find = self.workspace.program("dpkg-shlibdeps");
        find.arg("-O")
            .args(PROGRAMS.iter().map(|name| root.join("usr/bin").join(name)))
            .current_dir(source);
        let told = workspace::output(find)?;
        match told.trim().strip_prefix("shlibs:Depends=") {
            Some(libraries) => Ok(libraries.to_owned()),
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
        copy.args(["--archive", "--link"]).arg(self.files).arg(&usr);
        workspace::run(copy)?;
        for (from, to) in moved {
            let (from, to) = (usr.join(from), usr.join(to));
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
