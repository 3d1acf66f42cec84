//! Embeds the front end, and declares what the window may call.
//!
//! Tauri compresses the page into a cache, and takes any file there for complete. A half-written one gives an empty
//! window. So this script fills the cache anew, and no source uses `generate_context!`: the program and its tests
//! would expand that at the same time.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use tauri_build::{AppManifest, Attributes, CodegenContext};

/// The commands of `src/commands.rs` and of its folder: a window may call those that its capability
/// names.
const COMMANDS: &[&str] = &[
    "accept_pairing",
    "attach_chosen",
    "attach_dropped",
    "backups",
    "cancel_setup",
    "change_settings",
    "check_cause",
    "check_device",
    "choose_file",
    "choose_photo",
    "close_window",
    "delete_at_close",
    "detach",
    "erase_profile",
    "export_key",
    "find_secret",
    "finish_first_start",
    "get_peer_count",
    "import_key",
    "init_dht_discovery",
    "init_p2p",
    "keep_keys_in_file",
    "move_owner_key",
    "open_backup",
    "open_data_folder",
    "open_file",
    "open_link",
    "open_log_folder",
    "owner_keys",
    "pair_again",
    "paste_picture",
    "play_draft",
    "play_file",
    "post_files",
    "request",
    "restore_backup",
    "rotate_topic_secret",
    "save_file",
    "save_files",
    "save_invite",
    "set_photo",
    "settings",
    "setup_progress",
    "start_over",
    "subscribe",
    "take_dropped",
    "take_link",
    "unlock",
    "use_owner_key",
];

fn main() {
    println!("cargo::rerun-if-changed=../../ui/dist/index.html");
    if !Path::new("../../ui/dist/index.html").exists() {
        println!(
            "cargo::error=the front end is not built; build it and the app with: cargo xtask desktop"
        );
        std::process::exit(1);
    }
    if let Err(error) = clear_asset_cache() {
        println!("cargo::error=failed to clear Tauri's cache of the page: {error}");
        std::process::exit(1);
    }
    let attributes = Attributes::new()
        .app_manifest(AppManifest::new().commands(COMMANDS))
        .codegen(CodegenContext::new());
    if let Err(error) = tauri_build::try_build(attributes) {
        println!("cargo::error={error:#}");
        std::process::exit(1);
    }
    // A failure costs one more build, and nothing else.
    let _ = backdate(Path::new("permissions"));
}

/// Removes what an interrupted build may have left.
fn clear_asset_cache() -> io::Result<()> {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    match fs::remove_dir_all(out.join("tauri-codegen-assets")) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

/// Tauri writes these files and has cargo watch them, so cargo would build the app again the next time.
fn backdate(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        for entry in path.read_dir()? {
            backdate(&entry?.path())?;
        }
    }
    let modified = fs::metadata("build.rs")?.modified()?;
    fs::File::open(path)?.set_modified(modified)
}
