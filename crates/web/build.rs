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

const UI: &str = "../../ui";

fn main() -> io::Result<()> {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    let dist = Path::new(UI).join("dist");
    let is_built = dist.join("index.html").exists();
    // Cargo would run this script at every build for a path that does not exist.
    let watched = if is_built { &dist } else { Path::new(UI) };
    println!("cargo::rerun-if-changed={}", watched.display());
    let files = if is_built {
        folder::read(&dist)?
    } else {
        Vec::new()
    };
    let mut table = String::new();
    for (index, (path, gzipped)) in files.iter().enumerate() {
        fs::write(out.join(format!("{index}.gz")), gzipped)?;
        writeln!(table, "({path:?}, include_bytes!(\"{index}.gz\")),").expect("a string");
    }
    write!(fs::File::create(out.join("page.rs"))?, "&[{table}]")
}
