//! Chooses the name under which a member's file is saved.
//!
//! A browser ignores `download` on a link to a local file, and opens the file according to its ending. So a file
//! keeps its ending only if neither a browser nor the system would run it. Any other file gets `.bin` appended.

use kukuri_domain::{
    FileId,
    file::{MediaType, safe_name},
};

use crate::{Failure, use_cases::files::Library};

/// The harmless endings: of pictures, cameras' raw files, videos, sound, documents, data and archives.
const HARMLESS_ENDINGS: &str = "jpg jpeg jfif png gif webp avif heic heif jxl bmp tif tiff psd \
    dng raw cr2 cr3 crw nef nrw arw raf orf rw2 rwl pef srw x3f 3fr iiq \
    mp4 m4v mov webm mkv avi 3gp 3g2 ogv mts m2ts mpg mpeg \
    mp3 m4a m4b mka aac ogg oga opus flac wav amr aif aiff caf mid midi \
    pdf txt md log epub rtf doc docx xls xlsx ppt pptx odt ods odp odg pages numbers \
    csv tsv json geojson ics vcf srt vtt fit \
    zip 7z rar tar gz tgz bz2 xz zst bin";

/// The endings of GPS tracks. These are XML, so they are harmless only if [`is_passive_xml`] agrees.
const TRACK_ENDINGS: &str = "gpx tcx";

/// The largest track that is read into memory for that check.
const TRACK_BYTES_MAX: u64 = 32 << 20;

/// Returns a name that is safe to link to. `media` is the type of the file's bytes.
pub(super) async fn harmless_name(
    library: &Library,
    file: FileId,
    name: &str,
    media: MediaType,
) -> Result<String, Failure> {
    let name = safe_name(name);
    let ending = name.rsplit_once('.').map_or("", |(_, ending)| ending);
    let is_among = |endings: &str| endings.split(' ').any(|it| it.eq_ignore_ascii_case(ending));
    // A browser that does not know an ending may go by the bytes, and render them as HTML or XML.
    let is_harmless = match media.ending {
        "html" => false,
        _ if is_among(TRACK_ENDINGS) && file.size() <= TRACK_BYTES_MAX => {
            let mut bytes = Vec::new();
            for index in 0..file.pieces() {
                bytes.extend(library.store.read_piece(file, index).await?);
            }
            is_passive_xml(bytes)
        }
        "xml" => false,
        _ => is_among(HARMLESS_ENDINGS),
    };
    Ok(if is_harmless {
        name
    } else if media.playable().is_some() {
        // Players choose a format by the ending, and these endings are all harmless.
        format!("{name}.{}", media.ending)
    } else {
        name + ".bin"
    })
}

/// Whether a browser that renders these bytes as XML would run nothing and load nothing.
///
/// XML is active only through a style sheet, or through elements in the namespace of XHTML, SVG or MathML. A document
/// could disguise such a namespace with an entity, a character reference or another encoding, so these are refused too.
fn is_passive_xml(mut bytes: Vec<u8>) -> bool {
    bytes.make_ascii_lowercase();
    let text = String::from_utf8_lossy(&bytes);
    let is_active_namespace = |rest: &str| {
        let tag = rest.split('>').next().unwrap_or_default();
        ["xhtml", "svg", "mathml", "&#"]
            .iter()
            .any(|it| tag.contains(it))
    };
    !text.contains(|c: char| c.is_ascii_control() && !c.is_ascii_whitespace())
        && !text.contains("<!doctype")
        && !text.contains("<?xml-stylesheet")
        && !text.split("xmlns").skip(1).any(is_active_namespace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn xml_is_passive_unless_a_browser_could_run_it() {
        let track =
            "<gpx xmlns='http://www.topografix.com/GPX/1/1'><name>Ken&#39;s svg</name></gpx>";
        assert!(is_passive_xml(track.into()));
        for active in [
            "<gpx><s:script xmlns:s='http://www.w3.org/1999/xhtml'/></gpx>",
            "<gpx><script xmlns='http://www.w3.org/2000/svg'/></gpx>",
            "<script xmlns='http://www.w3.org/1999/&#120;html'/>",
            "<!DOCTYPE gpx [<!ENTITY x 'xhtml'>]><script xmlns='http://www.w3.org/1999/&x;'/>",
            "<?xml-stylesheet href='#style' type='text/xsl'?><gpx/>",
            "<\0g\0p\0x\0/\0>\0",
        ] {
            assert!(!is_passive_xml(active.into()), "{active}");
        }
    }
}
