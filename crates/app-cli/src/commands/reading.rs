//! `kukuri read`, `kukuri search`

use std::collections::HashSet;

use chrono::Local;
use kukuri_application::views::{CommunityView, FirstLine, NodeEvent, PostView, TopicEvent};
use kukuri_domain::{EventId, EventRef, TopicName, TopicRef, UnixMs, words};
use kukuri_node::{
    Client, Code, Failure,
    client::{Before, FindQuery, Posts, ReadQuery, Scope},
};
use kukuri_terminal::{
    console::Console,
    first_lines::FirstLines,
    language::say,
    mailbox,
    references::{author_of, learn, with_quote},
    render::{self, Render, Rest},
};
use kukuri_wiring::Need;
use serde_json::json;

use super::with_client;
use crate::args::ProfileArgs;

/// What `kukuri read` was asked for.
#[derive(Debug)]
pub struct ReadOptions<'a> {
    /// In which topic.
    pub topic: &'a str,
    /// How many.
    pub limit: u32,
    /// Before which post or time.
    pub before: Option<&'a str>,
    /// Of whom.
    pub author: Option<&'a str>,
    /// Whether to go on.
    pub follow: bool,
    /// Whose posts, if the topic has a founder.
    pub scope: Scope,
}

/// `kukuri read`
pub async fn read(args: &ProfileArgs, options: ReadOptions<'_>) -> Result<(), Failure> {
    let mut query = ReadQuery {
        topic: options.topic.parse()?,
        limit: options.limit,
        before: None,
        author: None,
        roots: false,
    };
    let before = options.before.map(before).transpose()?;
    let need = if options.follow {
        Need::LastingNode
    } else {
        Need::Read
    };
    with_client(args, need, async |access, console| {
        if let Some(node) = access.own_node() {
            node.join_noted_topics().await?;
        }
        let client = &access.client().in_scope(options.scope);
        if !console.is_json
            && !options.follow
            && let Some(request) = client.request_named(&query.topic).await?
        {
            let render = console.render(client.author());
            return console.text(&render.requests(&[request], true).concat());
        }
        if let Some(who) = options.author {
            query.author = Some(author_of(client, who).await?.pubkey);
        }
        query.before = match before {
            None => None,
            Some(before) => Some(before.found(client, &query.topic).await?),
        };
        if options.follow {
            tokio::select! {
                done = follow(client, console, &query) => done,
                () = console.reader_gone() => Err(Failure::output_gone()),
            }
        } else {
            print_page(client, console, &query).await
        }
    })
    .await
}

/// Prints a page of posts, and notes that it was read.
pub async fn print_page(
    client: &Client,
    console: Console,
    query: &ReadQuery,
) -> Result<(), Failure> {
    let page = client.read(query).await?;
    let shown = Shown::of(&page);
    if console.is_json {
        console.json(&page)?;
    } else {
        let mut render = console.render(client.author());
        cut_long(console, &page.topic.name, &mut render);
        show_begin(console, query, &page);
        show_page(client, console, query, page, &mut render).await?;
    }
    shown.mark_read(client, &query.topic).await
}

/// The posts of a page, for marking them as read once they are printed.
struct Shown {
    newest: Option<EventId>,
    ids: Vec<EventId>,
}

impl Shown {
    fn of(page: &Posts) -> Self {
        let all = page.posts.iter().chain(&page.earlier);
        let ids = all.map(|post| post.event.id());
        Self {
            newest: page.posts.first().map(|post| post.event.id()),
            ids: ids.collect(),
        }
    }

