//! Exports topics to a folder, as pages that a browser opens without kukuri (ADR 0102).
//!
//! **An export has the messages that the user may read, and nothing that was deleted, is meant to disappear, or gives
//! access to a topic or an account.**
//!
//! The request `export.start` calls [`Local::start_export`], which runs the export as a long operation. The desktop app
//! sends that request to its node. `kukuri export` runs it in its own process, on the read-only database.
//!
//! These are the steps for each topic:
//!
//! 1. `gaps` finds the periods of which this device may lack messages.
//! 2. `history` reads the posts in batches, decides which are exported, and turns each into a `message`.
//! 3. `attachments` copies their files, under names that are safe to open (`endings`).
//! 4. Each message becomes a line of `messages.jsonl`, and an `article` in the `pages` of its month.
//! 5. `values` writes the topic's entries, and `members` saves the members' photos.
//! 6. `pages` writes the first page, which lists the members, the months, the pins, and what was left out.
//!
//! All files go through `output` to the port in `export_disk`, which moves them into place once all topics are done.
//!
//! An export must never change the profile or use the network. It reads one batch of messages at a time, so a large
//! topic needs no more memory than a small one.

mod article;
mod attachments;
mod endings;
mod gaps;
mod history;
mod html;
mod locale;
mod members;
mod message;
mod output;
mod pages;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, TopicRef, file::safe_name, topic::Visibility};

use self::{
    attachments::Attachments,
    history::History,
    locale::Locale,
    message::Names,
    output::{Output, json_line},
    pages::{Link, TopicPages},
};
use crate::{
    Code, Failure,
    catalogue::{
        Language,
        problems::{FrontEndProblem, OperationProblem},
    },
    use_cases::{
        context::{Local, Stored},
        lookup::{
            scope::{Scope, Source},
            topics::by_id,
        },
        maintenance::export_disk::INDEX_PAGE,
    },
    views::{
        ExportView, FirstLine, OperationKind, OperationResult, OperationView, Step, TopicView,
    },
};

const MESSAGES_FILE: &str = "messages.jsonl";
const VALUES_FILE: &str = "values.jsonl";

/// A topic to export.
struct Topic {
    view: TopicView,
    /// The stored topics from which its posts are read. A community or a recreated topic has several.
    source: Source,
    /// The number of its stored posts, for the progress.
    posts: u64,
    pinned: Vec<EventId>,
    /// In a direct message, the messages that were written before both people were members, and whose posts are not on
    /// this device yet. They come oldest first.
    first_lines: Vec<FirstLine>,
}

impl Topic {
    /// Loads a topic that the user has joined, or has left without erasing it.
    async fn load(stored: &Stored, topic: &TopicRef) -> Result<Self, Failure> {
        let (joined, source) = stored.resolve_source(topic, Scope::Circle).await?;
        if joined.name.is_of_devices() {
            return Err(FrontEndProblem::DevicesTopic.into());
        }
        let view = stored.describe_topics(vec![joined]).await?.remove(0);
        let posts = history::count_posts(stored, &source).await?;
        let pinned = match (&source.circle, view.visibility) {
            (Some(circle), _) => circle.page().pinned.clone(),
            (None, Visibility::Private) => stored.list_pinned_ids(view.id).await?,
            // Anybody can write the entry of a pin in a public topic, so only a founder's pins count there.
            (None, Visibility::Public) => Vec::new(),
        };
        let mut first_lines = Vec::new();
        if let Some(talk) = &view.talk {
            // The view leaves out the messages of a muted person, but an export has them.
            first_lines = stored
                .list_muted_first_messages(talk.with.pubkey, view.id)
                .await?;
            first_lines.extend(talk.earlier_lines.iter().chain(&talk.lines).cloned());
            first_lines.sort_by_key(|line| line.at);
        }
        Ok(Self {
            first_lines,
            view,
            source,
            posts,
            pinned,
        })
    }

    /// Loads every topic, sorted by name.
    ///
    /// A recreated topic or a renewed direct message also shows the posts of the topics before it. Those earlier topics
    /// are left out here, so that no post is exported twice.
    async fn load_all(stored: &Stored) -> Result<Vec<Self>, Failure> {
        let mut ids = BTreeSet::from_iter(stored.store.stored_topics().await?);
        ids.extend(stored.list_joined().await?.iter().map(|topic| topic.id));
        let mut topics = BTreeMap::new();
        let mut earlier = BTreeSet::new();
        for id in ids {
            match Self::load(stored, &by_id(id)).await {
                Ok(topic) => {
                    earlier.extend(topic.source.earlier.iter().copied());
                    topics.insert((topic.view.name.clone(), topic.view.id), topic);
                }
                // Skip the topics that only kukuri uses, such as the devices' topic and the circle topics.
                Err(failure) if matches!(failure.code, Code::NotJoined | Code::Refused) => {}
                Err(failure) => return Err(failure),
            }
        }
        topics.retain(|(_, id), _| !earlier.contains(id));
        Ok(topics.into_values().collect())
    }

