//! The macro that turns the rows in `request.rs` into code.
//!
//! From each row it generates a variant of the enum `Request`, a typed method of `Client`, an arm of `Client::call`,
//! and a [`Method`] that describes the row. The method calls the use case if the profile is open in this process, and
//! otherwise sends the request to the node.

use futures_util::future::BoxFuture;
use serde::Serialize;
use serde_json::{Value, json};
use tracing::{Instrument as _, error_span};

use super::FrontEnd;
use crate::Failure;

/// The answer to a request, once it is awaited.
///
/// It is boxed so that this crate compiles each use case. The body of an `async fn` would become machine
/// code in every crate that calls it.
pub type Pending<'a, T> = BoxFuture<'a, Result<T, Failure>>;

/// A request as its row declares it. Tests generate the reference and the page's TypeScript types from it.
#[derive(Debug, Clone, Copy)]
pub struct Method {
    /// Its name on the control socket.
    pub name: &'static str,
    /// The name of its method of `Client`.
    pub function: &'static str,
    /// The front ends that may call it, beside the control socket.
    pub front_ends: &'static [FrontEnd],
    /// The lines of its documentation.
    pub docs: &'static [&'static str],
    /// Its parameters.
    pub params: Params,
    /// The Rust type of its answer.
    pub answer: &'static str,
}

