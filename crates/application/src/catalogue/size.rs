//! How much room something takes, as people read it.
//!
//! Owns the unit: the one in which ceilings are set, so that 1 GiB is 1 GiB wherever it stands.

/// "640 KiB", "1.2 MiB", "1 GiB". Less than a whole KiB is one.
pub fn size_text(bytes: u64) -> String {
    const KIB: u64 = 1 << 10;
    const UNITS: [(u64, &str); 3] = [(1 << 40, "TiB"), (1 << 30, "GiB"), (1 << 20, "MiB")];
    let unit = UNITS.iter().find(|(unit, _)| bytes >= *unit);
    let Some((unit, name)) = unit else {
        return format!("{} KiB", bytes.div_ceil(KIB));
    };
    // Rounded down: what takes less than its ceiling never seems to have reached it.
    match (bytes / unit, bytes % unit * 10 / unit) {
        (whole, 0) => format!("{whole} {name}"),
        (whole, tenth) => format!("{whole}.{tenth} {name}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_size_has_one_text() {
        for (bytes, text) in [
            (0, "0 KiB"),
            (1, "1 KiB"),
            (640_500, "626 KiB"),
            (1_234_567, "1.1 MiB"),
            (1 << 20, "1 MiB"),
            ((1 << 30) - 1, "1023.9 MiB"),
            (1 << 30, "1 GiB"),
            (3 << 29, "1.5 GiB"),
            (1 << 50, "1024 TiB"),
        ] {
            assert_eq!(size_text(bytes), text);
        }
    }
}
