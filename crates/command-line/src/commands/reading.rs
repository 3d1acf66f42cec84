//! `kukuri read`, `kukuri search`

mod follow;
mod follow_all;

use chrono::Local;
use kukuri_application::views::{CommunityView, FirstLine, PostView};
use kukuri_domain::{EventId, EventRef, TopicName, TopicRef, UnixMs, words};
use kukuri_node::{
    Client, Code, Failure,
    client::{Before, FindQuery, Posts, ReadQuery, Scope, mailbox},
};
use kukuri_terminal::{
    console::Console,
    first_messages::FirstMessages,
    language::say,
    references::{author_of, learn},
    render::{self, Render, Rest},
};
use kukuri_wiring::Need;
use serde_json::{Value, json};

pub use self::follow_all::follow_all;
use super::with_client;
use crate::args::{FollowArgs, ProfileArgs};

/// Posts that are printed unless the user says otherwise.
const LIMIT_DEFAULT: u32 = 50;

/// What `kukuri read` was asked for.
#[derive(Debug)]
pub struct ReadOptions<'a> {
    /// In which topic.
    pub topic: &'a str,
    /// How many.
    pub limit: Option<u32>,
    /// Before which post or time.
    pub before: Option<&'a str>,
    /// Of whom.
    pub author: Option<&'a str>,
    /// Whether to go on.
    pub follow: bool,
    /// From where to go on, and who gets the posts.
    pub following: &'a FollowArgs,
    /// Whether the posts stay unread.
    pub keep_unread: bool,
    /// Whose posts, if the topic has a founder.
    pub scope: Scope,
}

impl ReadOptions<'_> {
    /// The query as far as it needs no client.
    fn parse(&self) -> Result<(ReadQuery, Option<Position>), Failure> {
        if self.following.is_given() && !self.follow {
            let message = words!(
                "--cursor and --exec need --follow",
                "--cursor と --exec には --follow が必要です"
            );
            return Err(Failure::new(Code::Usage, message));
        }
        let limit = match self.limit {
            Some(1..) if self.following.cursor.is_some() => {
                let message = words!(
                    "--cursor begins with the next new message, so it takes no --limit",
                    "--cursor は次に届くメッセージから始まるので、--limit は指定できません"
                );
                return Err(Failure::new(Code::Usage, message));
            }
            Some(limit) => limit,
            None if self.following.is_given() => 0,
            None => LIMIT_DEFAULT,
        };
        let query = ReadQuery::newest(self.topic.parse::<TopicRef>()?, limit);
        Ok((query, self.before.map(before).transpose()?))
    }

    /// Adds the author and the position to the query.
    async fn resolve(
        &self,
        client: &Client,
        query: &mut ReadQuery,
        before: Option<Position>,
    ) -> Result<(), Failure> {
        if let Some(who) = self.author {
            query.author = Some(author_of(client, who).await?.pubkey);
        }
        if let Some(before) = before {
            query.before = Some(before.found(client, &query.topic).await?);
        }
        Ok(())
    }
}

/// `kukuri read`
pub async fn read(args: &ProfileArgs, options: ReadOptions<'_>) -> Result<(), Failure> {
    if options.follow {
        return Box::pin(follow::run(args, &options)).await;
    }
    let (mut query, before) = options.parse()?;
    with_client(args, Need::Read, async |access, console| {
        let client = &access.client().in_scope(options.scope);
        if !console.is_json
            && let Some(request) = client.request_named(&query.topic).await?
        {
            let render = console.render(client.author());
            return console.text(&render.requests(&[request], true).concat());
        }
        options.resolve(client, &mut query, before).await?;
        let mut shown = print_unmarked(client, console, &query).await?;
        if options.keep_unread {
            return Ok(());
        }
        shown.mark_read(client, &query.topic).await
    })
    .await
}

/// Prints a page of posts, and records that it was read.
pub async fn print_page(
    client: &Client,
    console: Console,
    query: &ReadQuery,
) -> Result<(), Failure> {
    let mut shown = print_unmarked(client, console, query).await?;
    shown.mark_read(client, &query.topic).await
}

async fn print_unmarked(
    client: &Client,
    console: Console,
    query: &ReadQuery,
) -> Result<Shown, Failure> {
    let page = client.read(query).await?;
    let mut shown = Shown::of(&page);
    if console.is_json {
        let mut document = json!({ "topic": page.topic });
        document["posts"] = page.posts.iter().map(with_text).collect();
        if !page.earlier.is_empty() {
            document["earlier"] = page.earlier.iter().map(with_text).collect();
        }
        console.json(&document)?;
    } else if query.limit > 0 {
        let mut render = console.render(client.author());
        cut_long(console, &page.topic.name, &mut render);
        show_begin(console, query, &page);
        shown.first_messages = show_page(client, console, query, page, &mut render).await?;
    }
    Ok(shown)
}

