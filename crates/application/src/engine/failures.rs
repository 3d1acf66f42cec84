//! Converts the errors of the engine into [`Failure`]s, which have a code and a message for the user.

use super::{Engine, GroupError, JoinError, PostError, PrivateError, TopicClosed};
use crate::{
    Code, Failure,
    catalogue::problems::{FileProblem, MemberProblem, PostProblem},
    ports::{IdentityError, StoreTrouble},
};

impl Engine {
    /// Lets a loop over all topics skip one that was left meanwhile: returns `None` in place of that topic's "closed"
    /// error. If the whole node is stopping, the error is passed on.
    pub(crate) fn skip_ended<T>(
        &self,
        answer: Result<T, impl Into<Failure>>,
    ) -> Result<Option<T>, Failure> {
        match answer.map_err(Into::<Failure>::into) {
            Err(failure) if failure.code == Code::Closed && !self.inner.cancel.is_cancelled() => {
                Ok(None)
            }
            answer => answer.map(Some),
        }
    }
}

impl From<JoinError> for Failure {
    fn from(error: JoinError) -> Self {
        match error {
            JoinError::Store(error) => error.into(),
            JoinError::Network(error) => error.into(),
            JoinError::Stopping => Self::closed(),
        }
    }
}

impl From<GroupError> for Failure {
    fn from(error: GroupError) -> Self {
        match error {
            GroupError::Refused(refused) => refused.into(),
            GroupError::NotStored(trouble) => {
                Self::from(FileProblem::NotStored).code(match trouble {
                    StoreTrouble::DiskFull | StoreTrouble::DiskLow => Code::DiskFull,
                    StoreTrouble::ReadOnly => Code::ReadOnly,
                    StoreTrouble::Database => Code::Database,
                })
            }
            GroupError::Closed(error) => error.into(),
        }
    }
}

impl From<TopicClosed> for Failure {
    fn from(_: TopicClosed) -> Self {
        Self::closed()
    }
}

impl From<PostError> for Failure {
    fn from(error: PostError) -> Self {
        match error {
            PostError::Empty => PostProblem::EmptyPost.into(),
            PostError::NoEvent(id) => Self::no_event(id),
            PostError::Deleted(id) => PostProblem::PostDeleted { id }.into(),
            PostError::NoEntry(key) => PostProblem::NoEntry { key }.into(),
            PostError::Changed(key, Some(revision)) => {
                Self::from(PostProblem::EntryChanged { key, revision }).detail(revision.to_string())
            }
            PostError::Changed(key, None) => PostProblem::EntryGone { key }.into(),
            PostError::NotYours => PostProblem::NotYours.into(),
            PostError::NoReaction => PostProblem::InvalidReaction.into(),
            PostError::Shape(error) => error.into(),
            PostError::Refused(error) => error.into(),
            PostError::Waiting => MemberProblem::NotLetInYet.into(),
            PostError::NotAMember => MemberProblem::NotAMember.into(),
            PostError::DeviceRemoved => MemberProblem::DeviceRemoved.into(),
            PostError::Identity(IdentityError::Draft(error)) => error.into(),
            PostError::Identity(error) => Self::caused(PostProblem::PostNotSigned, &error),
            PostError::Store(error) => error.into(),
            PostError::Closed(error) => error.into(),
        }
    }
}

impl From<PrivateError> for Failure {
    fn from(error: PrivateError) -> Self {
        match error {
            PrivateError::Join(error) => error.into(),
            PrivateError::Group(error) => error.into(),
            PrivateError::Name(error) => error.into(),
        }
    }
}
