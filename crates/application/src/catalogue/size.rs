//! Formats a number of bytes for people.
//!
//! The units are powers of 1000, as on phones and on the labels of disks. The configuration reads "5 GB" the same way.

/// Formats a size as "640 kB", "1.2 MB" or "1 GB". A part of a kB counts as a whole one.
///
/// From 4 GB on, only whole gigabytes are shown. A quota of 5 GiB then reads "5 GB", and so do the files that
/// fill it.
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
        (whole @ 4.., _) if *name == "GB" => format!("{whole} {name}"),
        (whole, tenth) => format!("{whole}.{tenth} {name}"),
    }
}

/// Formats a fixed limit by its round number, as the guide does: 32 MiB as "32 MB". This never promises too much.
pub fn limit_text(bytes: u64) -> String {
    match bytes >> 20 {
        0 => size_text((bytes >> 10) * 1_000),
        mebibytes => size_text(mebibytes * 1_000_000),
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
            (3_999_999_999, "3.9 GB"),
            (4 << 30, "4 GB"),
            (5 << 30, "5 GB"),
            (1 << 50, "1125.8 TB"),
        ] {
            assert_eq!(size_text(bytes), text);
        }
    }

    #[test]
    fn a_limit_is_round() {
        assert_eq!(limit_text(30 << 10), "30 kB");
        assert_eq!(limit_text(256 << 20), "256 MB");
    }
}