    /// Without a node nothing is written for reading alone.
    async fn mark_read(self, client: &Client, topic: &TopicRef) -> Result<(), Failure> {
        match self.newest {
            Some(newest) if client.has_node() => {
                client.mark_seen(topic, newest, Some(self.ids)).await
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

/// Prints a page, with the lines of a talk that has not opened among the newest posts. Returns these lines.
async fn show_page(
    client: &Client,
    console: Console,
    query: &ReadQuery,
    page: Posts,
    render: &mut Render<Local>,
) -> Result<FirstLines, Failure> {
    let mut lines = FirstLines::default();
    if query.before.is_none() && query.author.is_none() {
        lines.update(&page.topic);
    }
    let has_lines = page.topic.talk.iter().any(|talk| !talk.lines.is_empty());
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
    if posts.is_empty() && !has_lines {
        console.remark(&say!(
            "no messages in #{topic}",
            "#{topic} にメッセージはありません",
            topic = topic.name
        ));
    }
    if !page.earlier.is_empty() {
        console.remark(&render::earlier_posts(page.earlier.len()));
        let no_lines = &mut FirstLines::default();
        show_posts(client, console, &page.earlier, no_lines, render)?;
        console.remark(&render::newest_posts());
    }
    show_posts(client, console, &posts, &mut lines, render)?;
    lines.mark_seen(client, query.topic.clone()).await?;
    if let Some(hold) = lines.take_hold(&page.topic) {
        console.remark(&render::hold(hold));
    }
    for notice in render::mailbox::notices(&page.topic) {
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
    Ok(lines)
}

/// Prints posts in the given order, with their days, and `lines` among them.
fn show_posts(
    client: &Client,
    console: Console,
    posts: &[PostView],
    lines: &mut FirstLines,
    render: &Render<Local>,
) -> Result<(), Failure> {
    let columns = console.columns();
    let mut last_at = None;
    for post in posts {
        let at = post.event.order().at();
        let earlier = lines.take_before(Some(at));
        show_lines(client, console, render, &earlier, &mut last_at)?;
        if let Some(day) = render.day(at, last_at, client.now(), columns) {
            console.text(&day)?;
        }
        last_at = Some(at);
        console.text(&render.post(post, post.delivery, columns))?;
    }
    let later = lines.take_before(None);
    show_lines(client, console, render, &later, &mut last_at)
}

/// Prints lines of a talk that has not opened. `last_at` is the time of what stands above them.
fn show_lines(
    client: &Client,
    console: Console,
    render: &Render<Local>,
    lines: &[FirstLine],
    last_at: &mut Option<UnixMs>,
) -> Result<(), Failure> {
    for line in lines {
        if let Some(day) = render.day(line.at, *last_at, client.now(), console.columns()) {
            console.text(&day)?;
        }
        *last_at = Some(line.at);
        console.text(&render.first_line(line, console.columns()))?;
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

/// The page, then what happens. In JSON every line is an object with a `type`.
async fn follow(client: &Client, console: Console, query: &ReadQuery) -> Result<(), Failure> {
    let topic = client.topic(&query.topic).await?.named();
    let mut events = client.subscribe(&query.topic).await?;
    let mut render = console.render(client.author());
    cut_long(console, &topic.name, &mut render);
    let page = client.read(query).await?;
    let shown = Shown::of(&page);
    // A post that came since the subscription is on the page, and comes as an event too.
    let on_page = page.posts.iter().chain(&page.earlier);
    let mut on_page: HashSet<EventId> = on_page.map(|post| post.event.id()).collect();
    let is_talk = page.topic.talk.is_some();
    let mut lines = FirstLines::default();
    if console.is_json {
        for post in page.earlier.iter().chain(page.posts.iter().rev()) {
            let mut line = json!(post);
            line["type"] = json!("post");
            line["topic"] = json!(topic.name);
            line["topic_id"] = json!(topic.id);
            console.json(&line)?;
        }
    } else {
        show_begin(console, query, &page);
        lines = show_page(client, console, query, page, &mut render).await?;
        shown.mark_read(client, &query.topic).await?;
    }
    let is_wanted = |post: &PostView| query.author.is_none_or(|by| by == post.author.pubkey);
    while let Some(event) = events.next().await {
        match event {
            TopicEvent::Post { ref post, .. }
                if !is_wanted(post) || on_page.contains(&post.event.id()) => {}
            TopicEvent::File { .. } => {}
            event if console.is_json => console.json(&NodeEvent::of(topic.clone(), event))?,
            TopicEvent::Post { post, .. } if lines.has_printed(&post) => {}
            TopicEvent::PostChanged { .. } if is_talk && query.author.is_none() => {
                lines.update(&client.topic(&query.topic).await?);
                let new = lines.take_before(None);
                show_lines(client, console, &render, &new, &mut Some(client.now()))?;
                lines.mark_seen(client, query.topic.clone()).await?;
            }
            TopicEvent::Post { post, .. } => {
                if post.role.is_some() {
                    on_page.insert(post.event.id());
                }
                let post = with_quote(client, &topic, post).await;
                learn(client, &topic, [&post], &mut render).await?;
                console.text(&render.post(&post, post.delivery, console.columns()))?;
            }
            // The posts of somebody who was welcomed come without an event each.
            TopicEvent::Community => {
                let mut posts = client.read(query).await?.posts;
                posts.retain(|post| on_page.insert(post.event.id()));
                learn(client, &topic, &posts, &mut render).await?;
                for post in posts.iter().rev() {
                    console.text(&render.post(post, post.delivery, console.columns()))?;
                }
            }
            TopicEvent::Profile { author } => render.seen.name(&author),
            TopicEvent::Resync => {
                console.remark(&say!(
                    "some messages were skipped because the output was too slow",
                    "出力が追いつかず、一部のメッセージを飛ばしました"
                ));
            }
            TopicEvent::TopicLeft => console.remark(&say!(
                "you left #{topic}",
                "#{topic} から退出しました",
                topic = topic
            )),
            _ => {}
        }
    }
    Err(Failure::new(
        Code::Unexpected,
        words!(
            "kukuri has stopped following #{topic}",
            "#{topic} の新着の表示が止まりました"
        ),
    )
    .detail(say!(
        "you left the topic, or the node stopped",
        "トピックから退出したか、ノードが止まりました"
    )))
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
