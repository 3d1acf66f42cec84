//! `kukuri read --follow`
//!
//! Must never run the program for a post that a person would not see.

use std::convert::Infallible;

use chrono::Local;
use kukuri_application::views::{Arrival, NamedTopic, NodeEvent, PostView, TopicEvent, TopicView};
use kukuri_node::{
    Client, Failure,
    client::{Cursor, Followed, ReadQuery, Scope},
};
use kukuri_terminal::{
    language::say,
    references::{learn, read_again},
    render::Render,
};
use serde_json::{Value, json};

use super::{ReadOptions, Shown, cut_long, show_begin, show_first_messages, show_page};
use crate::{
    args::ProfileArgs,
    commands::following::{self, Halt, Outlet, Recreation},
};

pub(super) async fn run(args: &ProfileArgs, options: &ReadOptions<'_>) -> Result<(), Failure> {
    let (query, before) = options.parse()?;
    let mut state = State {
        query,
        has_begun: false,
        cursor: None,
        shown: Shown::default(),
    };
    following::run(args, options.following, async |client, outlet| {
        let client = &client.in_scope(options.scope);
        if !state.has_begun {
            options.resolve(client, &mut state.query, before).await?;
        }
        let view = client.topic(&state.query.topic).await?;
        let mut render = outlet.console.render(client.author());
        cut_long(outlet.console, &view.name, &mut render);
        render.seen.shows_hidden = options.scope == Scope::Plain;
        let recreation = &Recreation::of(client, &state.query.topic, &view, outlet);
        let mut follower = Follower {
            recreation,
            client,
            options,
            topic: view.named(),
            render,
            state: &mut state,
            outlet,
        };
        recreation.warn_during(follower.follow(&view)).await
    })
    .await
}

/// What outlasts a node.
struct State {
    query: ReadQuery,
    has_begun: bool,
    /// `None` until the first node has answered.
    cursor: Option<Cursor>,
    /// What was printed apart from the cursor, which may come to it later.
    shown: Shown,
}

/// A follower with its present node.
struct Follower<'a> {
    client: &'a Client,
    options: &'a ReadOptions<'a>,
    topic: NamedTopic,
    recreation: &'a Recreation<'a>,
    render: Render<Local>,
    state: &'a mut State,
    outlet: &'a mut Outlet<Cursor>,
}