    fn title(&self) -> &str {
        self.view
            .title
            .as_deref()
            .unwrap_or(self.view.name.as_str())
    }
}

impl Local {
    pub(crate) async fn start_export(
        &self,
        topic: Option<&TopicRef>,
        folder: String,
        language: Language,
    ) -> Result<OperationView, Failure> {
        let stored = self.stored();
        let disk = stored
            .exports
            .clone()
            .ok_or(OperationProblem::ThrowAwayProfile)?;
        let topic = match topic {
            Some(topic) => Some(Topic::load(stored, topic).await?),
            None => None,
        };
        let export = Export {
            local: self.clone(),
            names: Names::new(stored.profile.author, self.list_contacts().await?),
            locale: Locale {
                language,
                disk: disk.clone(),
                now: stored.now(),
            },
        };
        let work = move |progress| async move {
            let output = Output::create(disk, folder, progress).await?;
            let written = export.write(topic, &output).await;
            output.close().await?;
            Ok(OperationResult::Export { export: written? })
        };
        stored.operations.start(OperationKind::Export, work)
    }
}

/// The state that all topics of one export share.
struct Export {
    local: Local,
    names: Names,
    locale: Locale,
}

impl Export {
    /// Writes `topic` into the folder itself. If it is `None`, writes every topic into a subfolder of its own.
    async fn write(&self, topic: Option<Topic>, output: &Output) -> Result<ExportView, Failure> {
        let stored = self.local.stored();
        let is_all = topic.is_none();
        let topics = match topic {
            Some(topic) => vec![topic],
            None => Topic::load_all(stored).await?,
        };
        let posts = topics.iter().map(|topic| topic.posts).sum();
        output.progress.set(Step::Exporting, 0, posts);
        let mut total = ExportView::default();
        let mut links = Vec::new();
        for (index, topic) in topics.iter().enumerate() {
            let folder = if is_all {
                // The number keeps the folders apart if two names differ only in case, which many disks ignore.
                let name = topic.view.name.as_str().replace(['/', '\\'], "_");
                safe_name(&format!("{:02}-{name}", index + 1)) + "/"
            } else {
                String::new()
            };
            let counts = self
                .write_topic(topic, &output.below(&folder), is_all)
                .await?;
            total.add_topic(&counts);
            links.push(Link {
                path: folder + INDEX_PAGE,
                label: topic.title().to_owned(),
                messages: counts.messages,
            });
        }
        if is_all {
            output
                .append(
                    INDEX_PAGE,
                    pages::render_index_of_all(&self.locale, &links, &total),
                )
                .await?;
        }
        total.index = output.publish().await?;
        Ok(total)
    }

    async fn write_topic(
        &self,
        topic: &Topic,
        output: &Output,
        is_among_all: bool,
    ) -> Result<ExportView, Failure> {
        let stored = self.local.stored();
        let gaps = gaps::list(stored, topic, &self.locale).await?;
        let mut counts = ExportView {
            incomplete_topics: u64::from(!gaps.is_empty()),
            ..ExportView::default()
        };
        let mut history = History::new(stored, topic, &self.names, &output.progress);
        let mut attachments = Attachments::new(&self.local, output);
        let mut pages = TopicPages::new(&self.locale, topic, &gaps);
        while !history.is_finished {
            let mut lines = Vec::new();
            for mut message in history.next_batch(&mut counts).await? {
                let month = self.locale.month_of(message.at);
                attachments
                    .save_all(&topic.source, &mut message, &month, &mut counts)
                    .await?;
                lines.extend(json_line(&message)?);
                counts.messages += 1;
                counts.secrets += u64::from(message.has_secret);
                pages.add(message);
                output::advance(&output.progress, 1);
            }
            output.append(MESSAGES_FILE, lines).await?;
            if history.is_finished {
                pages.finish();
            }
            for (name, html) in pages.take_unwritten() {
                output.append(&name, html).await?;
            }
        }
        values::write(&self.local, &topic.source, output, &mut counts).await?;
        let members = members::save(&self.local, topic, &self.names, output).await?;
        let index = pages.render_index(&members, &counts, is_among_all);
        output.append(INDEX_PAGE, index).await?;
        Ok(counts)
    }
}
