//! The request by which the user ends the warning of a disputed key, or of newcomers after a theft.

use kukuri_domain::TopicRef;

use crate::{
    Failure,
    catalogue::problems::MemberProblem,
    use_cases::{context::Running, recovery::all_clear::code_of},
};

impl Running {
    pub(crate) async fn give_all_clear(&self, topic: &TopicRef, code: &str) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let disputes = Box::pin(self.recovery.list_disputes()).await?;
        let disputed = disputes.into_iter().filter(|it| it.topic == topic);
        let joins = Box::pin(self.recovery.list_newcomers_joins(topic)).await?;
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
        // A newcomer may now be the witness that a line has waited for.
        Box::pin(self.recovery.follow_checklist()).await
    }
}
