//! The pictures that the page shows. Must never give it a file itself, only a preview that the node has encoded.

use kukuri_application::{ports::PreviewSize, views::TopicFile};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{Client, Code, Failure};
use tokio::sync::Semaphore;

/// Previews that the node works on at once. Each may hold a picture of 32 MiB.
static TURNS: Semaphore = Semaphore::const_new(4);

/// The JPEG or PNG at `/<topic id>/<file id>/<640 or 2048>`.
///
/// # Errors
/// [`Code::NotFound`] for any other path; those of [`Client::preview`].
pub async fn load(client: &Client, path: &str) -> Result<Vec<u8>, Failure> {
    let no_address = || {
        Failure::new(
            Code::NotFound,
            words!(
                "this is no address of a picture",
                "これは画像のアドレスではありません"
            ),
        )
    };
    let (wanted, size) = parse(path).ok_or_else(no_address)?;
    let _turn = TURNS.acquire().await;
    let topic = TopicRef::IdPrefix(wanted.topic_id.to_string());
    if let Err(refusal) = client.refuse_devices_topic(&topic).await {
        // The user's own photo may have come through the devices' topic.
        let photos = client.photos().await?;
        if !photos.people.iter().any(|person| person.photo == wanted) {
            return Err(refusal);
        }
    }
    let path = client.preview(wanted.topic_id, wanted.file, size).await?;
    tokio::fs::read(path).await.map_err(Failure::unexpected)
}

fn parse(path: &str) -> Option<(TopicFile, PreviewSize)> {
    let ["", topic, file, side] = Vec::from_iter(path.split('/'))[..] else {
        return None;
    };
    let wanted = TopicFile {
        topic_id: topic.parse().ok()?,
        file: file.parse().ok()?,
    };
    let mut sizes = PreviewSize::ALL.into_iter();
    Some((wanted, sizes.find(|size| size.side().to_string() == side)?))
}
