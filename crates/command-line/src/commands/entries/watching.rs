//! `kukuri kv watch`

use std::convert::Infallible;

use kukuri_application::views::{EntryView, NodeEvent, Standing, TopicEvent};
use kukuri_domain::TopicRef;
use kukuri_node::{
    Failure,
    client::{EntryChanges, EntryPosition, EntryWatch, Scope, Watched},
};
use kukuri_terminal::{
    console::aside,
    language::{self, say},
    render::{self, Render},
};
use serde_json::json;

use super::KvTopic;
use crate::{
    args::{FollowArgs, ProfileArgs, WatchArgs},
    commands::following::{self, Halt, Outlet, Recreation},
};

/// `kukuri kv watch`
pub(super) async fn run(
    args: &ProfileArgs,
    topic: &str,
    wanted: WatchArgs,
    options: &FollowArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let mut watch = None;
    Box::pin(following::run(args, options, async |client, outlet| {
        // Entries are those of the plain topic, also where it has a founder.
        let client = client.in_scope(Scope::Plain);
        let kv = KvTopic::open(&client, outlet.console, &topic).await?;
        kv.follow(&topic, &mut watch, outlet, &wanted).await
    }))
    .await
}

impl KvTopic<'_> {
    /// Prints what changes until nothing more can come, or nobody reads it.
    pub async fn watch(&self, wanted: WatchArgs) -> Result<(), Failure> {
        let mut watch = None;
        let mut outlet = Outlet::printing(self.console);
        let by_id = TopicRef::from(&self.topic);
        let ended = tokio::select! {
            ended = self.follow(&by_id, &mut watch, &mut outlet, &wanted) => match ended {
                Err(Halt::Failed(failure)) => Err(failure),
                Err(Halt::Moved | Halt::Stayed) => Ok(()),
            },
            () = self.console.reader_gone() => Err(Failure::output_gone()),
        };
        if self.client.is_lost() {
            return Err(Failure::closed());
        }
        ended
    }

    /// `watch` outlasts the node, and is `None` at the start.
    async fn follow(
        &self,
        named: &TopicRef,
        watch: &mut Option<EntryWatch>,
        outlet: &mut Outlet<EntryPosition>,
        wanted: &WatchArgs,
    ) -> Result<Infallible, Halt> {
        let view = self.client.topic(&self.topic).await?;
        let recreation = &Recreation::of(self.client, named, &view, outlet);
        self.warn_if_shut_out(view.standing);
        let trusted = &wanted.writers.trust;
        let mut is_first = false;
        let watch = match watch {
            Some(watch) => watch,
            None => {
                let mut new = EntryWatch::new(wanted.prefix.clone());
                let saved = outlet.load(Some(&self.topic))?;
                is_first = saved.is_none();
                saved.into_iter().flatten().for_each(|it| new.record(it));
                // A first start that fails must leave no cursor, which would count the failing writes as handled.
                if is_first && let Some(trust) = self.trust(trusted).await? {
                    trust.check_prefix(&wanted.prefix).await?;
                }
                if is_first && !wanted.current {
                    self.client
                        .skip_present_entries(&self.topic, &mut new)
                        .await?;
                }
                outlet.save(Some(&self.topic), new.positions())?;
                watch.insert(new)
            }
        };
        if let Some(handled) = outlet.finish_earlier().await? {
            watch.record(handled);
        }
        let mut changes = self.client.watch_entries(&self.topic, watch).await?;
        if !trusted.is_empty() {
            changes.trust_only(trusted).await?;
        }
        if is_first && wanted.current {
            changes.list_present_first();
        }
        if outlet.runs_program() {
            changes.skip_replaced();
        }
        recreation
            .warn_during(self.hand_changes(changes, recreation, outlet))
            .await
    }

    async fn hand_changes(
        &self,
        mut changes: EntryChanges<'_>,
        recreation: &Recreation<'_>,
        outlet: &mut Outlet<EntryPosition>,
    ) -> Result<Infallible, Halt> {
        let mut render = self.render([]).await;
        while let Some(item) = changes.next_item().await? {
            match item {
                Watched::Change(entry, position) => {
                    if outlet.is_due_for_saving() {
                        outlet.save(Some(&self.topic), changes.watch().positions())?;
                    }
                    recreation.hold_program().await?;
                    self.hand_change(*entry, *position, outlet, &mut render)
                        .await?;
                }
                Watched::CaughtUp => self.console.remark(&say!(
                    "watching #{topic}, {entries} now; Ctrl-C ends it",
                    "#{topic} を見ています（今は{entries}）。Ctrl-C で終わります",
                    topic = self.topic,
                    entries = render::entries_counted(changes.watch().count_values() as u64)
                )),
                Watched::Event(event) => {
                    recreation.check_move(&event).await?;
                    match *event {
                        TopicEvent::Profile { author } => render.seen.name(&author),
                        TopicEvent::Standing { standing } => self.warn_if_shut_out(Some(standing)),
                        TopicEvent::TopicLeft => {
                            if outlet.prints_json() {
                                let left =
                                    json!({ "type": "topic_left", "topic": self.topic.name });
                                self.console.json(&left)?;
                            }
                            break;
                        }
                        _ => {}
                    }
                }
            }
        }
        Err(following::topic_left(&self.topic).into())
    }

    /// Says that no change will come any more. The watch goes on, because a new invite can let this device in again.
    fn warn_if_shut_out(&self, standing: Option<Standing>) {
        if let Some(failure) = standing.and_then(Failure::of_standing) {
            // A script that prints JSON needs it too.
            aside(&say!(
                "warning: #{topic} gets no more changes: {why}",
                "警告: #{topic} の変更はもう届きません: {why}",
                topic = self.topic,
                why = language::chosen(failure.heading())
            ));
        }
    }

    /// Prints a change or hands it to the program, and records its position.
    async fn hand_change(
        &self,
        entry: EntryView,
        position: EntryPosition,
        outlet: &mut Outlet<EntryPosition>,
        render: &mut Render<chrono::Local>,
    ) -> Result<(), Failure> {
        if outlet.takes_json() {
            let event = NodeEvent::of(self.topic.clone(), TopicEvent::Entry { entry });
            let line = json!(event.for_script(self.client.author()));
            return outlet.hand(&line, Some(position)).await;
        }
        render.seen.name(&entry.author);
        kukuri_terminal::references::mark_names(self.client, render).await;
        self.console
            .text(&render.entry(&entry, self.client.now()))?;
        outlet.record(&position)
    }
}
