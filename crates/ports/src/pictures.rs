//! Decoding pictures and encoding them anew.

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::language::Words;
use serde::{Deserialize, Serialize};

/// Decodes untrusted bytes and encodes them as new pictures. No input makes it panic, or use more
/// than a few hundred megabytes. It decodes at most two pictures at once.
#[async_trait]
pub trait Pictures: Send + Sync {
    /// Makes a JPEG or a PNG without metadata: upright, in sRGB, within the size, and on a
    /// background if the picture is transparent. For an animation, it uses the first frame.
    ///
    /// # Errors
    /// [`NoPicture`].
    async fn preview(&self, bytes: Bytes, size: PreviewSize) -> Result<Picture, NoPicture>;

    /// Prepares a user's picture for sending.
    ///
    /// # Errors
    /// [`NoPicture`].
    async fn prepare(&self, bytes: Bytes, treatment: Treatment) -> Result<Picture, NoPicture>;
}

/// The longest side of a preview. A picture that is longer than 16:9 is limited by its pixels instead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PreviewSize {
    /// For the timeline, the gallery and photos.
    Small,
    /// For the large view.
    Large,
}

impl PreviewSize {
    /// All sizes.
    pub const ALL: [Self; 2] = [Self::Small, Self::Large];

    /// In pixels.
    pub fn side(self) -> u32 {
        match self {
            Self::Small => 640,
            Self::Large => 2_048,
        }
    }
}

/// What happens to a picture before it is sent.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Treatment {
    /// Turn it, convert it to sRGB, scale it like a large preview and encode it anew. An animation
    /// loses only its metadata.
    Encode,
    /// Leave its bytes as they are.
    Original,
    /// Scale a square of it to 256 pixels.
    Photo(Crop),
    /// Make it a JPEG of 480 pixels, and scale that down until it has at most
    /// [`SMALL_COPY_BYTES_MAX`](kukuri_domain::limits::SMALL_COPY_BYTES_MAX). For an animation, use
    /// the first frame.
    SmallCopy,
}

/// A square of an upright picture. Each number is from 0 to 1; any other counts as the nearer of the two.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Crop {
    /// At 0 it touches the left edge, at 1 the right one.
    pub x: f64,
    /// At 0 it touches the top, at 1 the bottom.
    pub y: f64,
    /// Its side, as a part of the picture's shorter side. It has at least one pixel.
    pub side: f64,
}

impl Crop {
    /// The largest square in the middle.
    pub const MIDDLE: Self = Self {
        x: 0.5,
        y: 0.5,
        side: 1.0,
    };
}

/// A picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Picture {
    /// The encoded file.
    pub bytes: Bytes,
    /// Its width when upright.
    pub width: u32,
    /// Its height when upright.
    pub height: u32,
    /// Its placeholder, of 4 by 3 components.
    pub blurhash: String,
}

/// Why a file cannot be shown as a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum NoPicture {
    /// It is no JPEG, PNG, GIF or WebP.
    Format,
    /// It is a HEIC, for which no decoder is shipped.
    Heic,
    /// It has too many bytes or pixels.
    TooLarge,
    /// It does not decode.
    Damaged,
}

impl NoPicture {
    /// The sentence that says why a picture is sent as a file.
    pub fn words(self) -> Words {
        let Words { en, ja } = self.reason();
        Words::new(
            format!("It is sent as a file: {en}."),
            format!("ファイルとして送ります。{ja}。"),
        )
    }

    /// The reason alone, as part of a sentence.
    pub fn reason(self) -> Words {
        match self {
            Self::Format => Words::new(
                "kukuri shows only JPEG, PNG, GIF and WebP",
                "表示できるのは JPEG、PNG、GIF、WebP だけです",
            ),
            Self::Heic => Words::new(
                "kukuri cannot show HEIC, so save it as JPEG first",
                "HEIC は表示できないため、先に JPEG で保存してください",
            ),
            Self::TooLarge => Words::new(
                "kukuri shows pictures of up to 32 MB and 50 megapixels",
                "表示できるのは 32 MB、5,000 万画素までです",
            ),
            Self::Damaged => Words::new("the picture is damaged", "画像が壊れています"),
        }
    }
}
