//! The pictures that the page shows. Must never give it a file itself, only a preview that the node has encoded.

use kukuri_application::{ports::PreviewSize, views::TopicFile};
use kukuri_domain::{EventId, TopicId, TopicRef, words};
use kukuri_node::{Client, Code, Failure};
use tokio::sync::Semaphore;

/// Previews that the node works on at once. Each may hold a picture of 32 MiB.
static TURNS: Semaphore = Semaphore::const_new(4);

/// The JPEG or PNG at `/<topic id>/<file id>/<640 or 2048>`. In place of a file's id, that of an event asks for
/// the small copy in it, which has one size.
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
    let (topic_id, id, size) = parse(path).ok_or_else(no_address)?;
    let _turn = TURNS.acquire().await;
    let topic = TopicRef::IdPrefix(topic_id.to_string());
    if let Ok(event) = id.parse::<EventId>() {
        client.refuse_devices_topic(&topic).await?;
        let copy = client.small_copy(topic_id, event).await?;
        return copy.decode().ok_or_else(no_address);
    }
    let file = id.parse().map_err(|_| no_address())?;
    let wanted = TopicFile { topic_id, file };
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

fn parse(path: &str) -> Option<(TopicId, &str, PreviewSize)> {
    let ["", topic, id, side] = Vec::from_iter(path.split('/'))[..] else {
        return None;
    };
    let mut sizes = PreviewSize::ALL.into_iter();
    let size = sizes.find(|size| size.side().to_string() == side)?;
    Some((topic.parse().ok()?, id, size))
}
