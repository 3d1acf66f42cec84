//! What `build.rs` has generated for Tauri: the page, the configuration and the permissions.

#[allow(clippy::unwrap_used, reason = "Tauri generates this code")]
pub fn embedded() -> tauri::Context {
    tauri::tauri_build_context!()
}

#[cfg(test)]
mod tests {
    use std::{fs, path::Path};

    use super::*;

    #[test]
    fn each_asset_of_the_page_is_embedded_whole() {
        let context = embedded();
        let dist = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../ui/dist");
        let assets = fs::read_dir(dist.join("assets")).expect("the page is built");
        let paths: Vec<_> = assets
            .map(|entry| Path::new("assets").join(entry.expect("it is listed").file_name()))
            .collect();
        assert!(!paths.is_empty());
        for path in paths {
            let built = fs::read(dist.join(&path)).expect("it is readable");
            let found = context.assets().get(&path.as_path().into());
            assert!(found.as_deref() == Some(&built), "{path:?} differs");
        }
    }
}
