//! `kukuri bookmark`

use kukuri_domain::TopicRef;
use kukuri_node::{Failure, client::BookmarkQuery};
use kukuri_terminal::{
    language::say,
    references::{PostName, learn, post_ref},
    render::timer::still_disappears,
};
use kukuri_wiring::Need;
use serde_json::json;

use super::with_client;
use crate::args::{BookmarkArgs, ProfileArgs};

/// `kukuri bookmark`
pub async fn run(args: &ProfileArgs, options: &BookmarkArgs) -> Result<(), Failure> {
    match options.topic.as_deref().zip(options.id.as_deref()) {
        Some((topic, id)) if options.undo => remove(args, topic, id).await,
        Some((topic, id)) => add(args, topic, id).await,
        None => list(args, options.limit).await,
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

/// An id is not looked up in its topic, which may have been erased.
async fn remove(args: &ProfileArgs, topic: &str, id: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let id = post_ref(id)?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let id = match id {
            PostName::Id(id) => id,
            PostName::Last => id.found(client, &topic, None).await?.event.id().into(),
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
            console.advise(&say!(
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
