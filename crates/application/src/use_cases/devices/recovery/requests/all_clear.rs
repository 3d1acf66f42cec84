//! The request with which the user dismisses a warning about a possible thief in a private topic.
//!
//! There are two such warnings: devices of one person have removed each other (`disputes`), or a line of the checklist
//! names people who came in lately. The request carries the warning's code, so it dismisses only the statements that
//! the user was shown. Only the first kind of dismissal is synced to the user's other devices.

use kukuri_domain::TopicRef;

use crate::{
    Failure,
    catalogue::problems::MemberProblem,
    use_cases::{
        context::{Running, apart},
        devices::recovery::all_clear::code_of,
    },
};

impl Running {
    pub(crate) async fn give_all_clear(&self, topic: &TopicRef, code: &str) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let recovery = self.recovery.clone();
        let cleared = code.to_owned();
        if apart(async move { recovery.clear_newcomers(topic, &cleared).await }).await? {
            // The line may be ticked now. A node that a command started for this request stops right after it.
            let recovery = self.recovery.clone();
            return apart(async move { recovery.follow_checklist().await }).await;
        }
        let mut disputes = self.recovery.list_disputes().await?.into_iter();
        let dispute = disputes
            .find(|it| it.topic == topic && code_of(&it.statements) == code)
            .ok_or(MemberProblem::NoSuchDispute)?;
        let shared = self.devices.shared().await?.map(|shared| shared.topic);
        for statement in dispute.statements {
            let preferences = &self.devices.preferences;
            preferences.dismiss(shared.as_ref(), statement).await?;
        }
        Ok(())
    }
}
