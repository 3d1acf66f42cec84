//! The tracks of a Matroska or WebM file (RFC 9559), which tell sound from video.

use super::MediaType;

const HEADER: &[u8] = b"\x1a\x45\xdf\xa3";
const DOC_TYPE: &[u8] = b"\x42\x82";
const SEGMENT: &[u8] = b"\x18\x53\x80\x67";
const TRACKS: &[u8] = b"\x16\x54\xae\x6b";
const TRACK_ENTRY: &[u8] = b"\xae";
const TRACK_TYPE: &[u8] = b"\x83";

const VIDEO: u8 = 1;
const AUDIO: u8 = 2;

/// The type of a file that begins as Matroska or WebM.
pub(super) fn media_type(head: &[u8]) -> Option<MediaType> {
    let header = elements(head).next().filter(|first| first.id == HEADER)?;
    let doc_type = elements(header.data).find(|element| element.id == DOC_TYPE)?;
    // A string ends at its first zero (RFC 8794, section 13). GStreamer writes one.
    let doc_type = doc_type.data.split(|byte| *byte == 0).next()?;
    Some(match (doc_type, is_sound(head)) {
        (b"webm", true) => MediaType::new("audio/webm", "webm"),
        (b"webm", false) => MediaType::new("video/webm", "webm"),
        (b"matroska", true) => MediaType::new("audio/x-matroska", "mka"),
        (b"matroska", false) => MediaType::new("video/x-matroska", "mkv"),
        _ => return None,
    })
}

/// Whether the head of a file lists all its tracks, with sound and no video among them.
fn is_sound(head: &[u8]) -> bool {
    let tracks = elements(head)
        .filter(|element| element.id == SEGMENT)
        .flat_map(|segment| elements(segment.data))
        .find(|element| element.id == TRACKS && element.is_whole);
    let types: Vec<u8> = elements(tracks.map(|tracks| tracks.data).unwrap_or_default())
        .filter(|element| element.id == TRACK_ENTRY)
        .flat_map(|entry| elements(entry.data))
        .filter(|element| element.id == TRACK_TYPE)
        .filter_map(|element| element.data.last().copied())
        .collect();
    types.contains(&AUDIO) && !types.contains(&VIDEO)
}

struct Element<'a> {
    id: &'a [u8],
    /// As much of its data as is there.
    data: &'a [u8],
    is_whole: bool,
}

fn elements(mut rest: &[u8]) -> impl Iterator<Item = Element<'_>> {
    std::iter::from_fn(move || {
        let id = take_number(&mut rest)?;
        let size = take_number(&mut rest)?;
        let marked = size
            .iter()
            .fold(0_u64, |size, byte| size << 8 | u64::from(*byte));
        let size = marked ^ (1 << (7 * size.len()));
        let data = rest.split_off(..size.min(rest.len() as u64) as usize)?;
        let is_whole = data.len() as u64 == size;
        Some(Element { id, data, is_whole })
    })
}

/// Takes a number of one to eight bytes. Its first set bit marks its length.
fn take_number<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let first = rest.first().filter(|first| **first != 0)?;
    rest.split_off(..first.leading_zeros() as usize + 1)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// The head of a recording, whose length is unknown, with tracks of these types.
    fn head(doc_type: &str, types: &[u8]) -> Vec<u8> {
        let element = |id: &[u8], data: &[u8]| [id, &[0x80 | data.len() as u8], data].concat();
        let entries = types
            .iter()
            .flat_map(|kind| element(TRACK_ENTRY, &element(TRACK_TYPE, &[*kind])));
        [
            element(HEADER, &element(DOC_TYPE, doc_type.as_bytes())),
            [SEGMENT, b"\x01\xff\xff\xff\xff\xff\xff\xff"].concat(),
            element(b"\xec", &[0; 120]).repeat(3),
            element(TRACKS, &entries.collect::<Vec<u8>>()),
        ]
        .concat()
    }

    #[test]
    fn a_file_with_only_sound_is_no_video() {
        let both = head("webm", &[AUDIO, VIDEO]);
        for (head, mime, ending) in [
            (head("webm", &[AUDIO]), "audio/webm", "webm"),
            (head("matroska", &[AUDIO, AUDIO]), "audio/x-matroska", "mka"),
            (head("webm\0", &[AUDIO]), "audio/webm", "webm"),
            (head("webm", &[VIDEO]), "video/webm", "webm"),
            (both[..both.len() - 5].to_vec(), "video/webm", "webm"),
            (both, "video/webm", "webm"),
        ] {
            assert_eq!(MediaType::sniff(&head), MediaType { mime, ending });
        }
    }

    proptest! {
        #[test]
        fn parser_a_changed_video_without_sound_is_no_sound(
            changes in prop::collection::vec((any::<prop::sample::Index>(), (AUDIO + 1)..=u8::MAX), 1..9),
        ) {
            let mut head = head("webm", &[VIDEO, VIDEO]);
            for (at, byte) in changes {
                *at.get_mut(&mut head) = byte;
            }
            prop_assert!(media_type(&head).is_none_or(|it| it.mime.starts_with("video/")));
        }
    }
}
