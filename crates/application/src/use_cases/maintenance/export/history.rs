//! Reads the messages of a topic in batches, oldest first.
//!
//! This module decides which posts are exported. It applies the same rule to the parent of a reply and to a quoted
//! post, so that a text which is left out cannot appear inside another message. It ignores whom the user has muted.
//!
//! A `Source` lists the stored topics behind the exported one, because a community or a recreated topic has several.
//! *First lines* are the messages of a direct message that were written before both people were members, and whose
//! posts are not on this device yet.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, EventId, EventOrder, TopicId, TopicKeys, UnixMs};

use super::{
    Topic,
    message::{File, Message, Names, Original, Reaction, Reference, has_secret, redact},
    output::advance,
};
use crate::{
    Failure,
    use_cases::{
        context::Stored,
        lookup::scope::{Source, hider},
        maintenance::operations::Progress,
    },
    views::{ExportView, FileState, FirstLine, PostView, QuoteView, ReactionView, one_line},
};

/// The most posts in one batch.
const BATCH_POSTS: u32 = 200;

pub(super) struct History<'a> {
    stored: &'a Stored,
    source: &'a Source,
    pinned: &'a [EventId],
    names: &'a Names,
    progress: &'a Progress,
    /// The first lines of a direct message that no batch has returned yet, oldest first.
    first_lines: &'a [FirstLine],
    /// The posts of the present batch that were deleted while a device of their author was lost.
    spared: BTreeSet<EventId>,
    /// The position at which the next batch begins.
    from: EventOrder,
    pub(super) is_finished: bool,
}

impl<'a> History<'a> {
    pub(super) fn new(
        stored: &'a Stored,
        topic: &'a Topic,
        names: &'a Names,
        progress: &'a Progress,
    ) -> Self {
        Self {
            stored,
            source: &topic.source,
            pinned: &topic.pinned,
            names,
            progress,
            first_lines: &topic.first_lines,
            spared: BTreeSet::new(),
            from: EventOrder::before(UnixMs(0)),
            is_finished: false,
        }
    }

    /// Returns the next messages. The result is empty if all posts of the batch are left out, so the caller must check
    /// `is_finished` for the end.
    pub(super) async fn next_batch(
        &mut self,
        counts: &mut ExportView,
    ) -> Result<Vec<Message>, Failure> {
        let stored = self.stored;
        let mut posts = self.read_batch().await?;
        let read = posts.len();
        posts.retain(|post| self.is_shown(post));
        counts.expiring_messages += posts.iter().filter(|post| has_timer(post)).count() as u64;
        posts.retain(|post| !has_timer(post));
        advance(self.progress, read - posts.len());

        let parents = posts.iter().filter_map(|post| Some(post.reply?.parent));
        let parents = Vec::from_iter(BTreeSet::from_iter(parents));
        let mut parents = stored.get_shown_posts(self.source, parents).await?;
        let mut all = Vec::from_iter(posts.iter_mut().chain(&mut parents));
        // Mark the posts that a thief may have written.
        stored.mark_doubtful(self.source.topic, &mut all).await?;
        let parents = BTreeMap::from_iter(parents.iter().map(|post| (post.event.id(), post)));

        let mut messages = self.take_first_lines();
        for mut post in posts {
            self.locate_files(&mut post).await?;
            messages.push(self.build_message(&post, &parents));
        }
        messages.sort_by_key(|message| message.at);
        Ok(messages)
    }

    async fn read_batch(&mut self) -> Result<Vec<PostView>, Failure> {
        let me = self.stored.profile.author;
        let store = &self.stored.store;
        let mut posts = Vec::new();
        self.spared.clear();
        for topic in list_holders(self.source, me) {
            let mut more = store
                .posts_with_muted_from(topic, self.from, BATCH_POSTS + 1, me)
                .await?;
            // A thief may have deleted these, so they are exported with a mark.
            let deleted = more.iter().filter(|post| post.deleted_at.is_some());
            let deleted = deleted.map(|post| post.event.id()).collect();
            self.spared.extend(store.list_spared(topic, deleted).await?);
            for post in &mut more {
                if self.spared.contains(&post.event.id()) {
                    post.deleted_at = None;
                }
            }
            posts.extend(self.source.views_of(topic, more));
        }
        posts.sort_by_key(|post| post.event.order());
        posts.dedup_by_key(|post| post.event.id());
        match posts.get(BATCH_POSTS as usize) {
            Some(next) => self.from = next.event.order(),
            None => self.is_finished = true,
        }
        posts.truncate(BATCH_POSTS as usize);
        Ok(posts)
    }

    /// Fills in which files of a post this device has, and does the same for the post that it quotes.
    async fn locate_files(&self, post: &mut PostView) -> Result<(), Failure> {
        let topic = post.earlier_topic_id.unwrap_or(self.source.topic);
        self.locate_files_in(topic, post).await?;
        if let Some(quote) = &mut post.quote
            && let Some(quoted) = &mut quote.post
        {
            self.locate_files_in(topic, quoted).await?;
            // A quote from another public topic does not bring the files along. This device may have them in that other
            // topic.
            if let Some(name) = &quote.from {
                self.locate_files_in(TopicKeys::public(name.clone()).id, quoted)
                    .await?;
            }
        }
        Ok(())
    }

    async fn locate_files_in(&self, topic: TopicId, post: &mut PostView) -> Result<(), Failure> {
        let files = post.files.iter_mut();
        let absent = Vec::from_iter(files.filter(|it| it.availability.state != FileState::Here));
        if !absent.is_empty() {
            self.stored.add_availability(None, topic, absent).await?;
            self.stored
                .add_small_copies_even_if_muted(topic, post)
                .await?;
        }
        Ok(())
    }

