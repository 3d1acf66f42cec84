//! Compiles the front end into the program, compressed, if it has been built.

use std::{
    env,
    fmt::Write as _,
    fs,
    io::{self, Write as _},
    path::{Path, PathBuf},
};

#[path = "src/page/folder.rs"]
mod folder;

/// The built page. Git keeps the folder, because cargo would run this script at every build for a missing one.
const DIST: &str = "../../ui/dist";

fn main() -> io::Result<()> {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    println!("cargo::rerun-if-changed={DIST}");
    let dist = Path::new(DIST);
    let mut files = if dist.join("index.html").exists() {
        folder::read(dist)?
    } else {
        Vec::new()
    };
    files.retain(|(path, _)| path != "/.gitkeep");
    let mut table = String::new();
    for (index, (path, gzipped)) in files.iter().enumerate() {
        fs::write(out.join(format!("{index}.gz")), gzipped)?;
        writeln!(table, "({path:?}, include_bytes!(\"{index}.gz\")),").expect("a string");
    }
    write!(fs::File::create(out.join("page.rs"))?, "&[{table}]")
}
