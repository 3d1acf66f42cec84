//! `kukuri thread`, `kukuri edit`, `kukuri react`, `kukuri delete`
//!
//! Owns the steps that these commands share: find the post, send an event about it, and wait until
//! a member holds that event.

use std::time::Duration;

use kukuri_application::views::{PostView, SentView};
use kukuri_domain::{EventId, TopicRef, words};
use kukuri_node::{Client, Code, Failure, client::PAGE_POSTS_MAX};
use kukuri_terminal::{
    console::Console,
    delivery::Delivery,
    language::say,
    references::{APPROVAL, learn, post_ref},
    render, text,
};
use kukuri_wiring::Need;
use serde_json::json;

use super::{
    sending::{Sending, Sent, with_deposit},
    with_client,
};
use crate::args::ProfileArgs;

/// Posts that are gone through on the way to the first one of a thread. An answer to an answer
/// mostly names the first post itself.
const ROOTS_MAX: usize = 32;

/// `kukuri thread`
pub async fn thread(args: &ProfileArgs, topic: &str, id: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let id = post_ref(id)?;
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let named = id.found(client, &topic, None).await?;
        let posts = whole_thread(client, &topic, named).await?;
        if console.is_json {
            let topic = client.readable_topic(&topic).await?;
            return console.json(&json!({ "topic": topic, "posts": posts }));
        }
        show_thread(client, console, &topic, &posts).await
    })
    .await
}

/// The posts of the thread in which a post was named. Programs differ in what they call the root of
/// an answer to an answer, so that the way up may lead through several.
async fn whole_thread(
    client: &Client,
    topic: &TopicRef,
    named: PostView,
) -> Result<Vec<PostView>, Failure> {
    let mut root = named.reply.map_or(named.event.id(), |reply| reply.root);
    let mut posts = client.thread(topic, root).await?;
    for _ in 0..ROOTS_MAX {
        let first = posts.first().filter(|first| first.event.id() == root);
        let Some(upper) = first.and_then(|first| first.reply) else {
            break;
        };
        root = upper.root;
        posts = client.thread(topic, root).await?;
    }
    if posts.iter().all(|post| post.event.id() != named.event.id()) {
        posts.push(named);
        posts.sort_by_key(|post| (post.event.id() != root, post.event.order()));
    }
    Ok(posts)
}

async fn show_thread(
    client: &Client,
    console: Console,
    topic: &TopicRef,
    posts: &[PostView],
) -> Result<(), Failure> {
    let mut render = console.render(client.author());
    learn(client, topic, posts, &mut render).await?;
    let columns = console.columns();
    let Some(first) = posts.first() else {
        return Ok(());
    };
    if first.reply.is_some() {
        console.remark(&say!(
            "the first message of this thread is not here",
            "このスレッドの最初のメッセージはここにありません"
        ));
    }
    if posts.len() > PAGE_POSTS_MAX as usize {
        let n = render::grouped(PAGE_POSTS_MAX.into());
        console.remark(&say!(
            "only the newest {n} replies are shown",
            "新しい返信 {n} 件だけを表示します",
            n = n
        ));
    }
    let mut last_at = None;
    for post in posts {
        let at = post.event.order().at();
        if let Some(day) = render.day(at, last_at, client.now(), columns) {
            console.text(&day)?;
        }
        last_at = Some(at);
        console.text(&match post.reply {
            None => render.post(post, post.delivery, columns),
            Some(_) => render.answer(post, first.event.id(), post.delivery, columns),
        })?;
        if let Some(first) = render.first_text(post, columns) {
            console.text(&first)?;
        }
    }
    Ok(())
}

/// A post about which something is to be sent.
struct Target<'a> {
    client: &'a Client,
    topic: TopicRef,
    post: PostView,
    sending: Sending<'a>,
}

impl Target<'_> {
    fn id(&self) -> EventId {
        self.post.event.id()
    }

    /// Follows what was sent until somebody holds it.
    async fn follow(
        &mut self,
        console: Console,
        sent: Option<SentView>,
    ) -> Result<(Option<SentView>, Option<Delivery>), Failure> {
        let Some(SentView { id, mut state }) = sent else {
            return Ok((None, None));
        };
        let (_, delivery) = self
            .sending
            .deliver(console, Sent::Post(id), &mut state)
            .await?;
        Ok((Some(SentView { id, state }), Some(delivery)))
    }
}

/// Which post a command is about, as the command line has it.
#[derive(Debug, Clone, Copy)]
pub struct AboutPost<'a> {
    topic: &'a str,
    id: &'a str,
    wait: Duration,
}

