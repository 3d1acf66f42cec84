//! How values of the domain look as text.
//!
//! Owns the text of ids, and the rule for formats: those that people read (JSON) have the text, and
//! binary ones have the bytes.

/// Whether a character could make a name look like another one, or control a terminal.
pub fn is_deceptive(c: char) -> bool {
    let bidi = matches!(c, '\u{061C}' | '\u{200E}' | '\u{200F}' | '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}');
    let separator = matches!(c, '\u{2028}' | '\u{2029}');
    // Names that look the same must be the same. The joiners U+200C and U+200D stay: scripts and
    // emoji need them.
    let invisible = matches!(
        c,
        '\u{00AD}' | '\u{180E}' | '\u{200B}' | '\u{2060}'..='\u{2064}' | '\u{FEFF}'
    );
    c.is_control() || bidi || separator || invisible
}

/// Implements the text of a newtype over 32 bytes: its hexadecimal digits.
macro_rules! hex_id {
    ($name:ident) => {
        impl $name {
            /// The first eight hex digits, for people.
            pub fn short(&self) -> String {
                hex::encode(&self.0[..4])
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(data_encoding::HEXLOWER.encode_mut_str(&self.0, &mut [0; 64]))
            }
        }

        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                write!(f, concat!(stringify!($name), "({})"), self.short())
            }
        }

        impl std::str::FromStr for $name {
            type Err = hex::FromHexError;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                let mut bytes = [0; 32];
                hex::decode_to_slice(text, &mut bytes)?;
                Ok(Self(bytes))
            }
        }
    };
}

/// Implements `Serialize` and `Deserialize` for a newtype over bytes: its text in formats that
/// people read, the bytes themselves elsewhere.
macro_rules! serde_as_text_or_bytes {
    ($name:ident) => {
        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                if serializer.is_human_readable() {
                    return serializer.collect_str(self);
                }
                serde::Serialize::serialize(&self.0, serializer)
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                if deserializer.is_human_readable() {
                    let text: std::borrow::Cow<'de, str> =
                        serde::Deserialize::deserialize(deserializer)?;
                    return text.parse().map_err(serde::de::Error::custom);
                }
                serde::Deserialize::deserialize(deserializer).map(Self)
            }
        }
    };
}

pub(crate) use {hex_id, serde_as_text_or_bytes};
