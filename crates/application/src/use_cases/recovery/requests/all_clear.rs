//! The request by which the user ends the warning of a disputed key.

use kukuri_domain::TopicRef;

use crate::{Failure, catalogue::problems::MemberProblem, use_cases::context::Running};

impl Running {
    pub(crate) async fn give_all_clear(&self, topic: &TopicRef, code: &str) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let disputes = Box::pin(self.recovery.list_disputes()).await?;
        let dispute = disputes
            .iter()
            .find(|it| it.topic == topic && it.code() == code)
            .ok_or(MemberProblem::NoSuchDispute)?;
        let shared = self.devices.shared().await?.map(|shared| shared.topic);
        for statement in &dispute.statements {
            let preferences = &self.devices.preferences;
            preferences.dismiss(shared.as_ref(), *statement).await?;
        }
        Ok(())
    }
}
