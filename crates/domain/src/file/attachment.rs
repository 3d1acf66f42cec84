//! How an event names a file: the `imeta` tag of NIP-92, with the fields of NIP-94.
//!
//! Must never believe more of a tag than can be checked. Type, dimensions, length and the like are the author's
//! claims.

use std::collections::BTreeMap;

use super::{Digest, FileId, MediaKind, MediaType, Sha256Hash, name::has_ending, safe_name};
use crate::{
    limits::{FILE_ALT_CHARS_MAX, PICTURE_SIDE_MAX},
    text_form::is_deceptive,
};

const TAG: &str = "imeta";

/// The longest URL, MIME type and blurhash that are read, in bytes. A blurhash of 9 by 9 has 166.
const FIELD_BYTES_MAX: usize = 200;

/// The longest URL of a file on another server, in bytes.
const EXTERNAL_URL_BYTES_MAX: usize = 2_048;

/// Most bars of a waveform, and the height of the tallest.
const WAVEFORM_BARS_MAX: usize = 100;
const WAVEFORM_HEIGHT_MAX: u8 = 100;

/// Endings of the sound and of the video that earlier releases posted under a wrong type.
const SOUND_ENDINGS: [&str; 5] = ["3ga", "m4a", "m4b", "mka", "weba"];
const VIDEO_ENDINGS: [&str; 7] = ["3g2", "3gp", "m4v", "mkv", "mov", "mp4", "webm"];

/// The names that earlier releases gave a voice message from WebKitGTK, in a browser and in the window.
const UNTYPED_VOICE_NAMES: [&str; 2] = ["voice.webm", "picture.bin"];

/// A file as an event names it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Attachment {
    /// The file.
    pub id: FileId,
    /// Its other hash.
    pub sha256: Sha256Hash,
    /// What stands for it in the event's text (BUD-10).
    pub url: String,
    /// Its MIME type.
    pub mime: String,
    /// A [`safe_name`].
    pub name: String,
    /// A description for those who cannot see it.
    pub alt: Option<String>,
    /// Width and height of a picture.
    pub dimensions: Option<(u32, u32)>,
    /// The placeholder of a picture.
    pub blurhash: Option<String>,
    /// The length of a video or of sound (NIP-71).
    pub duration_ms: Option<u32>,
    /// The loudness of a voice message over time, from 0 to 100 (NIP-A0). Empty for other files.
    pub waveform: Vec<u8>,
    /// The URL of the picture in the same post that stands for a video (NIP-71).
    pub poster: Option<String>,
}

impl Attachment {
    /// An own file without a description.
    pub fn new(digest: &Digest, media: MediaType, name: &str) -> Self {
        let id = digest.outline.file();
        let sha256 = digest.sha256;
        Self {
            id,
            sha256,
            url: format!("blossom:{sha256}.{}?sz={}", media.ending, id.size()),
            mime: media.mime.to_owned(),
            name: safe_name(name),
            alt: None,
            dimensions: None,
            blurhash: None,
            duration_ms: None,
            waveform: Vec::new(),
            poster: None,
        }
    }

    /// What it claims to be. A picture without dimensions is one that its author could not decode.
    ///
    /// Earlier releases took sound in an MP4 for a video, and knew no type for some videos and recordings.
    /// There the name is the better claim. Only the bytes decide whether a file plays.
    pub fn kind(&self) -> MediaKind {
        let is_untyped = self.mime == MediaType::UNKNOWN.mime;
        let is_named_as_sound = has_ending(&self.name, &SOUND_ENDINGS)
            || is_untyped && UNTYPED_VOICE_NAMES.contains(&self.name.as_str());
        match MediaKind::of(&self.mime) {
            MediaKind::Picture if self.dimensions.is_none() => MediaKind::Other,
            MediaKind::Video if is_named_as_sound && self.poster.is_none() => MediaKind::Audio,
            _ if is_untyped && is_named_as_sound => MediaKind::Audio,
            _ if is_untyped && has_ending(&self.name, &VIDEO_ENDINGS) => MediaKind::Video,
            kind => kind,
        }
    }

    /// Whether a tag is an `imeta`, well-formed or not.
    pub(crate) fn is_tag(tag: &[String]) -> bool {
        tag.first().is_some_and(|name| name == TAG)
    }