    /// Takes the first lines that come before the next batch.
    fn take_first_lines(&mut self) -> Vec<Message> {
        let due = self
            .first_lines
            .partition_point(|line| self.is_finished || line.at < self.from.at());
        let (lines, later) = self.first_lines.split_at(due);
        self.first_lines = later;
        let to_message = |line: &FirstLine| {
            // A first line may lack the end of its text, and never has its files. An ellipsis shows that.
            let cut = if line.is_cut || line.files > 0 {
                "…"
            } else {
                ""
            };
            Message::new(
                line.at,
                self.names.person(&line.author),
                &format!("{}{cut}", line.text),
            )
        };
        lines.iter().map(to_message).collect()
    }

    /// Whether this post appears among the topic's messages.
    fn is_shown(&self, post: &PostView) -> bool {
        self.is_readable(post) && !self.is_outsider(post.author.pubkey)
    }

    /// Whether the user may read this post at all, even if only inside a quote.
    ///
    /// A community's moderator can hide one post, or a person with all their posts. If that person is the user, the
    /// export still has their own posts, except those that were hidden one by one.
    fn is_readable(&self, post: &PostView) -> bool {
        let is_hidden = if post.author.pubkey == self.stored.profile.author {
            self.source.hides(post.event.id())
        } else {
            self.source
                .shown_circle()
                .is_some_and(|circle| hider(circle, post).is_some())
        };
        post.deleted_at.is_none() && !is_hidden
    }

    /// Whether this is another person whom the community has not approved. It is false outside a community.
    fn is_outsider(&self, author: AuthorId) -> bool {
        author != self.stored.profile.author && self.source.lacks(author)
    }

    fn build_message(&self, post: &PostView, parents: &BTreeMap<EventId, &PostView>) -> Message {
        let parent = post.reply.map(|reply| parents.get(&reply.parent).copied());
        let urls = post.external_files.iter().filter(|url| !has_secret(url));
        Message {
            id: Some(post.event.id()),
            is_doubtful: post.is_doubtful,
            is_deleted: self.spared.contains(&post.event.id()),
            is_pinned: self.pinned.contains(&post.event.id()),
            edited_at: post.edited.as_ref().map(|edit| edit.at),
            reply_to: parent.map(|parent| self.refer_to_parent(parent)),
            quote: post.quote.as_ref().map(|quote| self.refer_to_quoted(quote)),
            reactions: post
                .reactions
                .iter()
                .filter_map(|it| self.build_reaction(it))
                .collect(),
            files: post.files.iter().cloned().map(File::from).collect(),
            external_files: urls.cloned().collect(),
            ..Message::new(
                post.event.order().at(),
                self.names.person(&post.author),
                post.text(),
            )
        }
    }

    /// Builds what a reply shows of its parent: only the first words.
    fn refer_to_parent(&self, parent: Option<&PostView>) -> Reference {
        let Some(parent) = parent.filter(|it| self.may_repeat(it)) else {
            return Reference::Missing;
        };
        let mut original = self.build_original(parent);
        original.text = one_line(&original.text);
        Reference::Here(original)
    }

    /// Builds what a quote shows of the quoted post: the whole text and the files.
    fn refer_to_quoted(&self, quote: &QuoteView) -> Reference {
        let Some(quoted) = quote.post.as_deref().filter(|it| self.may_repeat(it)) else {
            return Reference::Missing;
        };
        let mut original = self.build_original(quoted);
        original.files = quoted.files.iter().cloned().map(File::from).collect();
        original.is_in_pages &= quote.from.is_none();
        Reference::Here(original)
    }

    /// Whether a reply or a quote may show this post. A post that a thief may have written is not repeated, because the
    /// warning about that would be missing there.
    fn may_repeat(&self, post: &PostView) -> bool {
        self.is_readable(post) && !has_timer(post) && !post.is_doubtful
    }

    fn build_original(&self, post: &PostView) -> Original {
        Original {
            id: post.event.id(),
            at: post.event.order().at(),
            author: self.names.person(&post.author),
            text: redact(post.words()),
            files: Vec::new(),
            is_in_pages: self.is_shown(post),
            page: None,
        }
    }

    /// Builds a reaction without the people whom the community has not approved. Returns `None` if nobody remains.
    fn build_reaction(&self, reaction: &ReactionView) -> Option<Reaction> {
        let by = reaction.by.iter().filter(|it| !self.is_outsider(it.pubkey));
        let by = Vec::from_iter(by.map(|author| self.names.person(author)));
        let count = if by.len() == reaction.by.len() {
            reaction.count
        } else {
            by.len() as u32
        };
        (count > 0).then(|| Reaction {
            content: reaction.content.clone(),
            count,
            by,
        })
    }
}

/// Counts the stored posts that a [`History`] reads, including those that it leaves out.
pub(super) async fn count_posts(stored: &Stored, source: &Source) -> Result<u64, Failure> {
    let me = stored.profile.author;
    let mut posts = 0;
    for topic in list_holders(source, me) {
        posts += stored.store.summary(topic, me).await?.posts;
    }
    Ok(posts)
}

/// Lists the topics of the store that hold the messages of `source`.
///
/// A community is read from its circle topic, which only has the posts of approved people. If the user is not approved,
/// the plain topic is read too, because only that one has the user's own posts.
pub(super) fn list_holders(source: &Source, me: AuthorId) -> Vec<TopicId> {
    if source.lacks(me) {
        source.topics()
    } else {
        source.all_shown()
    }
}

fn has_timer(post: &PostView) -> bool {
    post.expires_at.is_some()
}
