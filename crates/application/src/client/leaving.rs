//! The requests for topics that were left, and whether the others have heard of a change.

use kukuri_domain::TopicRef;

use super::{Local, Running};
use crate::{
    Failure,
    views::{HeardView, TopicView},
};

impl Local {
    pub(super) async fn erase_topic(&self, _topic: &TopicRef) -> Result<(), Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }

    pub(super) async fn heard(&self, _topic: &TopicRef) -> Result<HeardView, Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }

    pub(super) async fn unheard(&self) -> Result<Vec<HeardView>, Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }
}

impl Running {
    pub(super) async fn return_as_owner(&self, _topic: &TopicRef) -> Result<TopicView, Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }
}
