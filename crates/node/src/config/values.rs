//! Addresses and sizes in the forms that people type.

use std::net::{AddrParseError, SocketAddr};

use bytesize::ByteSize;

/// Parses `ip:port`. `4880`, `:4880` and `localhost:4880` mean that port of the loopback.
///
/// # Errors
/// For any other text; no name is resolved.
pub fn parse_address(text: &str) -> Result<SocketAddr, AddrParseError> {
    with_loopback(text).parse()
}

/// Rewrites the short forms of a loopback address as `127.0.0.1:port`, and leaves other text alone.
pub(super) fn with_loopback(text: &str) -> String {
    let text = text.trim();
    let (host, port) = text.rsplit_once(':').unwrap_or(("", text));
    let is_loopback = host.is_empty() || host.eq_ignore_ascii_case("localhost");
    match port.parse::<u16>() {
        Ok(port) if is_loopback => format!("127.0.0.1:{port}"),
        _ => text.to_owned(),
    }
}

/// Parses a whole number of bytes, or a number with a unit: `5 GiB`, `1.5GB`.
pub(super) fn parse_size(text: &str) -> Option<u64> {
    let text = text.trim();
    // The caller's message shows the text and the forms.
    let bytes = text.parse::<ByteSize>().ok()?.as_u64();
    // A fraction without a unit is a slip. Rounded to zero, it would lift the ceiling.
    let has_unit = text.ends_with(char::is_alphabetic);
    (!text.contains('.') || has_unit && bytes > 0).then_some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn parser_any_text_is_a_value_or_refused(text in ".*|[0-9.: ]{0,30}[KMGi]{0,2}B?", port: u16) {
            let _read = (parse_size(&text), parse_address(&text));
            let loopback = SocketAddr::from(([127, 0, 0, 1], port));
            proptest::prop_assert_eq!(parse_address(&port.to_string()), Ok(loopback));
        }
    }
}
