//! Splits an imported file or a cursor file into lines, whichever system's line endings it has.

/// Splits at LF, CRLF and CR, and counts from 1. Byte-order marks and blank lines are left out.
pub(super) fn numbered_lines(bytes: &[u8]) -> impl Iterator<Item = (&[u8], u64)> {
    bytes
        .split(|byte| *byte == b'\n')
        .map(|line| line.strip_suffix(b"\r").unwrap_or(line))
        .flat_map(|line| line.split(|byte| *byte == b'\r'))
        .map(|line| line.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(line))
        .zip(1..)
        .filter(|(line, _)| !line.trim_ascii().is_empty())
}
