//! The founder's side of a move: the offer, the notice, and the old topic until everybody has come.
//!
//! Members who have moved no longer run the old topic. So the founder's node does, and brings the notice to the others.

use std::collections::BTreeMap;

use kukuri_domain::{EntryKey, TopicId};

use super::Moves;
use crate::{
    Failure,
    catalogue::{Language, Words},
    engine::{
        TopicHandle, members,
        successions::{NOTICE_KEY, NOTICE_VALUE, OFFER_KEY},
    },
    use_cases::{devices::Remade, preferences::write},
    views::Standing,
};

impl Moves {
    /// Lets a topic that was made anew take the old one's place. Does nothing unless this person has founded that
    /// one, and nothing twice. Returns the keys of the entries whose last change was not carried over.
    pub(crate) async fn announce(
        &self,
        remade: &Remade,
        keeps_names: bool,
        language: Language,
    ) -> Result<Vec<EntryKey>, Failure> {
        let _one_at_a_time = self.moving.lock().await;
        let old = remade.old_id;
        let new = remade.new.keys().id;
        let founder = self
            .engine
            .roster(old)
            .await?
            .as_ref()
            .and_then(members::founder);
        if founder != Some(self.ports.identity.author()) {
            return Ok(Vec::new());
        }
        let doubtful = Box::pin(self.carry_over(remade)).await?;
        if !self.successions().may_replace_another(new).await? {
            let offer = write(OFFER_KEY, Some(old.to_string()))?;
            remade.new.write_entries(vec![offer]).await?;
        }
        if let Some(topic) = self.engine.topic(&old).filter(is_in)
            && self.successions().notice(old).await?.is_none()
        {
            let Words { en, ja } = notice_text();
            let text = match language {
                Language::English => en,
                Language::Japanese => ja,
            };
            topic.post(&text).await?;
            let notice = write(NOTICE_KEY, Some(NOTICE_VALUE.to_owned()))?;
            topic.write_entries(vec![notice]).await?;
        }
        if !self.list().await?.0.contains_key(&new) {
            self.begin_move(old, new, keeps_names).await?;
        }
        self.stop_if_complete(remade).await?;
        Ok(doubtful)
    }

    /// Stops the old topic if nobody is missing any more.
    pub(crate) async fn finish(&self, remade: &Remade) -> Result<(), Failure> {
        let _one_at_a_time = self.moving.lock().await;
        self.stop_if_complete(remade).await
    }

    /// Carries over what the old topic has got since the last pass, and stops it when everybody has come. `carried` has
    /// the number of events that each old topic had then.
    pub(super) async fn serve_old_topic(
        &self,
        remade: &Remade,
        carried: &mut BTreeMap<TopicId, u64>,
    ) -> Result<(), Failure> {
        let count = self.ports.store.count(remade.old_id).await?;
        if carried.get(&remade.old_id) != Some(&count) {
            Box::pin(self.carry_over(remade)).await?;
            carried.insert(remade.old_id, count);
        }
        self.stop_if_complete(remade).await
    }

    /// A device that could leave no notice is not in the old topic, and does not know who has joined since. The topic
    /// then keeps its line, which asks the user to tell the members.
    async fn stop_if_complete(&self, remade: &Remade) -> Result<(), Failure> {
        if remade.is_complete
            && self.list().await?.successor_of(remade.old_id).is_some()
            && self.successions().notice(remade.old_id).await?.is_some()
        {
            self.engine.stop(remade.old_id).await?;
        }
        Ok(())
    }
}

fn is_in(topic: &TopicHandle) -> bool {
    topic
        .group()
        .is_some_and(|group| group.standing() == Standing::In)
}

/// The post beside the notice, which notifies and which earlier releases show. After the move it stands among the
/// earlier posts, so it must be true there too.
fn notice_text() -> Words {
    Words::new(
        "The keys of this topic are no longer safe, so I have recreated it. Others may be able to read the old one. If you \
         have not joined the new one yet, write nothing more, and ask me for an invite outside kukuri.",
        "このトピックの鍵が安全でなくなったため、作り直しました。元のトピックは他人に読まれるおそれがあります。\
         新しいほうにまだ参加していない人は、これ以上書き込まず、kukuri 以外の方法で私に招待を頼んでください。",
    )
}
