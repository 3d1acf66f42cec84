//! The port through which a client reaches a node in another process.
//!
//! The crate `node` implements it with the control socket. Requests and answers cross it as JSON.

use std::fmt;

use async_trait::async_trait;
use kukuri_domain::{TopicRef, UnixMs};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{Pending, Request};
#[cfg(doc)]
use crate::Code;
use crate::{
    Failure,
    catalogue::problems::NodeProblem,
    use_cases::{context::Profile, lookup::scope::Scope},
    views::NodeEvent,
};

/// A connection to a node in another process. Its subscriptions end with it.
#[async_trait]
pub trait RemoteNode: Send + Sync + 'static {
    /// Sends a request and returns the node's answer.
    ///
    /// # Errors
    /// The node's failure, or [`Code::Closed`] if the connection is lost.
    async fn call(&self, request: Request, scope: Scope) -> Result<Value, Failure>;

    /// Subscribes to one topic, or to all.
    ///
    /// # Errors
    /// Those of [`call`](Self::call).
    async fn subscribe(
        &self,
        topic: Option<TopicRef>,
        scope: Scope,
    ) -> Result<Box<dyn RemoteEvents>, Failure>;

    /// The profile that the node named in its greeting.
    fn profile(&self) -> &Profile;

    /// Whether the node ends with the command that started it.
    fn is_brief(&self) -> bool;

    /// Whether the connection is lost.
    fn is_lost(&self) -> bool;

    /// The wall time.
    fn now(&self) -> UnixMs;
}

/// A subscription to a node in another process. Dropping it unsubscribes.
#[async_trait]
pub trait RemoteEvents: fmt::Debug + Send + Sync {
    /// The next event, or `Resync` in place of dropped ones; `None` when the node is gone. Cancel-safe.
    async fn next(&mut self) -> Option<NodeEvent>;
}

impl dyn RemoteNode {
    /// Sends a request and parses the answer.
    pub(super) fn request<A: DeserializeOwned>(
        &self,
        request: Request,
        scope: Scope,
    ) -> Pending<'_, A> {
        let answer = self.call(request, scope);
        Box::pin(async move { parse_answer(answer.await?) })
    }
}

/// Parses the answer of a node.
///
/// # Errors
/// [`Code::Protocol`] if it has another form.
pub fn parse_answer<A: DeserializeOwned>(answer: Value) -> Result<A, Failure> {
    serde_json::from_value(answer).map_err(|error| {
        let cause = error.to_string();
        NodeProblem::UnexpectedAnswer { cause }.into()
    })
}
