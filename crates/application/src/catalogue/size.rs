//! Formats a number of bytes for people.
//!
//! The units are powers of 1000, as on phones and on the labels of disks. The configuration reads "5 GB" the same way.

/// Formats a size as "640 kB", "1.2 MB" or "1 GB". A part of a kB counts as a whole one.
pub fn size_text(bytes: u64) -> String {
    const KB: u64 = 1_000;
    const UNITS: [(u64, &str); 3] = [(KB.pow(4), "TB"), (KB.pow(3), "GB"), (KB.pow(2), "MB")];
    let unit = UNITS.iter().find(|(unit, _)| bytes >= *unit);
    let Some((unit, name)) = unit else {
        return format!("{} kB", bytes.div_ceil(KB));
    };
    // Round down, so that a size below its limit never seems to have reached it.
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
            (0, "0 kB"),
            (1, "1 kB"),
            (640_500, "641 kB"),
            (1_000_000, "1 MB"),
            (1_234_567, "1.2 MB"),
            (999_999_999, "999.9 MB"),
            (1 << 30, "1 GB"),
            (4 << 30, "4.2 GB"),
            (1 << 50, "1125.8 TB"),
        ] {
            assert_eq!(size_text(bytes), text);
        }
    }
}
