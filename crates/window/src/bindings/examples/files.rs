//! The examples of files.

use kukuri_application::{
    ports::{Cleaning, NoPicture},
    views::{Availability, FileProgress, FileState, FileView, ForgottenView, InspectedFile},
};
use kukuri_bridge::{
    AppError,
    draft_files::{Attached, DraftFile, RefusedFile},
};
use kukuri_domain::{
    FileId,
    file::{FileHash, MediaKind},
};

use super::AT;

fn id() -> FileId {
    FileId::new(FileHash([8; 32]), 1).expect("a size")
}

pub(super) fn picture() -> FileView {
    FileView {
        n: 1,
        id: id(),
        url: "a url".to_owned(),
        name: "a name".to_owned(),
        mime: "image/jpeg".to_owned(),
        kind: MediaKind::Picture,
        size: 1,
        width: Some(1),
        height: Some(1),
        blurhash: None,
        alt: Some("words".to_owned()),
        duration_ms: None,
        waveform: None,
        poster: None,
        small_copy: None,
        availability: Availability::default(),
    }
}

pub(super) fn progress() -> FileProgress {
    FileProgress {
        id: id(),
        availability: Availability {
            state: FileState::NoRoom,
            ..Availability::default()
        },
    }
}

pub(super) fn forgotten() -> ForgottenView {
    ForgottenView {
        id: id(),
        name: "a name".to_owned(),
        at: AT,
    }
}

pub(super) fn attached(error: AppError) -> Attached {
    let name = "a name".to_owned();
    let file = DraftFile {
        n: 1,
        file: InspectedFile {
            name: name.clone(),
            size: 1,
            kind: MediaKind::Other,
            no_picture: Some(NoPicture::Heic),
            has_location: true,
            cleaning: Cleaning::Location,
            preview: None,
        },
        no_picture_words: Some(NoPicture::Heic.words()),
    };
    Attached {
        added: vec![file],
        refused: vec![RefusedFile { name, error }],
        left_out: 1,
    }
}