/// A post in JSON, with the text that a person sees now. A deleted one has none.
fn with_text(post: &PostView) -> Value {
    let mut form = json!(post);
    if post.deleted_at.is_none() {
        form["text"] = json!(post.text());
    }
    form
}

/// The posts of a page, for marking them as read once they are printed.
#[derive(Default)]
struct Shown {
    newest: Option<EventId>,
    ids: Vec<EventId>,
    first_messages: FirstMessages,
    is_marked_unread: bool,
}

impl Shown {
    fn of(page: &Posts) -> Self {
        let all = page.posts.iter().chain(&page.earlier);
        let ids = all.map(|post| post.event.id());
        Self {
            newest: page.posts.first().map(|post| post.event.id()),
            ids: ids.collect(),
            first_messages: FirstMessages::default(),
            is_marked_unread: page.topic.is_marked_unread,
        }
    }

    /// Without a node nothing is written for reading alone.
    async fn mark_read(&mut self, client: &Client, topic: &TopicRef) -> Result<(), Failure> {
        self.first_messages.mark_seen(client, topic.clone()).await?;
        if std::mem::take(&mut self.is_marked_unread) && client.has_node() {
            client.mark_topic_unread(topic, false).await?;
        }
        match self.newest.take() {
            Some(newest) if client.has_node() => {
                let ids = self.ids.clone();
                client.mark_seen(topic, newest, Some(ids)).await
            }
            _ => Ok(()),
        }
    }
}

/// On a terminal long posts show their begin and how to see the rest.
fn cut_long(console: Console, topic: &TopicName, render: &mut Render<Local>) {
    if console.is_terminal {
        render.layout.rest = Some(Rest::Thread(topic.clone()));
    }
}

/// Why there is nothing older, if it is not the beginning.
fn show_begin(console: Console, query: &ReadQuery, page: &Posts) {
    if let Some(remark) = render::begin_of(page, query.limit) {
        console.remark(&remark);
    }
}

/// Prints a page, with the first messages of an unopened talk among the newest posts. Returns those messages.
async fn show_page(
    client: &Client,
    console: Console,
    query: &ReadQuery,
    page: Posts,
    render: &mut Render<Local>,
) -> Result<FirstMessages, Failure> {
    let mut messages = FirstMessages::among_newest(query.limit, &page.topic);
    if query.before.is_none() && query.author.is_none() {
        messages.update(&page.topic);
    }
    let mut posts = page.posts;
    let topic = page.topic.named();
    render.seen.shows_hidden = client.scope() == Scope::Plain;
    let community = match page.topic.founder {
        Some(_) if !render.seen.shows_hidden => client.community(&topic).await?,
        _ => None,
    };
    if let Some(community) = &community {
        console.remark(&render::community::intro(&topic.name, community));
    }
    posts.reverse();
    learn(client, &topic, page.earlier.iter().chain(&posts), render).await?;
    if posts.is_empty() && !messages.is_any_due() {
        console.remark(&say!(
            "no messages in #{topic}",
            "#{topic} にメッセージはありません",
            topic = topic.name
        ));
    }
    if !page.earlier.is_empty() {
        console.remark(&render::earlier_posts(page.earlier.len()));
        let no_messages = &mut FirstMessages::default();
        show_posts(client, console, &page.earlier, no_messages, render)?;
        console.remark(&render::newest_posts());
    }
    if let Some((above, warning)) = render.gap_in(&page.topic, &posts, query.limit) {
        show_posts(client, console, &posts[..above], &mut messages, render)?;
        console.remark(&warning);
        posts.drain(..above);
    }
    show_posts(client, console, &posts, &mut messages, render)?;
    if let Some(hold) = messages.take_hold(&page.topic) {
        console.remark(&render::hold(hold));
    }
    if let Some(talk) = page.topic.talk.as_ref().filter(|talk| talk.has_lost_device) {
        console.remark(&render::talk_lost(&talk.with));
    }
    let notices = render::mailbox::notices(&page.topic).into_iter();
    for notice in notices.chain(render::timer::status(&page.topic)) {
        console.remark(&notice);
    }
    if console.is_terminal && !client.has_node() && mailbox::in_use(&page.topic).is_some() {
        console.remark(&render::mailbox::not_read(&page.topic));
    }
    if let Some(community) = &community {
        show_waiting(console, &topic.name, community);
    } else if page.topic.visibility == kukuri_domain::topic::Visibility::Public {
        for offer in kukuri_terminal::founding::offers(client, &topic).await {
            console.remark(&offer);
        }
    }
    Ok(messages)
}

