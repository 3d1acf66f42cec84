//! The files of the front end. Anybody may fetch them: they hold nothing of the profile.

pub(crate) mod folder;

use std::{collections::HashMap, io::Read as _, path::Path};

use axum::{
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use bytes::Bytes;
use flate2::read::GzDecoder;
use kukuri_application::catalogue::problems::BrowserProblem;
use kukuri_node::Failure;

use crate::reply::accepts_gzip;

/// What the build script has found: paths, and bytes in gzip.
static BUILT_IN: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

const INDEX: &str = "/index.html";

/// The front end, by path.
pub(crate) struct Page(HashMap<String, Bytes>);

impl Page {
    /// The front end in this folder, or else that of the program.
    pub(crate) fn load(folder: Option<&Path>) -> Result<Self, Failure> {
        let Some(path) = folder else {
            let files = BUILT_IN.iter();
            let files = files.map(|(path, bytes)| ((*path).to_owned(), Bytes::from_static(bytes)));
            return Ok(Self::of(files).ok_or(BrowserProblem::NoPage)?);
        };
        let unreadable = |cause: String| BrowserProblem::PageUnreadable {
            folder: path.display().to_string(),
            cause,
        };
        // Checked first: a wrong folder may be large, and private.
        if !path.join("index.html").is_file() {
            return Err(unreadable("there is no index.html".to_owned()).into());
        }
        let files = folder::read(path).map_err(|error| unreadable(error.to_string()))?;
        let files = files.into_iter().map(|(path, bytes)| (path, bytes.into()));
        Ok(Self::of(files).ok_or(BrowserProblem::NoPage)?)
    }

    fn of(files: impl Iterator<Item = (String, Bytes)>) -> Option<Self> {
        let files = HashMap::from_iter(files);
        files.contains_key(INDEX).then_some(Self(files))
    }

    pub(crate) fn respond(&self, path: &str, request: &HeaderMap) -> Response {
        let path = if path == "/" { INDEX } else { path };
        let Some(gzipped) = self.0.get(path) else {
            return StatusCode::NOT_FOUND.into_response();
        };
        // The name of an asset has the hash of its content.
        let cache = if path.starts_with("/assets/") {
            "public, max-age=31536000, immutable"
        } else {
            "no-cache"
        };
        let headers = [
            (header::CONTENT_TYPE, media_type(path)),
            (header::CACHE_CONTROL, cache),
            (header::VARY, "accept-encoding"),
        ];
        if accepts_gzip(request) {
            let encoding = [(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"))];
            return (headers, encoding, gzipped.clone()).into_response();
        }
        let mut plain = Vec::new();
        let read = GzDecoder::new(&gzipped[..]).read_to_end(&mut plain);
        read.expect("this program has compressed it");
        (headers, plain).into_response()
    }
}

fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}
