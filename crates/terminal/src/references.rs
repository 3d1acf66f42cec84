//! Resolves what the user types to a post, an author or a reaction.
//!
//! Must never guess if several match.

use chrono::Local;
use kukuri_application::views::{AuthorView, PostView};
use kukuri_domain::{AuthorId, EventRef, TopicRef, encoding::is_word, words};
use kukuri_node::{Client, Code, Failure, client::ReadQuery};

use crate::{
    language::say,
    render::{Render, Seen},
    text,
};

/// A post in one of the forms that people use.
#[derive(Debug, Clone, Copy)]
pub enum PostName {
    /// The newest one.
    Last,
    /// By its id.
    Id(EventRef),
}

/// The reaction that is sent if the user names none (NIP-25).
pub const APPROVAL: &str = "+";

/// The word that names the newest post.
const LAST: &str = "last";

/// Reads how a post is named.
pub fn post_ref(text: &str) -> Result<PostName, Failure> {
    if is_word(text, LAST) {
        return Ok(PostName::Last);
    }
    let id = text.parse().map_err(|error| {
        let message = words!(
            "'{text}' is not the id of a message: {error}",
            "'{text}' はメッセージの ID ではありません"
        );
        Failure::new(Code::Usage, message).hint(
            "give the digits that `kukuri read` shows before the message",
            "`kukuri read` でメッセージの前に表示される桁を指定してください",
        )
    })?;
    Ok(PostName::Id(id))
}

/// Parses the id of an invite, a request or a line of the membership log.
///
/// # Errors
/// [`Code::Usage`].
pub fn parse_id(text: &str) -> Result<EventRef, Failure> {
    text.parse().map_err(|error| {
        let message = words!(
            "'{text}' is no id: {error}",
            "'{text}' は ID ではありません"
        );
        Failure::new(Code::Usage, message).hint(
            "give at least the first 8 digits that are shown",
            "表示された ID の最初の 8 桁以上を指定してください",
        )
    })
}

impl PostName {
    /// Finds the post that is meant. If `author` is given, `last` means their newest post, and for the user the one
    /// that they wrote last.
    pub async fn found(
        self,
        client: &Client,
        topic: &TopicRef,
        author: Option<AuthorId>,
    ) -> Result<PostView, Failure> {
        let id = match self {
            PostName::Id(id) => id,
            PostName::Last => {
                if author == Some(client.author())
                    && let Some(post) = client.last_own_post(topic).await?
                {
                    return Ok(post);
                }
                let query = ReadQuery {
                    author,
                    ..ReadQuery::newest(topic, 1)
                };
                let newest = client.read(&query).await?.posts.into_iter().next();
                return newest.ok_or_else(|| {
                    let message = words!(
                        "there is no message in {topic} yet",
                        "{topic} にはまだメッセージがありません"
                    );
                    Failure::new(Code::NoEvent, message)
                });
            }
        };
        client.find_post(topic, id).await
    }
}

/// Reads a post that has just arrived again, to add what its event lacks: the post that it quotes,
/// whether a thief may have written it, and whether it has missed the timer.
pub async fn read_again(client: &Client, topic: impl Into<TopicRef>, post: PostView) -> PostView {
    // A quote that cannot be read is shown as missing.
    let read = client.posts(topic, vec![post.event.id()]).await;
    let Some(read) = read.ok().and_then(|mut read| read.pop()) else {
        return post;
    };
    PostView {
        quote: read.quote,
        is_doubtful: read.is_doubtful,
        has_missed_timer: read.has_missed_timer,
        ..post
    }
}

/// Records who wrote these posts and those that they answer, and which came after a removal.
pub async fn learn<'a>(
    client: &Client,
    topic: impl Into<TopicRef>,
    posts: impl IntoIterator<Item = &'a PostView> + Clone,
    render: &mut Render<Local>,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.into();
    let removals = &mut render.seen.removals;
    if !posts
        .clone()
        .into_iter()
        .all(|post| removals.cover(&topic, post))
    {
        let asked_at = client.now();
        // The posts are shown in any case: the topic may just have been left, or the node is older.
        if let Ok(answer) = client.removals(&topic).await {
            removals.record(topic.clone(), asked_at, answer);
        }
    }
    for post in posts.clone() {
        render.seen.add(post);
        render.seen.removals.check(&topic, post);
    }
    let parents = render.seen.unknown_parents(posts);
    if !parents.is_empty() {
        for parent in client.posts(topic, parents).await? {
            render.seen.add(&parent);
        }
    }
    mark_names(client, render).await;
    Ok(())
}

/// Asks the node which of the authors that were seen lately are strangers or share a name.
pub async fn mark_names(client: &Client, render: &mut Render<Local>) {
    let now = client.now();
    let mut authors = render.seen.take_unmarked(now);
    authors.retain(|author| author.pubkey != render.own);
    if authors.is_empty() {
        return;
    }
    // If the node fails, names are only compared within what is shown.
    let marks = client.name_marks(authors.clone()).await.unwrap_or_default();
    for (author, mark) in authors.iter().zip(marks) {
        render.seen.mark(author.pubkey, mark, now);
    }
}

/// Returns the author with the start of their key after their name, if the node knows somebody else of that name.
pub async fn tell_apart(client: &Client, author: &AuthorView) -> AuthorView {
    let mut seen = Seen::default();
    // If the marks cannot be read, show the name without one.
    let marks = client.name_marks(vec![author.clone()]).await;
    for mark in marks.unwrap_or_default() {
        seen.mark(author.pubkey, mark, client.now());
    }
    seen.tell_apart(author)
}

/// Finds the author with this unique name, key prefix or whole key.
pub async fn author_of(client: &Client, who: &str) -> Result<AuthorView, Failure> {
    let who = who.trim();
    // The reader's own posts are shown under this name.
    if who == say!("you", "自分") || is_word(who, "you") {
        return Ok(client.author().into());
    }
    client.find_author(who).await?.ok_or_else(|| {
        let who = text::one_line(who);
        let message = words!(
            "'{who}' is not an author's name or key",
            "'{who}' は人の名前でも鍵でもありません"
        );
        Failure::new(Code::Usage, message).hint(
            "give a name that only one author has, the first eight digits of a key, or npub1...",
            "一人だけの名前、鍵の先頭 8 桁、または npub1... を指定してください",
        )
    })
}
