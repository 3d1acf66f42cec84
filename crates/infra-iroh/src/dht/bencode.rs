//! Owns just as much of bencoding (BEP 3) as is needed to read the datagrams of the DHT:
//! one entry of a dictionary at a time, as it stands there.
//!
//! It must never panic, allocate or follow nesting without end: the bytes come from strangers.

/// Deepest nesting of lists and dictionaries that is followed; real messages need 3.
const DEPTH_MAX: usize = 16;

/// The value of `wanted` in a dictionary, still encoded. `None` if it is missing or there twice, or
/// if this is no dictionary.
pub(crate) fn entry<'a>(dictionary: &'a [u8], wanted: &[u8]) -> Option<&'a [u8]> {
    let mut rest = dictionary.strip_prefix(b"d")?;
    let mut found = None;
    while !rest.starts_with(b"e") {
        let (key, after_key) = string(rest)?;
        let after_value = skip(after_key, 0)?;
        let value = &after_key[..after_key.len() - after_value.len()];
        if key == wanted && found.replace(value).is_some() {
            return None;
        }
        rest = after_value;
    }
    found
}

/// Splits one string off.
pub(crate) fn string(input: &[u8]) -> Option<(&[u8], &[u8])> {
    let colon = input.iter().take(6).position(|byte| *byte == b':')?;
    // A string begins with its length.
    let length: usize = std::str::from_utf8(&input[..colon]).ok()?.parse().ok()?;
    input[colon + 1..].split_at_checked(length)
}

/// Splits one integer off.
pub(crate) fn integer(input: &[u8]) -> Option<(i64, &[u8])> {
    let digits = input.strip_prefix(b"i")?;
    let end = digits.iter().position(|byte| *byte == b'e')?;
    // Other text is no integer.
    let number = std::str::from_utf8(&digits[..end]).ok()?.parse().ok()?;
    Some((number, &digits[end + 1..]))
}

/// What follows one value of any type.
fn skip(input: &[u8], depth: usize) -> Option<&[u8]> {
    if depth > DEPTH_MAX {
        return None;
    }
    match input.first()? {
        b'i' => {
            let end = input.iter().position(|byte| *byte == b'e')?;
            Some(&input[end + 1..])
        }
        b'l' | b'd' => {
            let mut rest = &input[1..];
            while !rest.starts_with(b"e") {
                rest = skip(rest, depth + 1)?;
            }
            Some(&rest[1..])
        }
        _ => string(input).map(|(_, rest)| rest),
    }
}
