//! The chat in a community: its notices about moderators and roles, and the moderators' commands.
//!
//! Must never let a flood of newcomers fill the screen.

use std::time::Duration;

use kukuri_application::{
    catalogue::problems::CommunityProblem,
    views::{CandidatesView, CommunityView, PostView},
};
use kukuri_domain::{
    EventId,
    circle::{CircleRole, Word},
    encoding::is_word,
};
use kukuri_node::Failure;
use tokio::time::Instant;

use super::Chat;
use crate::{
    asking::is_yes,
    founding::{self, person_in},
    language::say,
    render::community as lines,
};

/// Least time between two counts of the newcomers.
const COUNT_PACE: Duration = Duration::from_secs(60);

/// Newcomers that `/newcomers` lists.
const NEWCOMERS_SHOWN: u32 = 50;

/// Fewest digits that mean a post rather than a name.
const ID_DIGITS_MIN: usize = 4;

/// The state of the community as the chat last showed it.
#[derive(Default)]
pub(super) struct Told {
    view: Option<CommunityView>,
    /// The lines about founders who have approved the user.
    offers: Vec<String>,
    /// When the newcomers are counted next.
    pub(super) count_at: Option<Instant>,
    /// When a count was last shown.
    counted_at: Option<Instant>,
}

impl Told {
    /// Marks one of the user's posts as waiting or hidden, if the user is not approved.
    pub(super) fn mark_own(&self, post: &mut PostView) {
        if let Some(view) = &self.view {
            (post.role, post.hidden_by) = (Some(view.role), view.hidden_by.clone());
        }
    }

    /// Schedules a new count after a newcomer has posted. Only a moderator sees it.
    pub(super) fn record_newcomer(&mut self) {
        if matches!(&self.view, Some(view) if view.role == CircleRole::Host) {
            let earliest = self.counted_at.map(|at| at + COUNT_PACE);
            self.count_at = Some(earliest.unwrap_or_else(Instant::now));
        }
    }
}

impl Chat {
    /// Prints what has changed since the last call: the page, the user's role, and the waiting
    /// newcomers.
    pub(super) async fn show_community(&mut self) {
        self.community.count_at = None;
        // After a failure, the next look tells the changes.
        let Ok(view) = self.client.community(&self.topic).await else {
            return;
        };
        let before = self.community.view.take();
        let topic = self.topic.name.clone();
        let Some(view) = view else {
            if before.is_some() {
                self.remark(&lines::without_founder(&topic));
            }
            for offer in founding::offers(&self.client, &self.topic).await {
                if !self.community.offers.contains(&offer) {
                    self.remark_plainly(&offer);
                    self.community.offers.push(offer);
                }
            }
            return;
        };
        let before = before.filter(|it| it.founder.pubkey == view.founder.pubkey);
        let intro = lines::intro(&topic, &view);
        if before
            .as_ref()
            .is_none_or(|it| lines::intro(&topic, it) != intro)
        {
            self.remark_plainly(&intro);
        }
        let role = match before.as_ref().map(|it| it.role) {
            None => lines::outside(view.role, view.hidden_by.as_ref()),
            Some(role) if role == view.role => None,
            Some(_) => Some(self.new_role(&view).await),
        };
        if let Some(line) = role {
            self.remark_plainly(&line);
        }
        let has_more =
            |it: &CommunityView| view.role == CircleRole::Host && view.newcomers > it.newcomers;
        if before.as_ref().is_none_or(has_more)
            && let Some(line) = lines::waiting(view.newcomers, "/newcomers")
        {
            self.community.counted_at = Some(Instant::now());
            self.remark(&line);
        }
        self.community.view = Some(view);
    }

    async fn new_role(&self, view: &CommunityView) -> String {
        // A muted topic has no news that names the moderator, so name the founder instead.
        let news = self.client.community_news().await.unwrap_or_default();
        let mut here = news.into_iter().filter(|it| it.topic_id == self.topic.id);
        let host = view.hidden_by.clone().or_else(|| here.find_map(|it| it.by));
        lines::role_changed(view.role, host.as_ref().unwrap_or(&view.founder))
    }

    /// `/found`: explains what it would do. `/found yes` does it, and `/found alone` founds the
    /// community without taking anything over or posting its link.
    pub(super) async fn found(&mut self, answer: &str) -> Result<(), Failure> {
        let mut topic = self.client.topic(&self.topic).await?;
        let me = self.client.author();
        if topic.founder.as_ref().is_none_or(|it| it.pubkey != me) {
            let offered = self.client.candidates(&self.topic).await?;
            if !is_yes(answer) && !is_word(answer, "alone") {
                self.remark_plainly(&founding::question(&self.client, &topic, me).await?);
                self.remark_plainly(&ways_to_found(&offered));
                return Ok(());
            }
            let inherits = is_yes(answer) && offered.is_earlier_circle;
            let people = if inherits { &offered.people[..] } else { &[] };
            topic = founding::found(&self.client, &topic, people, inherits, is_yes(answer)).await?;
        }
        self.output.print(&founding::link_of(&topic));
        Ok(())
    }