impl<'a> AboutPost<'a> {
    /// The post with this id. `wait_secs` is how long to wait for a member to receive what is sent.
    pub fn new(topic: &'a str, id: &'a str, wait_secs: u64) -> Self {
        Self {
            topic,
            id,
            wait: Duration::from_secs(wait_secs),
        }
    }
}

/// Runs a command that says something about a post; 'last' is the newest, or the own newest.
async fn with_target<F>(
    args: &ProfileArgs,
    about: AboutPost<'_>,
    is_own: bool,
    work: F,
) -> Result<(), Failure>
where
    F: AsyncFnOnce(Target<'_>, Console) -> Result<(), Failure>,
{
    let topic: TopicRef = about.topic.parse()?;
    let id = post_ref(about.id)?;
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        let sending = Sending::begin(access, &topic, about.wait).await?;
        let author = is_own.then(|| client.author());
        let target = Target {
            client,
            post: id.found(client, &topic, author).await?,
            topic,
            sending,
        };
        work(target, console).await
    })
    .await
}

/// `kukuri react`
pub async fn react(
    args: &ProfileArgs,
    about: AboutPost<'_>,
    sign: Option<&str>,
) -> Result<(), Failure> {
    let sign = sign.unwrap_or(APPROVAL).trim();
    with_target(args, about, false, async |mut target, console| {
        let id = target.id();
        let is_given = target.post.own_reactions().contains_key(sign);
        let sent = if is_given {
            None
        } else {
            Some(target.client.react(&target.topic, id, sign).await?)
        };
        let (sent, delivery) = target.follow(console, sent).await?;
        let answer = json!({ "reacted": true, "changed": sent.is_some(), "sent": sent });
        console.answer(&with_deposit(answer, delivery), |_| {
            render::reacted(id, sign, delivery)
        })
    })
    .await
}

/// `kukuri react --undo`
pub async fn undo(
    args: &ProfileArgs,
    about: AboutPost<'_>,
    sign: Option<&str>,
) -> Result<(), Failure> {
    with_target(args, about, false, async |mut target, console| {
        let mut own = target.post.own_reactions();
        if let Some(sign) = sign {
            own.retain(|content, _| *content == sign.trim());
        }
        if own.len() > 1 {
            let signs: Vec<String> = own.keys().map(|content| text::one_line(content)).collect();
            let en = signs.join(" and ");
            let ja = signs.join("、");
            let message = words!(
                "you have reacted with {en}",
                "リアクションが複数あります: {ja}"
            );
            return Err(Failure::new(Code::Usage, message).hint(
                "name the reaction to remove: kukuri react TOPIC ID SIGN --undo",
                "取り消すリアクションを指定してください: kukuri react トピック ID 記号 --undo",
            ));
        }
        let sent = match own.into_values().next() {
            Some(own) => Some(target.client.delete(&target.topic, own).await?),
            None => None,
        };
        let id = target.id();
        let (sent, delivery) = target.follow(console, sent).await?;
        let answer = json!({ "reacted": false, "changed": sent.is_some(), "sent": sent });
        console.answer(&with_deposit(answer, delivery), |_| {
            render::reaction_undone(id, delivery)
        })
    })
    .await
}

/// `kukuri edit`
pub async fn edit(args: &ProfileArgs, about: AboutPost<'_>, text: &str) -> Result<(), Failure> {
    with_target(args, about, true, async |mut target, console| {
        let id = target.id();
        let is_same = target.post.deleted_at.is_none() && target.post.text() == text;
        let sent = if is_same {
            None
        } else {
            Some(target.client.edit(&target.topic, id, text).await?)
        };
        let (sent, delivery) = target.follow(console, sent).await?;
        let answer = json!({ "edited": true, "changed": sent.is_some(), "sent": sent });
        console.answer(&with_deposit(answer, delivery), |_| {
            render::edited(id, delivery)
        })
    })
    .await
}

/// `kukuri delete`
pub async fn delete(args: &ProfileArgs, about: AboutPost<'_>) -> Result<(), Failure> {
    with_target(args, about, true, async |mut target, console| {
        let id = target.id();
        let sent = match target.post.deleted_at {
            Some(_) => None,
            None => Some(target.client.delete(&target.topic, id).await?),
        };
        if sent.is_some() {
            console.remark(&render::deleted_post(&target.post));
        }
        let (sent, delivery) = target.follow(console, sent).await?;
        if !target.post.files.is_empty() {
            target.sending.wait_for_deletion_of_files(console).await;
        }
        let answer = json!({ "deleted": true, "id": id, "changed": sent.is_some(), "sent": sent });
        console.answer(&with_deposit(answer, delivery), |_| {
            render::deleted(id, delivery)
        })
    })
    .await
}
