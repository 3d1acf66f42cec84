//! One exchange with the members of a topic, for scripts that keep no node running.

use kukuri_domain::TopicRef;

use super::Running;
use crate::{Failure, views::SyncView};

impl Running {
    pub(super) async fn sync(
        &self,
        _topic: Option<&TopicRef>,
        _timeout_ms: u64,
    ) -> Result<Vec<SyncView>, Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }
}