    /// `/about`: shows the page, or sets its description.
    pub(super) async fn about(&self, text: &str) -> Result<(), Failure> {
        if !text.is_empty() {
            return self.client.set_about(&self.topic, text).await;
        }
        let view = self.client.community(&self.topic).await?;
        let topic = &self.topic.name;
        let view = view.ok_or_else(|| CommunityProblem::NoFounder {
            topic: topic.clone(),
        })?;
        self.remark_plainly(&lines::page(topic, &view));
        Ok(())
    }

    /// `/pin`: pins a post, or unpins it.
    pub(super) async fn pin(&self, digits: &str) -> Result<(), Failure> {
        let post = self.post_called(digits, None).await?;
        let id = post.event.id();
        let pins = self.client.pins(&self.topic).await?;
        let is_pinned = pins.iter().all(|post| post.event.id() != id);
        self.client.set_pin(&self.topic, id, is_pinned).await?;
        if is_pinned && let Some(warning) = crate::render::timer::still_disappears(&post) {
            self.remark(&warning);
        }
        let id = self.render.seen.id_of(id);
        self.remark(&if is_pinned {
            say!("pinned {id}", "{id} をピン留めしました", id = id)
        } else {
            say!("unpinned {id}", "{id} のピン留めを外しました", id = id)
        });
        Ok(())
    }

    /// `/newcomers`: lists the waiting newcomers, or with `hidden` the hidden people and posts.
    pub(super) async fn newcomers(&mut self, which: &str) -> Result<(), Failure> {
        let now = self.client.now();
        if is_word(which, "hidden") {
            let hidden = self.client.hidden(&self.topic).await?;
            self.output.print(&lines::hidden(&hidden, now));
            return Ok(());
        }
        let waiting = self.client.newcomers(&self.topic, NEWCOMERS_SHOWN).await?;
        for one in &waiting {
            self.render.seen.name(&one.author);
        }
        let authors = waiting.iter().map(|one| one.author.clone()).collect();
        let marks = self.client.name_marks(authors).await?;
        self.output.print(&lines::newcomers(&waiting, &marks, now));
        Ok(())
    }

    /// `/approve`, `/hide` and `/moderator`
    pub(super) async fn label(&self, word: Word, subject: &str) -> Result<(), Failure> {
        if let Some(post) = self.shown_post(subject).filter(|_| word != Word::Moderator) {
            let is_hidden = word == Word::Hide;
            self.client.hide_post(&self.topic, post, is_hidden).await?;
            self.remark(&lines::post_labelled(post, is_hidden));
            return Ok(());
        }
        let person = person_in(&self.client, &self.topic, subject).await?;
        let changed = self.client.label(&self.topic, vec![person.pubkey], word);
        let changed = changed.await?;
        self.remark(&lines::labelled(&[person], word, changed));
        Ok(())
    }

    fn shown_post(&self, digits: &str) -> Option<EventId> {
        match self.render.seen.posts_called(digits).as_slice() {
            [post] if digits.len() >= ID_DIGITS_MIN => Some(*post),
            _ => None,
        }
    }

    /// `/dismiss`: ends a moderator's role. If that changes other roles, it needs `keep` or `drop`.
    pub(super) async fn dismiss(&self, words: &str) -> Result<(), Failure> {
        let (who, keeps_labels) = match words.rsplit_once(' ') {
            Some((who, "keep")) => (who, Some(true)),
            Some((who, "drop")) => (who, Some(false)),
            _ => (words, None),
        };
        let person = person_in(&self.client, &self.topic, who).await?;
        let preview = self.client.dismissal(&self.topic, person.pubkey).await?;
        if keeps_labels.is_none()
            && let Some(changes) = lines::dismissal(&person, &preview)
        {
            self.remark_plainly(&changes);
            self.remark_plainly(&say!(
                "To repeat those decisions as yours: /dismiss {key} keep\nTo let them end: /dismiss {key} drop",
                "あなたの決定として引き継ぐには: /dismiss {key} keep\n無効にするには: /dismiss {key} drop",
                key = person.pubkey.short()
            ));
            return Ok(());
        }
        let keeps_labels = keeps_labels.unwrap_or_default();
        self.client
            .dismiss(&self.topic, person.pubkey, keeps_labels)
            .await?;
        self.remark(&lines::dismissed(&person));
        Ok(())
    }
}

/// The answers to `/found`.
fn ways_to_found(offered: &CandidatesView) -> String {
    let whole = if offered.is_earlier_circle {
        say!(
            "To found it, take over {what}, and send its link: /found yes",
            "創設して、{what}を引き継ぎ、リンクを送信するには: /found yes",
            what = lines::inheritance(offered.people.len())
        )
    } else if offered.has_others {
        say!(
            "To found it and send its link: /found yes\nThose who have written here then wait for your approval.",
            "創設してリンクを送信するには: /found yes\nここに書いたことのある人は、承認待ちになります。"
        )
    } else {
        return say!("To found it: /found yes", "創設するには: /found yes");
    };
    let alone = say!(
        "Only to found it: /found alone",
        "創設だけするには: /found alone"
    );
    format!("{whole}\n{alone}")
}
