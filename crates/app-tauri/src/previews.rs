//! The scheme by which the page loads pictures: `picture://localhost/<topic id>/<file id>/<640 or 2048>`.
//!
//! Must never answer with a file itself, only with a preview that the node has encoded. The web view
//! decodes in C, and on Linux without a sandbox.

use kukuri_bridge::previews;
use kukuri_domain::file::MediaType;
use kukuri_node::Code;
use tauri::{
    AppHandle, Manager as _, UriSchemeResponder,
    http::{Method, Request, Response, StatusCode, header},
};

use crate::app::App;

/// The name of the scheme.
pub const SCHEME: &str = "picture";

/// Answers a request of the web view in the background.
pub fn serve(handle: AppHandle, request: Request<Vec<u8>>, responder: UriSchemeResponder) {
    tauri::async_runtime::spawn(async move {
        responder.respond(answer(&handle.state::<App>(), &request).await);
    });
}

async fn answer(app: &App, request: &Request<Vec<u8>>) -> Response<Vec<u8>> {
    let (status, bytes) = match load(app, request).await {
        Ok(bytes) => (StatusCode::OK, bytes),
        Err(status) => (status, Vec::new()),
    };
    Response::builder()
        .status(status)
        .header(header::CONTENT_TYPE, MediaType::sniff(&bytes).mime)
        .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
        .header(header::CONTENT_SECURITY_POLICY, "default-src 'none'; sandbox")
        // A picture that was deleted or forgotten must not stay in the web view's cache.
        .header(header::CACHE_CONTROL, "no-store")
        .body(bytes)
        .expect("the headers are valid")
}

async fn load(app: &App, request: &Request<Vec<u8>>) -> Result<Vec<u8>, StatusCode> {
    if request.method() != Method::GET {
        return Err(StatusCode::METHOD_NOT_ALLOWED);
    }
    if request.uri().host() != Some("localhost") {
        return Err(StatusCode::NOT_FOUND);
    }
    let client = app.client().await.map_err(|_| StatusCode::NOT_FOUND)?;
    previews::load(&client, request.uri().path())
        .await
        .map_err(|failure| {
            tracing::debug!(why = failure.in_one_line(), "failed to load a picture");
            match failure.code {
                Code::NoPicture => StatusCode::UNSUPPORTED_MEDIA_TYPE,
                _ => StatusCode::NOT_FOUND,
            }
        })
}

#[cfg(test)]
mod tests {
    use kukuri_bridge::draft_files::FileChoice;
    use kukuri_domain::TopicId;

    use super::*;
    use crate::draft_files::tests::{PICTURE, in_lobby, lobby};

    async fn ask(app: &App, method: Method, url: &str) -> Response<Vec<u8>> {
        let request = Request::builder().method(method).uri(url).body(Vec::new());
        answer(app, &request.expect("a request")).await
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_page_gets_previews_and_no_byte_of_a_file() {
        const MARK: &[u8] = b"<script>behind the end</script>";
        let folder = tempfile::tempdir().expect("a temporary folder");
        let (app, client) = in_lobby(&folder).await;
        let mut choices = Vec::new();
        for bytes in [[PICTURE, MARK].concat(), [b"<svg>", MARK].concat()] {
            let attached = app.draft_files.attach_bytes(&client, bytes, 1).await;
            choices.push(FileChoice {
                n: attached.expect("attached").added[0].n,
                alt: None,
                original: true,
                with_location: false,
                playback: None,
            });
        }
        let files = &app.draft_files;
        let post = files.post(&client, lobby(), "", None, choices, None);
        let post = post.await.expect("posted");
        let picture = post.files[0].id;
        let svg = post.files[1].id;
        assert_eq!(picture.size(), (PICTURE.len() + MARK.len()) as u64);
        let topic = client.topic(lobby()).await.expect("joined").id;
        let base = format!("picture://localhost/{topic}");

        for side in ["640", "2048?again=1"] {
            let got = ask(&app, Method::GET, &format!("{base}/{picture}/{side}")).await;
            assert_eq!(got.status(), 200);
            let mime = &got.headers()[header::CONTENT_TYPE];
            assert!(mime == "image/png" || mime == "image/jpeg", "{mime:?}");
            assert_eq!(got.headers()[header::X_CONTENT_TYPE_OPTIONS], "nosniff");
            assert!(!got.body().windows(MARK.len()).any(|part| part == MARK));
        }

        let posted = ask(&app, Method::POST, &format!("{base}/{picture}/640")).await;
        assert_eq!(posted.status(), 405);
        let other = TopicId([7; 32]);
        for (url, status) in [
            (format!("{base}/{svg}/640"), 415),
            (format!("{base}/{picture}/641"), 404),
            (format!("{base}/{picture}"), 404),
            (format!("{base}/../kukuri.db"), 404),
            (format!("picture://localhost/{other}/{picture}/640"), 404),
            (
                format!("picture://tauri.localhost/{topic}/{picture}/640"),
                404,
            ),
        ] {
            let got = ask(&app, Method::GET, &url).await;
            let got = (got.status().as_u16(), got.body().len());
            assert_eq!(got, (status, 0), "{url}");
        }
        app.close().await;
    }
}