    /// Reads a tag. Returns `None` if a field stands twice, or if the URL, a hash or the size is missing or
    /// wrong. A file on a server has no `blake3`, and is never fetched.
    pub fn from_tag(tag: &[String]) -> Option<Self> {
        let fields = fields(tag)?;
        let text = |key: &str| fields.get(key).copied();
        let word = |key: &str| text(key).filter(|text| is_word(text, FIELD_BYTES_MAX));
        let mime = word("m").unwrap_or(MediaType::UNKNOWN.mime);
        Some(Self {
            id: FileId::new(word("blake3")?.parse().ok()?, word("size")?.parse().ok()?)?,
            sha256: word("x")?.parse().ok()?,
            url: word("url").filter(|url| url.contains(':'))?.to_owned(),
            mime: mime.to_ascii_lowercase(),
            name: safe_name(text("name").unwrap_or_default()),
            alt: text("alt").and_then(Self::description),
            dimensions: word("dim").and_then(dimensions),
            blurhash: word("blurhash").map(str::to_owned),
            duration_ms: word("duration").and_then(duration_ms),
            waveform: text("waveform").and_then(waveform).unwrap_or_default(),
            poster: word("image").map(str::to_owned),
        })
    }

    /// The URL of a tag without a `blake3`: that of a file on another server. It is only for showing.
    pub(crate) fn external_url(tag: &[String]) -> Option<&str> {
        let fields = fields(tag).filter(|fields| !fields.contains_key("blake3"))?;
        let url = *fields.get("url")?;
        (is_word(url, EXTERNAL_URL_BYTES_MAX) && url.contains(':')).then_some(url)
    }

    /// The tag.
    pub fn to_tag(&self) -> Vec<String> {
        let mut tag = vec![
            TAG.to_owned(),
            format!("url {}", self.url),
            format!("m {}", self.mime),
            format!("x {}", self.sha256),
            format!("blake3 {}", self.id.hash()),
            format!("size {}", self.id.size()),
        ];
        tag.extend(
            self.dimensions
                .map(|(width, height)| format!("dim {width}x{height}")),
        );
        tag.extend(
            self.blurhash
                .iter()
                .map(|blurhash| format!("blurhash {blurhash}")),
        );
        tag.extend(
            self.duration_ms
                .map(|ms| format!("duration {}.{:03}", ms / 1_000, ms % 1_000)),
        );
        if !self.waveform.is_empty() {
            let bars = self.waveform.iter().take(WAVEFORM_BARS_MAX);
            let bars = bars.map(|bar| WAVEFORM_HEIGHT_MAX.min(*bar).to_string());
            tag.push(format!("waveform {}", Vec::from_iter(bars).join(" ")));
        }
        tag.extend(self.poster.iter().map(|url| format!("image {url}")));
        tag.extend(self.alt.iter().map(|alt| format!("alt {alt}")));
        tag.push(format!("name {}", self.name));
        tag
    }

    /// A text as a description: one line within the limit. `None` if nothing is left.
    pub fn description(text: &str) -> Option<String> {
        let spaced = text
            .trim()
            .chars()
            .map(|c| if c.is_whitespace() { ' ' } else { c });
        let line: String = spaced
            .filter(|c| !is_deceptive(*c))
            .take(FILE_ALT_CHARS_MAX)
            .collect();
        Some(line.trim().to_owned()).filter(|line| !line.is_empty())
    }
}

/// The fields of an `imeta` tag, unless one stands twice.
fn fields(tag: &[String]) -> Option<BTreeMap<&str, &str>> {
    let mut fields = BTreeMap::new();
    for field in tag.get(1..).filter(|_| Attachment::is_tag(tag))? {
        let (key, value) = field.split_once(' ').unwrap_or((field, ""));
        // NIP-92 lists other sources so.
        if fields.insert(key, value).is_some() && key != "fallback" {
            return None;
        }
    }
    Some(fields)
}

fn is_word(text: &str, bytes_max: usize) -> bool {
    (1..=bytes_max).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic())
}

fn dimensions(text: &str) -> Option<(u32, u32)> {
    let side = |text: &str| {
        text.parse()
            .ok()
            .filter(|side| (1..=PICTURE_SIDE_MAX).contains(side))
    };
    let (width, height) = text.split_once('x')?;
    side(width).zip(side(height))
}

fn duration_ms(seconds: &str) -> Option<u32> {
    let ms = (seconds.parse::<f64>().ok()? * 1_000.0).round();
    (1.0..=f64::from(u32::MAX))
        .contains(&ms)
        .then_some(ms as u32)
}

