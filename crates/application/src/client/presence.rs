//! The requests for who is online and who is typing.

use kukuri_domain::TopicRef;

use super::{Running, members::group_of};
use crate::{Failure, views::PresenceView};

impl Running {
    pub(super) async fn presence(&self) -> Result<PresenceView, Failure> {
        Ok(self.engine.presence().view().await?)
    }

    pub(super) async fn set_typing(
        &self,
        topic: &TopicRef,
        is_typing: bool,
    ) -> Result<(), Failure> {
        group_of(&self.handle(topic).await?)?.set_typing(is_typing);
        Ok(())
    }

    pub(super) async fn share_typing(&self, is_on: bool) -> Result<(), Failure> {
        Ok(self.engine.presence().set_shares_typing(is_on).await?)
    }
}

#[cfg(test)]
mod tests;
