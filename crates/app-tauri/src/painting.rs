//! Who paints the page: the graphics card or the processor.

use std::{env, fs, path::Path};

/// WebKit reads it when it starts: `1` means that the processor paints.
const BY_PROCESSOR: &str = "WEBKIT_SKIA_ENABLE_CPU_RENDERING";

/// Where Linux has a device for each graphics card that can paint.
const CARDS: &str = "/dev/dri";

/// Exists while NVIDIA's own driver is loaded.
const NVIDIA_MODULE: &str = "/sys/module/nvidia";

/// With that driver the window stays blank on X11 and does not open on Wayland
/// (<https://github.com/tauri-apps/tauri/issues/9304>). Each variable avoids one of the two faults.
const FOR_NVIDIA: [&str; 2] = [
    "WEBKIT_DISABLE_DMABUF_RENDERER",
    "__NV_DISABLE_EXPLICIT_SYNC",
];

/// Sets the variables that this machine's graphics need, unless the user has set them.
///
/// It must be called before the first thread starts.
#[expect(unsafe_code, reason = "WebKit takes this from the environment only")]
pub fn choose() {
    for name in variables(Path::new(CARDS), Path::new(NVIDIA_MODULE)) {
        if env::var_os(name).is_none() {
            // SAFETY: no other thread reads the environment, since there is none yet.
            unsafe { env::set_var(name, "1") };
        }
    }
}

fn variables(cards: &Path, nvidia_module: &Path) -> Vec<&'static str> {
    let mut names = Vec::new();
    // Without a card, as in a virtual machine, WebKit would emulate OpenGL, which costs more.
    if !has_card(cards) {
        names.push(BY_PROCESSOR);
    }
    if nvidia_module.exists() {
        names.extend(FOR_NVIDIA);
    }
    names
}

fn has_card(devices: &Path) -> bool {
    // Without a card the folder is missing.
    let Ok(devices) = fs::read_dir(devices) else {
        return false;
    };
    let mut names = devices.flatten().map(|device| device.file_name());
    names.any(|name| name.to_string_lossy().starts_with("renderD"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_card_that_can_paint_counts() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let devices = folder.path().join("dri");
        assert!(!has_card(&devices));
        fs::create_dir(&devices).expect("a folder");
        // A virtual screen that shows pictures and paints none.
        fs::write(devices.join("card0"), "").expect("written");
        assert!(!has_card(&devices));
        fs::write(devices.join("renderD128"), "").expect("written");
        assert!(has_card(&devices));
    }

    #[test]
    fn only_nvidia_gets_its_workarounds() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let cards = folder.path();
        let module = folder.path().join("nvidia");
        assert_eq!(variables(cards, &module), [BY_PROCESSOR]);
        fs::write(cards.join("renderD128"), "").expect("written");
        assert_eq!(variables(cards, &module), [""; 0]);
        fs::create_dir(&module).expect("a folder");
        assert_eq!(variables(cards, &module), FOR_NVIDIA);
    }
}
