//! What a follower does about a topic that its owner has recreated.
//!
//! A thief may write in the old topic. So no program may run for it until the user has moved or chosen to stay.

use std::{cell::Cell, convert::Infallible, future::pending, rc::Rc};

use kukuri_application::views::{Changed, NamedTopic, NodeEvent, TopicEvent, TopicView};
use kukuri_domain::{TopicId, TopicRef, topic::Visibility};
use kukuri_node::{Client, Code, Failure, client::NodeEvents};
use kukuri_terminal::{console::aside, profile_flags::ProfileFlags, render};

use super::{Halt, Outlet, topic_left};

/// Watches a followed topic for its owner's notice.
pub(in crate::commands) struct Recreation<'a> {
    client: &'a Client,
    /// The topic as the user has named it. A name passes to the new topic with the move.
    wanted: TopicRef,
    topic: NamedTopic,
    is_possible: bool,
    runs_program: bool,
    warned_of: Rc<Cell<Option<TopicId>>>,
}

impl<'a> Recreation<'a> {
    pub(in crate::commands) fn of<P>(
        client: &'a Client,
        wanted: &TopicRef,
        followed: &TopicView,
        outlet: &Outlet<P>,
    ) -> Self {
        Self {
            client,
            wanted: wanted.clone(),
            topic: followed.named(),
            is_possible: followed.visibility == Visibility::Private && followed.talk.is_none(),
            runs_program: outlet.program.is_some(),
            warned_of: outlet.warned_of.clone(),
        }
    }

    /// Runs `follow`, and warns as soon as the notice is here.
    pub(in crate::commands) async fn warn_during(
        &self,
        follow: impl Future<Output = Result<Infallible, Halt>>,
    ) -> Result<Infallible, Halt> {
        let warn = async {
            if self.is_possible {
                // `follow` notices a lost node itself, and checks before each run.
                let _ = self.warn_of_notices().await;
            }
            pending().await
        };
        tokio::select! {
            biased;
            never = warn => never,
            ended = follow => ended,
        }
    }

    /// Checks that the program may run for something that was just read: a notice that came with it is stored by now.
    /// Otherwise this waits for the user's choice and halts, so that the follower reads again from its position.
    pub(in crate::commands) async fn hold_program(&self) -> Result<(), Halt> {
        if !self.runs_program || !self.is_possible || self.read_notice().await? == Some(false) {
            return Ok(());
        }
        let mut events = self.client.subscribe_all().await?;
        loop {
            // A move passes the name on before it stops the old topic, so this order misses none.
            let has_notice = self.read_notice().await?;
            self.check_name().await?;
            match has_notice {
                Some(true) => self.until_changed(&mut events).await?,
                Some(false) => return Err(Halt::Stayed),
                None => return Err(topic_left(&self.topic).into()),
            }
        }
    }

    /// Halts if the name means another topic after this event.
    pub(in crate::commands) async fn check_move(&self, event: &TopicEvent) -> Result<(), Halt> {
        if may_pass_name(event) {
            self.check_name().await?;
        }
        Ok(())
    }

    async fn check_name(&self) -> Result<(), Halt> {
        match self.find_topic(&self.wanted).await? {
            // After a leave, the name may mean a public topic, where anybody can write.
            Some(view) if view.id != self.topic.id && view.visibility == Visibility::Private => {
                Err(Halt::Moved)
            }
            _ => Ok(()),
        }
    }

    async fn warn_of_notices(&self) -> Result<Infallible, Failure> {
        let mut events = self.client.subscribe_all().await?;
        loop {
            self.read_notice().await?;
            self.until_changed(&mut events).await?;
        }
    }

    /// Whether the topic has a notice that the user has not dismissed; `None` if it has stopped. Warns once of it.
    async fn read_notice(&self) -> Result<Option<bool>, Failure> {
        let Some(view) = self.find_topic(&TopicRef::from(&self.topic)).await? else {
            return Ok(None);
        };
        let Some(warning) = render::follower_warning(&view, self.runs_program) else {
            self.warned_of.set(None);
            return Ok(Some(false));
        };
        if self.warned_of.replace(Some(view.id)) != Some(view.id) {
            // A script that prints JSON needs it too.
            aside(&ProfileFlags::of_process().add_to(&warning));
        }
        Ok(Some(true))
    }

    async fn until_changed(&self, events: &mut NodeEvents) -> Result<(), Failure> {
        while let Some(NodeEvent { changed, event, .. }) = events.next().await {
            if changed == Some(Changed::Names) || may_pass_name(&event) {
                return Ok(());
            }
        }
        Err(Failure::closed())
    }

    async fn find_topic(&self, topic: &TopicRef) -> Result<Option<TopicView>, Failure> {
        match self.client.topic(topic).await {
            Ok(view) => Ok(Some(view)),
            Err(failure) if matches!(failure.code, Code::NotJoined | Code::Ambiguous) => Ok(None),
            Err(failure) => Err(failure),
        }
    }
}

fn may_pass_name(event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::TopicJoined | TopicEvent::TopicLeft | TopicEvent::Resync
    )
}
