//! The request with which the user dismisses a warning about a possible thief in a private topic.
//!
//! There are two such warnings: devices of one person have removed each other (`disputes`), or people have joined by an
//! invite that a thief may have read. The request carries the warning's code, so it dismisses only the statements that
//! the user was shown. The dismissal is synced to the user's other devices.

use kukuri_domain::TopicRef;

use crate::{
    Failure,
    catalogue::problems::MemberProblem,
    use_cases::{context::Running, recovery::all_clear::code_of},
};

impl Running {
    pub(crate) async fn give_all_clear(&self, topic: &TopicRef, code: &str) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let disputes = self.recovery.list_disputes().await?;
        let disputed = disputes.into_iter().filter(|it| it.topic == topic);
        let joins = self.recovery.list_newcomers_joins(topic).await?;
        let statements = disputed
            .map(|it| it.statements)
            .chain([joins])
            .find(|statements| !statements.is_empty() && code_of(statements) == code)
            .ok_or(MemberProblem::NoSuchDispute)?;
        let shared = self.devices.shared().await?.map(|shared| shared.topic);
        for statement in statements {
            let preferences = &self.devices.preferences;
            preferences.dismiss(shared.as_ref(), statement).await?;
        }
        // A person who is now trusted may be the member whose confirmation the checklist has waited for.
        self.recovery.follow_checklist().await
    }
}
