//! The tracks of an Ogg file (RFC 3533). Each has a first page, and these pages come before all others.

use super::MediaType;

/// The start of a first page: the signature, the version and the flag.
const FIRST_PAGE: &[u8] = b"OggS\0\x02";

/// The offset of the number of a page's segments. Their lengths follow.
const SEGMENTS_AT: usize = 26;

/// The starts of the first packets of Theora and VP8.
const VIDEO_CODECS: [&[u8]; 2] = [b"\x80theora", b"OVP80"];

/// The type of an Ogg file that has a video track.
pub(super) fn video_type(mut rest: &[u8]) -> Option<MediaType> {
    while rest.starts_with(FIRST_PAGE) {
        let (segments, table) = rest.get(SEGMENTS_AT..)?.split_first()?;
        let (lengths, packet) = table.split_at_checked(usize::from(*segments))?;
        if VIDEO_CODECS.iter().any(|codec| packet.starts_with(codec)) {
            return Some(MediaType::new("video/ogg", "ogv"));
        }
        let packet_len: usize = lengths.iter().copied().map(usize::from).sum();
        rest = packet.get(packet_len..)?;
    }
    None
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn first_page(packet: &[u8]) -> Vec<u8> {
        [FIRST_PAGE, &[0; 20], &[1, packet.len() as u8], packet].concat()
    }

    proptest! {
        #[test]
        fn parser_a_video_is_found_behind_any_track(
            packet in prop::collection::vec(0..b'O', 0..200),
            end in any::<prop::sample::Index>(),
        ) {
            let head = [first_page(&packet), first_page(VIDEO_CODECS[0])].concat();
            prop_assert!(video_type(&head).is_some());
            prop_assert_eq!(video_type(&head[..end.index(head.len())]), None);
        }
    }
}