impl Follower<'_> {
    /// The page, then what happens. In JSON every line is an object with a `type`.
    async fn follow(&mut self, view: &TopicView) -> Result<Infallible, Halt> {
        if let Some(cursor) = self.outlet.finish_earlier().await? {
            self.state.cursor = Some(cursor);
        }
        if self.state.cursor.is_none() {
            self.set_cursor().await?;
        }
        let mut feed = self
            .client
            .follow_posts(&self.state.query.topic, self.state.cursor)
            .await?;
        if self.outlet.runs_program() {
            feed.read_one_by_one();
        }
        if self.state.has_begun {
            // Edits and reactions may have come meanwhile.
            self.print_event(TopicEvent::Resync)?;
        } else {
            self.show_first_page(view).await?;
            self.state.has_begun = true;
        }
        while let Some(item) = feed.next_item().await? {
            let event = match item {
                Followed::Post(post, arrival, cursor) => {
                    self.take_post(*post, arrival, cursor).await?;
                    continue;
                }
                Followed::Skipped(cursor) => {
                    self.outlet.record(&cursor)?;
                    self.move_to(cursor)?;
                    continue;
                }
                Followed::Event(event) => *event,
            };
            self.recreation.check_move(&event).await?;
            match event {
                TopicEvent::File { .. } => {}
                TopicEvent::TopicLeft => {
                    self.print_event(event)?;
                    break;
                }
                event if self.outlet.takes_json() => self.print_event(event)?,
                TopicEvent::PostChanged { .. } if view.talk.is_some() => {
                    self.show_new_first_messages().await?
                }
                TopicEvent::Profile { author } => self.render.seen.name(&author),
                _ => {}
            }
        }
        Err(following::topic_left(&self.topic).into())
    }

    /// Takes the cursor of the last run, or else that of this moment.
    async fn set_cursor(&mut self) -> Result<(), Failure> {
        let saved = self
            .outlet
            .load(Some(&self.topic))?
            .unwrap_or_default()
            .pop();
        let now = self
            .client
            .arrivals(&self.state.query.topic, None, 1)
            .await?;
        // A person who has just joined wants to see the history arrive, but a bot must not obey it.
        let first = if self.options.following.is_given() {
            now.cursor.written_since(self.client.now())
        } else {
            now.cursor
        };
        let cursor = saved.unwrap_or(first);
        self.outlet.save(Some(&self.topic), [cursor].into_iter())?;
        self.state.cursor = Some(cursor);
        Ok(())
    }

    async fn show_first_page(&mut self, view: &TopicView) -> Result<(), Halt> {
        let client = self.client;
        let console = self.outlet.console;
        let query = self.state.query.clone();
        if query.limit == 0 {
            // The first messages of a talk that has not opened are history too.
            self.state.shown.first_messages.update(view);
            self.state.shown.first_messages.take_before(None);
            console.remark(&say!(
                "watching #{topic}; Ctrl-C ends it",
                "#{topic} を見ています。Ctrl-C で終わります",
                topic = self.topic
            ));
            return Ok(());
        }
        let page = client.read(&query).await?;
        if self.outlet.takes_json() {
            for post in page.earlier.iter().chain(page.posts.iter().rev()) {
                if self.is_wanted(post) {
                    self.recreation.hold_program().await?;
                    let line = self.line_of(post, None);
                    self.outlet.hand(&line, None).await?;
                    self.state.shown.ids.push(post.event.id());
                }
            }
            return Ok(());
        }
        let mut shown = Shown::of(&page);
        show_begin(console, &query, &page);
        shown.first_messages = show_page(client, console, &query, page, &mut self.render).await?;
        self.state.shown = shown;
        Ok(self.mark_read().await?)
    }

    async fn take_post(
        &mut self,
        post: PostView,
        arrival: Arrival,
        cursor: Option<Cursor>,
    ) -> Result<(), Halt> {
        if let Some(cursor) = cursor {
            self.tell(&post, arrival, Some(cursor)).await?;
            return Ok(self.move_to(cursor)?);
        }
        let post = read_again(self.client, &self.topic, post).await;
        self.tell(&post, arrival, None).await?;
        self.state.shown.ids.push(post.event.id());
        Ok(())
    }

    fn move_to(&mut self, cursor: Cursor) -> Result<(), Failure> {
        self.state.cursor = Some(cursor);
        if self.outlet.is_due_for_saving() {
            self.outlet.save(Some(&self.topic), [cursor].into_iter())?;
        }
        Ok(())
    }

    /// Prints a post or hands it to the program, if it is wanted, and records the cursor behind it.
    async fn tell(
        &mut self,
        post: &PostView,
        arrival: Arrival,
        cursor: Option<Cursor>,
    ) -> Result<(), Halt> {
        self.recreation.hold_program().await?;
        let is_wanted = self.is_wanted(post);
        if is_wanted && self.outlet.takes_json() {
            let line = self.line_of(post, Some(arrival));
            return Ok(self.outlet.hand(&line, cursor).await?);
        }
        if is_wanted && !self.state.shown.first_messages.has_printed(post) {
            let console = self.outlet.console;
            learn(self.client, &self.topic, [post], &mut self.render).await?;
            console.text(&self.render.post(post, post.delivery, console.columns()))?;
        }
        Ok(cursor.map_or(Ok(()), |cursor| self.outlet.record(&cursor))?)
    }

    fn is_wanted(&self, post: &PostView) -> bool {
        // A post from before a move may be one that was held back.
        let may_run = is_shown(post, self.options.scope) && post.earlier_topic_id.is_none();
        let author = self.state.query.author;
        author.is_none_or(|author| author == post.author.pubkey)
            && (may_run || !self.outlet.runs_program())
            && !self.state.shown.ids.contains(&post.event.id())
    }

    /// A post of the first page has no `arrival`.
    fn line_of(&self, post: &PostView, arrival: Option<Arrival>) -> Value {
        let event = TopicEvent::Post {
            post: post.clone(),
            arrival: arrival.unwrap_or(Arrival::Fetched),
        };
        let event = NodeEvent::of(self.topic.clone(), event);
        let mut line = json!(event.for_script(self.client.author()));
        if let (None, Some(fields)) = (arrival, line.as_object_mut()) {
            fields.remove("arrival");
        }
        line
    }

    fn print_event(&self, event: TopicEvent) -> Result<(), Failure> {
        if !self.outlet.prints_json() {
            return Ok(());
        }
        let event = NodeEvent::of(self.topic.clone(), event);
        self.outlet.console.json(&event)
    }

    /// Prints the new first messages of a talk that has not opened.
    async fn show_new_first_messages(&mut self) -> Result<(), Failure> {
        if self.state.query.author.is_some() {
            return Ok(());
        }
        let client = self.client;
        let view = client.topic(&self.state.query.topic).await?;
        self.state.shown.first_messages.update(&view);
        let new = self.state.shown.first_messages.take_before(None);
        let last_at = &mut Some(client.now());
        show_first_messages(client, self.outlet.console, &self.render, &new, last_at)?;
        self.mark_read().await
    }

    async fn mark_read(&mut self) -> Result<(), Failure> {
        if self.options.keep_unread {
            return Ok(());
        }
        let State { shown, query, .. } = &mut *self.state;
        shown.mark_read(self.client, &query.topic).await
    }
}

/// Whether a person would see the text of a post.
pub(super) fn is_shown(post: &PostView, scope: Scope) -> bool {
    post.deleted_at.is_none() && (post.hidden_by.is_none() || scope == Scope::Plain)
}