/// Prints posts in the given order, with their days, and `messages` among them.
fn show_posts(
    client: &Client,
    console: Console,
    posts: &[PostView],
    messages: &mut FirstMessages,
    render: &Render<Local>,
) -> Result<(), Failure> {
    let columns = console.columns();
    let mut last_at = None;
    for post in posts {
        let at = post.event.order().at();
        let earlier = messages.take_before(Some(at));
        show_first_messages(client, console, render, &earlier, &mut last_at)?;
        if let Some(day) = render.day(at, last_at, client.now(), columns) {
            console.text(&day)?;
        }
        last_at = Some(at);
        console.text(&render.post(post, post.delivery, columns))?;
    }
    let later = messages.take_before(None);
    show_first_messages(client, console, render, &later, &mut last_at)
}

/// Prints first messages of a talk that has not opened. `last_at` is the time of what stands above them.
fn show_first_messages(
    client: &Client,
    console: Console,
    render: &Render<Local>,
    messages: &[FirstLine],
    last_at: &mut Option<UnixMs>,
) -> Result<(), Failure> {
    for message in messages {
        if let Some(day) = render.day(message.at, *last_at, client.now(), console.columns()) {
            console.text(&day)?;
        }
        *last_at = Some(message.at);
        console.text(&render.first_message(message, console.columns()))?;
    }
    Ok(())
}

/// Who is outside the circle: newcomers, and perhaps the reader.
fn show_waiting(console: Console, topic: &TopicName, community: &CommunityView) {
    let others = render::community::waiting_in(topic, community.newcomers);
    let own = render::community::outside(community.role, community.hidden_by.as_ref());
    for line in others.into_iter().chain(own) {
        console.remark(&line);
    }
}

/// `kukuri search`
pub async fn search(
    args: &ProfileArgs,
    text: &str,
    topic: Option<&str>,
    limit: u32,
) -> Result<(), Failure> {
    let query = FindQuery {
        text: text.to_owned(),
        topic: topic.map(str::parse).transpose()?,
        limit,
        before: None,
    };
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let mut found = client.search(&query).await?;
        if console.is_json {
            return console.json(&json!({ "posts": found }));
        }
        found.reverse();
        if found.is_empty() {
            console.remark(&say!("nothing was found", "見つかりませんでした"));
        }
        let mut render = console.render(client.author());
        for found in &found {
            learn(client, &found.topic, [&found.post], &mut render).await?;
        }
        let mut heading = None;
        for found in &found {
            let day = render.day(found.post.event.order().at(), None, client.now(), 0);
            let here = (found.topic.clone(), day);
            if heading.as_ref() != Some(&here) {
                console.text(&render.found_heading(&found.topic, found.post.event.order().at()))?;
                heading = Some(here);
            }
            cut_long(console, &found.topic, &mut render);
            console.text(&render.found(found, console.columns()))?;
        }
        Ok(())
    })
    .await
}

/// A place in a topic, as it was named.
#[derive(Debug, Clone, Copy)]
enum Position {
    Time(UnixMs),
    Post(EventRef),
}

impl Position {
    async fn found(self, client: &Client, topic: &TopicRef) -> Result<Before, Failure> {
        let post = match self {
            Position::Time(at) => return Ok(Before::Time(at)),
            Position::Post(post) => post,
        };
        // A whole id may be that of an event of any kind.
        let id = match post.whole() {
            Some(id) => id,
            None => client.find_post(topic, post).await?.event.id(),
        };
        Ok(Before::Event(id))
    }
}

/// A post or a time.
fn before(text: &str) -> Result<Position, Failure> {
    if let Some(at) = kukuri_terminal::input::parse_time(text) {
        let ms = u64::try_from(at.timestamp_millis()).unwrap_or(0);
        return Ok(Position::Time(UnixMs(ms)));
    }
    let post = text.parse().map_err(|_| {
        let message = words!(
            "--before: '{text}' is neither the id of a message nor a time",
            "--before の '{text}' は、メッセージの ID でも時刻でもありません"
        );
        Failure::new(Code::Usage, message).hint(
            "give the digits that `kukuri read` shows before a message, or a time such as 2026-11-21T09:00:00Z",
            "`kukuri read` でメッセージの前に表示される桁か、2026-11-21T09:00:00Z のような時刻を指定してください",
        )
    })?;
    Ok(Position::Post(post))
}