fn waveform(text: &str) -> Option<Vec<u8>> {
    let bar = |text: &str| {
        text.parse::<u8>()
            .ok()
            .filter(|bar| *bar <= WAVEFORM_HEIGHT_MAX)
    };
    text.split(' ').take(WAVEFORM_BARS_MAX).map(bar).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn heron() -> Attachment {
        let bytes = b"\xff\xd8\xff\xe0 a heron";
        let digest = Digest::of(bytes).expect("a file");
        Attachment {
            alt: Some("A heron on the weir".to_owned()),
            dimensions: Some((2_048, 1_536)),
            blurhash: Some("LEHV6nWB2yk8pyo0adR*.7kCMdnj".to_owned()),
            ..Attachment::new(&digest, MediaType::sniff(bytes), "IMG 2041.jpg")
        }
    }

    fn with(field: &str) -> Option<Attachment> {
        let key = field.split(' ').next().expect("a key");
        let mut tag = heron().to_tag();
        tag.retain(|old| !old.starts_with(&format!("{key} ")));
        tag.push(field.to_owned());
        Attachment::from_tag(&tag)
    }

    #[test]
    fn the_name_corrects_the_types_that_earlier_releases_got_wrong() {
        let unknown = MediaType::UNKNOWN.mime;
        for (mime, name, kind) in [
            ("video/mp4", "Recording 3.M4A", MediaKind::Audio),
            ("video/webm", "voice.webm", MediaKind::Video),
            (unknown, "C0001.MP4", MediaKind::Video),
            (unknown, "voice.webm", MediaKind::Audio),
            (unknown, "picture.bin", MediaKind::Audio),
            (unknown, "firmware.bin", MediaKind::Other),
            ("text/plain", "notes.mp4", MediaKind::Text),
        ] {
            let file = Attachment {
                mime: mime.to_owned(),
                name: name.to_owned(),
                ..heron()
            };
            assert_eq!(file.kind(), kind, "{name}");
        }
    }

    #[test]
    fn a_tag_is_read_as_it_was_written() {
        let heron = heron();
        assert_eq!(heron.url, format!("blossom:{}.jpg?sz=12", heron.sha256));
        assert_eq!(heron.kind(), MediaKind::Picture);
        assert_eq!(Attachment::from_tag(&heron.to_tag()), Some(heron));
    }

    #[test]
    fn what_cannot_be_checked_is_no_file() {
        for field in [
            "size 0",
            "size 4294967297",
            "size -1",
            "blake3",
            "x 00",
            "url a",
            "url a: b",
        ] {
            assert_eq!(with(field), None, "{field}");
        }
        let twice = [heron().to_tag(), vec!["size 12".to_owned()]].concat();
        assert_eq!(Attachment::from_tag(&twice), None);
    }

    #[test]
    fn a_tag_without_blake3_is_a_file_on_another_server() {
        let url = |fields: &[&str]| {
            let tag = Vec::from_iter([TAG].iter().chain(fields).map(|it| (*it).to_owned()));
            Attachment::external_url(&tag).map(str::to_owned)
        };
        let field = "url https://a.example/b.jpg";
        assert_eq!(url(&[field, "m image/jpeg"]).as_deref(), Some(&field[4..]));
        let long = format!("{field}{}", "a".repeat(EXTERNAL_URL_BYTES_MAX));
        for fields in [
            &[field, "blake3 00"][..],
            &[field, field],
            &["m image/jpeg"],
            &["url a"],
            &["url a:\u{202e}b"],
            &[&long],
        ] {
            assert_eq!(url(fields), None, "{fields:?}");
        }
    }

    #[test]
    fn wrong_claims_are_dropped() {
        let read = |field| with(field).expect("a file");
        assert_eq!(read("dim 0x5").kind(), MediaKind::Other);
        assert_eq!(read("dim 99999x5").dimensions, None);
        assert_eq!(read("m \u{1b}[2J").mime, "application/octet-stream");
        assert_eq!(read("name ../../.profile").name, "profile");
        assert_eq!(read("alt one\ntwo\u{1b}").alt.as_deref(), Some("one two"));
    }

    #[test]
    fn a_length_and_a_waveform_are_read_within_their_limits() {
        let read = |field: &str| with(field).expect("a file");
        assert_eq!(read("duration 29.223").duration_ms, Some(29_223));
        assert_eq!(read("duration 8").duration_ms, Some(8_000));
        for wrong in ["0", "-1", "NaN", "inf", "1e9"] {
            assert_eq!(read(&format!("duration {wrong}")).duration_ms, None);
        }
        assert_eq!(read("waveform 0 7 100").waveform, [0, 7, 100]);
        assert!(read("waveform 0 101").waveform.is_empty());
        let long = read(&format!("waveform{}", " 5".repeat(999)));
        assert_eq!(long.waveform, [5; WAVEFORM_BARS_MAX]);
    }

    proptest! {
        #[test]
        fn parser_an_external_url_is_printable(value in any::<String>()) {
            let tag = [TAG.to_owned(), format!("url a:{value}")];
            let url = Attachment::external_url(&tag).unwrap_or_default();
            prop_assert!(url.chars().all(|c| c.is_ascii_graphic()));
        }

        #[test]
        fn parser_a_tag_that_was_read_is_stable(
            key in prop::sample::select(&["url", "m", "size", "dim", "blurhash", "alt", "x", "duration", "waveform", "image"][..]),
            value in prop_oneof![".*", "[0-9. e]{1,12}"],
        ) {
            if let Some(file) = with(&format!("{key} {value}")) {
                prop_assert_eq!(Attachment::from_tag(&file.to_tag()), Some(file));
            }
        }
    }
}