/// The parameters of a method.
#[derive(Debug, Clone, Copy)]
pub enum Params {
    /// Their names and Rust types.
    Fields(&'static [(&'static str, &'static str)]),
    /// They are the fields of this Rust type.
    Query(&'static str),
}

/// Maps the type of a request's field to the type that the client's method takes, such as `String` to `&str`.
macro_rules! argument {
    (TopicRef) => { impl Into<TopicRef> };
    (String) => { &str };
    (Option<String>) => { Option<&str> };
    ($same:ty) => { $same };
}

/// Converts an argument of a client's method to the owned type that the request holds.
macro_rules! owned {
    ($given:ident: Option<String>) => {
        $given.map(str::to_owned)
    };
    ($given:ident: $other:ty) => {
        $given.into()
    };
}

/// Gives the topics that a parameter names, as a slice.
macro_rules! topics {
    ($given:ident: TopicRef) => {
        std::slice::from_ref($given)
    };
    ($given:ident: Option<TopicRef>) => {
        $given.as_slice()
    };
    ($given:ident: $other:ident $(<$inner:ident>)?) => {{
        // Any other type names none.
        let _ = $given;
        &[]
    }};
}

/// Generates the code for the table of requests. The last rule takes the table, and the rules with `@` are its helpers.
///
/// `$client` is present only in a row that is marked `(client)`, which is composed of other requests.
macro_rules! requests {
    (@params ($query:ident)) => { Params::Query(stringify!($query)) };
    (@params $($field:ident: $type:ty,)*) => {
        Params::Fields(&[$((stringify!($field), stringify!($type))),*])
    };
    (@is_composed) => { false };
    (@is_composed $client:ident) => { true };
    // An ordinary row calls its use case here, or sends the request to the node in another process.
    (@answer $this:ident $local:ident $scope:ident, $use_case:expr, $request:expr) => {{
        let $scope = $this.scope;
        match &$this.way {
            Way::Local($local) => Box::pin(async move { $use_case.await }),
            Way::Remote(remote) => remote.request($request, $scope),
        }
    }};
    // A composed row always runs in this process.
    (@answer $this:ident $local:ident $scope:ident $client:ident, $use_case:expr, $request:expr) => {{
        let $client = $this;
        Box::pin(async move { $use_case.await })
    }};
    (|$local:ident, $scope:ident| $(
        $(#[doc = $doc:literal])+
        $method:literal [$($front_end:ident),*] $variant:ident
        $({ $($(#[$serde:meta])* $field:ident: $type:ident $(<$inner:ident>)?),+ $(,)? })?
        $(($query:ident: $query_type:ident))?
        -> $answer:ty,
        $visibility:vis fn $function:ident $(($client:ident))? = $use_case:expr;
    )+) => {
        /// A request: its name is the method, its fields are the parameters.
        #[derive(serde::Serialize, serde::Deserialize)]
        #[expect(missing_docs, reason = "the methods of the client have them")]
        pub enum Request {$(
            #[serde(rename = $method)]
            $variant $({ $($(#[$serde])* $field: $type $(<$inner>)?),+ })? $(($query_type))?,
        )+}

        impl Request {
            /// All methods.
            pub const METHODS: &[Method] = &[$(Method {
                name: $method,
                function: stringify!($function),
                front_ends: &[$(FrontEnd::$front_end),*],
                docs: &[$($doc),+],
                params: requests!(@params $($($field: $type $(<$inner>)?,)+)? $(($query_type))?),
                answer: stringify!($answer),
            }),+];

            /// The name of its method.
            pub fn method(&self) -> &'static str {
                match self {$(Self::$variant { .. } => $method,)+}
            }

            /// Whether it consists of other requests.
            fn is_composed(&self) -> bool {
                match self {$(Self::$variant { .. } => requests!(@is_composed $($client)?),)+}
            }

            /// The topics that its parameters name.
            pub(super) fn topics(&self) -> Vec<TopicRef> {
                let mut topics = Vec::new();
                match self {$(
                    Self::$variant $({ $($field),+ })? $(($query))? => {
                        $($(topics.extend_from_slice(topics!($field: $type $(<$inner>)?));)+)?
                        $(topics.extend($query.topic().cloned());)?
                    }
                )+}
                topics
            }
        }

        /// One function for each row, which the typed method and [`Client::call`] share. None is generic, so
        /// each use case is compiled once, here.
        #[allow(clippy::too_many_arguments, reason = "one for each field of the request")]
        mod answers {
            use super::*;

            $(pub(super) fn $function(
                this: &Client,
                $($($field: $type $(<$inner>)?,)+)?
                $($query: $query_type)?
            ) -> Pending<'_, $answer> {
                let topics: &[&[TopicRef]] = &[
                    $($({
                        let $field = &$field;
                        topics!($field: $type $(<$inner>)?)
                    },)+)?
                    $($query.topic().map(std::slice::from_ref).unwrap_or_default(),)?
                ];
                // If a request names two topics, as `forward` does, the answer is about the last one, which is written
                // to.
                let topic = topics.concat().pop();
                let answer: Pending<'_, $answer> = requests!(
                    @answer this $local $scope $($client)?,
                    $use_case,
                    Request::$variant $({ $($field),+ })? $(($query))?
                );
                let answer = match topic {
                    Some(TopicRef::Name(_)) => $crate::client::table::with_similar_topics(this, answer),
                    _ => answer,
                };
                in_span($method, screened(this, $method, topic, answer))
            })+
        }

        impl Client {
            /// Makes any request, and returns the answer as JSON.
            ///
            /// # Errors
            /// Those of the request's method.
            pub fn call(&self, request: Request) -> Pending<'_, serde_json::Value> {
                // Pass on the JSON of another process unparsed, so that it keeps the fields that only a newer version
                // knows.
                if let Way::Remote(remote) = &self.way && !request.is_composed() {
                    return in_span(request.method(), remote.call(request, self.scope));
                }
                match request {$(
                    Request::$variant $({ $($field),+ })? $(($query))? => {
                        to_json(answers::$function(self, $($($field,)+)? $($query)?))
                    }
                )+}
            }

            $(
                $(#[doc = $doc])+
                #[allow(clippy::too_many_arguments, reason = "one for each field of the request")]
                $visibility fn $function(
                    &self,
                    $($($field: argument!($type $(<$inner>)?),)+)?
                    $($query: impl std::borrow::Borrow<$query_type>)?
                ) -> Pending<'_, $answer> {
                    answers::$function(
                        self,
                        $($(owned!($field: $type $(<$inner>)?),)+)?
                        $($query_type::clone($query.borrow()))?
                    )
                }
            )+
        }
    };
}

pub(super) use {argument, owned, requests, topics};

/// Runs a request in a span. Its parameters and the words of its failure may hold private names, so the log
/// gets neither.
pub(super) fn in_span<'a, T: 'a>(method: &'static str, answer: Pending<'a, T>) -> Pending<'a, T> {
    let logged = async move {
        let answer = answer.await;
        answer.inspect_err(|failure| tracing::debug!(code = ?failure.code, "a request failed"))
    };
    Box::pin(logged.instrument(error_span!("request", %method)))
}

/// Makes the failure for a topic that is not joined name the similar ones. A node in another process does that itself.
pub(super) fn with_similar_topics<'a, T: Send + 'a>(
    client: &'a super::Client,
    answer: Pending<'a, T>,
) -> Pending<'a, T> {
    let super::Way::Local(local) = &client.way else {
        return answer;
    };
    Box::pin(async move {
        let failure = match answer.await {
            Ok(answer) => return Ok(answer),
            Err(failure) => failure,
        };
        Err(local.stored().name_similar_topics(failure).await)
    })
}

/// Turns a typed answer into JSON.
pub(super) fn to_json<'a, T: Serialize + 'a>(answer: Pending<'a, T>) -> Pending<'a, Value> {
    Box::pin(async move { Ok(json!(answer.await?)) })
}
