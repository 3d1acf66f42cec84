//! `kukuri bookmark`

use kukuri_domain::{EventId, TopicRef, words};
use kukuri_node::{Client, Code, Failure, client::BookmarkQuery};
use kukuri_terminal::{
    language::say,
    references::{PostName, learn, post_ref},
    render::timer::still_disappears,
};
use kukuri_wiring::Need;
use serde_json::json;

use super::with_client;
use crate::args::{BookmarkArgs, BookmarkCommand, ProfileArgs};

/// `kukuri bookmark`
pub async fn run(args: &ProfileArgs, options: &BookmarkArgs) -> Result<(), Failure> {
    let post = options.topic.as_deref().zip(options.id.as_deref());
    match (&options.command, post) {
        (None, Some((topic, id))) if options.undo => remove(args, Some(topic), id).await,
        (None, Some((topic, id))) => add(args, topic, id).await,
        (None, None) => list(args, options.list.limit).await,
        (Some(BookmarkCommand::Add { topic, id }), _) => add(args, topic, id).await,
        (Some(BookmarkCommand::List(options)), _) => list(args, options.limit).await,
        (Some(BookmarkCommand::Remove { id }), _) => remove(args, None, id).await,
    }
}

async fn add(args: &ProfileArgs, topic: &str, id: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let id = post_ref(id)?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let post = id.found(client, &topic, None).await?;
        let id = post.event.id();
        let changed = client.add_bookmark(&topic, id).await?;
        if let Some(warning) = still_disappears(&post) {
            console.remark(&warning);
        }
        let answer = json!({ "bookmarked": true, "changed": changed, "id": id });
        console.answer(&answer, |_| {
            if changed {
                say!(
                    "{id} is bookmarked",
                    "{id} をブックマークしました",
                    id = id.short()
                )
            } else {
                say!(
                    "{id} was bookmarked already",
                    "{id} はすでにブックマークにあります",
                    id = id.short()
                )
            }
        })
    })
    .await
}

/// An id needs no topic, which may have been erased. Without a topic, `last` is the latest bookmark.
async fn remove(args: &ProfileArgs, topic: Option<&str>, id: &str) -> Result<(), Failure> {
    let topic: Option<TopicRef> = topic.map(str::parse).transpose()?;
    let id = post_ref(id)?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let id = match (id, &topic) {
            (PostName::Id(id), _) => id,
            (last, Some(topic)) => last.found(client, topic, None).await?.event.id().into(),
            (PostName::Last, None) => newest(client).await?.into(),
        };
        let id = client.remove_bookmark(id).await?;
        let answer = json!({ "bookmarked": false, "changed": true, "id": id });
        console.answer(&answer, |_| {
            say!(
                "{id} is no longer bookmarked",
                "{id} をブックマークから外しました",
                id = id.short()
            )
        })
    })
    .await
}

/// The bookmark that was made last.
async fn newest(client: &Client) -> Result<EventId, Failure> {
    let query = BookmarkQuery {
        limit: 1,
        before: None,
    };
    let newest = client.bookmarks(query).await?.into_iter().next();
    let newest = newest.map(|bookmark| bookmark.id);
    newest.ok_or_else(|| {
        Failure::new(
            Code::NoEvent,
            words!("you have no bookmarks", "ブックマークはありません"),
        )
    })
}

async fn list(args: &ProfileArgs, limit: u32) -> Result<(), Failure> {
    let query = BookmarkQuery {
        limit,
        before: None,
    };
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let bookmarks = client.bookmarks(query).await?;
        if console.is_json {
            return console.json(&json!({ "bookmarks": bookmarks }));
        }
        if bookmarks.is_empty() {
            console.remark(&say!(
                "you have no bookmarks; add one: kukuri bookmark TOPIC ID",
                "ブックマークはまだありません。メッセージを残すには: kukuri bookmark TOPIC ID"
            ));
        }
        let mut render = console.render(client.author());
        for bookmark in &bookmarks {
            if let Some(post) = &bookmark.post {
                render.seen.add(post);
                // The answered post cannot be read after its topic was left. The bookmark shows without it.
                let _ = learn(client, &bookmark.topic, [post], &mut render).await;
            }
        }
        for bookmark in bookmarks.iter().rev() {
            console.text(&render.bookmark(bookmark, console.columns()))?;
        }
        Ok(())
    })
    .await
}
