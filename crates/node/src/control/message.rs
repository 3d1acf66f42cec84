//! The messages of the control protocol: JSON-RPC 2.0, one per line.

use kukuri_application::{
    catalogue::problems::{NodeProblem, NodeRemedy},
    views::NodeEvent,
};
use kukuri_domain::TopicRef;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use thiserror::Error;

use crate::{
    Failure,
    client::{Profile, Scope},
};

/// What `jsonrpc` has to say.
const VERSION: &str = "2.0";

/// A message to a node. One without `id` wants no answer.
#[derive(Debug, Deserialize)]
pub(crate) struct Message {
    pub(crate) id: Option<Value>,
    pub(crate) method: String,
    #[serde(default)]
    pub(crate) params: Value,
    /// What the name of a topic with a founder means.
    #[serde(default)]
    pub(crate) scope: Scope,
}

/// A request about the connection itself. All others are a [`Request`](crate::client::Request).
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ConnectionRequest {
    /// Comes first.
    Hello(Hello),
    Subscribe {
        /// To all topics when `None`.
        topic: Option<TopicRef>,
        /// Whether the client asks for the events of long operations.
        #[serde(default)]
        operations: bool,
        /// Whether it asks for the events of files.
        #[serde(default)]
        files: bool,
        /// Whether it asks for `unknown_to`.
        #[serde(default)]
        losses: bool,
        /// Whether it asks for operations of the kind `export`.
        #[serde(default)]
        exports: bool,
    },
    Unsubscribe {
        subscription: u64,
    },
    /// Asks a follower to stop its node.
    HandOver,
}

/// The greeting: the first request of a client, and its answer.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Hello {
    /// Protocol version of the sender.
    pub(crate) protocol: u32,
    /// Program and version of the sender.
    pub(crate) program: String,
    /// About the profile; only in the answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) profile: Option<Profile>,
    /// Whether the node ends with the command that it was started for; only in the answer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) brief: bool,
    /// Whether a follower started the node; only in the answer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) follower: bool,
}

/// The answer to [`ConnectionRequest::Subscribe`].
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Subscribed {
    pub(crate) subscription: u64,
}

/// What happened, as a node tells a subscriber.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct NoticeParams<Event = NodeEvent> {
    pub(crate) subscription: u64,
    pub(crate) event: Event,
}

/// The number that JSON-RPC 2.0 has for an unknown method.
const NO_SUCH_METHOD: i32 = -32_601;

/// Why a message was no request that can be fulfilled.
#[derive(Debug, Error)]
pub(crate) enum RpcError {
    #[error("the message is no JSON: {0}")]
    Parse(String),
    #[error("the message is no request: {0}")]
    Request(String),
    #[error("there is no method '{0}'")]
    Method(String),
    #[error("the parameters do not fit: {0}")]
    Params(String),
    #[error("{0}")]
    Failed(Failure),
}

impl RpcError {
    /// The number that JSON-RPC 2.0 has for it; -32000 is the first that is free for programs.
    fn number(&self) -> i32 {
        match self {
            RpcError::Parse(_) => -32_700,
            RpcError::Request(_) => -32_600,
            RpcError::Method(_) => NO_SUCH_METHOD,
            RpcError::Params(_) => -32_602,
            RpcError::Failed(_) => -32_000,
        }
    }

    pub(super) fn into_failure(self) -> Failure {
        match self {
            RpcError::Failed(error) => error,
            wrong => NodeProblem::InvalidRequest {
                cause: wrong.to_string(),
            }
            .into(),
        }
    }
}

/// Reads a line that a client sent.
pub(crate) fn parse_message(line: &str) -> Result<Message, RpcError> {
    let value: Value =
        serde_json::from_str(line).map_err(|error| RpcError::Parse(error.to_string()))?;
    if value.get("jsonrpc").and_then(Value::as_str) != Some(VERSION) {
        return Err(RpcError::Request(
            "\"jsonrpc\":\"2.0\" is missing".to_owned(),
        ));
    }
    serde_json::from_value(value).map_err(|error| RpcError::Request(error.to_string()))
}

/// A request as a line, without its end. Without `id` it wants no answer.
pub(crate) fn request_line(id: Option<u64>, request: &impl Serialize, scope: Scope) -> String {
    let (method, params) = match json!(request) {
        Value::Object(named) => named.into_iter().next().unwrap_or_default(),
        name => (name.as_str().unwrap_or_default().to_owned(), json!({})),
    };
    let mut message = json!({ "jsonrpc": VERSION, "method": method, "params": params });
    if let Some(id) = id {
        message["id"] = json!(id);
    }
    if scope != Scope::Plain {
        message["scope"] = json!(scope);
    }
    message.to_string()
}

/// What happened, as a line for a subscriber.
pub(crate) fn notice(params: &NoticeParams<impl Serialize>) -> String {
    // `json!` would build a tree of each event first.
    #[derive(Serialize)]
    struct Notice<'a, Event> {
        jsonrpc: &'a str,
        method: &'a str,
        params: &'a NoticeParams<Event>,
    }
    let notice = Notice {
        jsonrpc: VERSION,
        method: "event",
        params,
    };
    serde_json::to_string(&notice).expect("every view has a JSON form")
}

/// The answer to the request `id`.
pub(crate) fn answer(id: &Value, result: Result<Value, RpcError>) -> String {
    match result {
        Ok(result) => {
            // `json!` would copy the result.
            let mut answer = json!({ "jsonrpc": VERSION, "id": id });
            answer["result"] = result;
            serde_json::to_string(&answer).expect("a JSON value can be written")
        }
        Err(error) => {
            let number = error.number();
            let data = error.into_failure();
            let error = json!({ "code": number, "message": data.message, "data": data });
            json!({ "jsonrpc": VERSION, "id": id, "error": error }).to_string()
        }
    }
}

/// What a node sends, as a client reads it.
#[derive(Debug)]
pub(crate) enum Incoming {
    /// The answer to a request; without `id` the node could not tell which.
    Answer {
        id: Option<u64>,
        result: Result<Value, Failure>,
    },
    /// An event of a subscription.
    Event(Box<NoticeParams>),
}

/// Reads a line that a node sent.
///
/// # Errors
/// Why it is none of the two.
pub(crate) fn parse_incoming(line: &str) -> Result<Incoming, serde_json::Error> {
    #[derive(Deserialize)]
    struct Message {
        id: Option<u64>,
        result: Option<Value>,
        error: Option<Failed>,
        params: Option<NoticeParams>,
    }
    #[derive(Deserialize)]
    struct Failed {
        #[serde(default)]
        code: i32,
        message: String,
        data: Option<Failure>,
    }
    let message: Message = serde_json::from_str(line)?;
    if let Some(params) = message.params {
        return Ok(Incoming::Event(Box::new(params)));
    }
    let result = match message.error {
        Some(Failed {
            code,
            message,
            data,
        }) => {
            let failure = data.unwrap_or_else(|| Failure::unexpected(message));
            // A node that kept running through an update lacks the newer methods.
            Err(match code {
                NO_SUCH_METHOD => failure.remedy(NodeRemedy::RestartAfterUpgrade),
                _ => failure,
            })
        }
        None => Ok(message.result.unwrap_or_default()),
    };
    Ok(Incoming::Answer {
        id: message.id,
        result,
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use kukuri_application::catalogue::problems::FileProblem;

    use super::*;
    use crate::Code;
    use crate::client::Request;

    #[test]
    fn a_method_that_the_node_lacks_says_to_restart_it() {
        let line = r#"{"id":1,"error":{"code":-32601,"message":"there is no method 'pin.set'"}}"#;
        let Ok(Incoming::Answer {
            result: Err(failure),
            ..
        }) = parse_incoming(line)
        else {
            panic!("no error");
        };
        assert!(
            failure
                .hint
                .is_some_and(|hint| hint.contains("restart the node"))
        );
    }

    #[test]
    fn a_request_reads_back() {
        let post = Request::Post {
            topic: "lobby".parse().expect("a name"),
            text: "a\nb".to_owned(),
            reply_to: None,
            timer_ms: None,
            files: Vec::new(),
        };
        let line = request_line(Some(7), &post, Scope::Plain);
        assert!(!line.contains('\n'), "one message is one line");
        let read = parse_message(&line).expect("a message");
        assert_eq!(read.id, Some(json!(7)));
        assert_eq!(read.method, "post");
        assert_eq!(read.params["text"], "a\nb");
    }

    #[test]
    fn an_error_keeps_its_problem_causes_and_remedy() {
        let mut error = Failure::from(FileProblem::DiskFull);
        error.details.push("os error 28".to_owned());
        let line = answer(&json!(3), Err(RpcError::Failed(error.clone())));
        match parse_incoming(&line).expect("an answer") {
            Incoming::Answer { id, result } => {
                assert_eq!(id, Some(3));
                assert_eq!(result, Err(error));
            }
            other => panic!("expected an answer, got {other:?}"),
        }
    }

    #[test]
    fn a_code_of_a_newer_version_is_unexpected() {
        let line = r#"{"jsonrpc":"2.0","id":1,"error":{"code":-32000,"message":"m","data":{"code":"brand_new","message":"m"}}}"#;
        let Ok(Incoming::Answer {
            result: Err(error), ..
        }) = parse_incoming(line)
        else {
            panic!("expected an error");
        };
        assert_eq!(error.code, Code::Unexpected);
    }

    #[test]
    fn what_is_no_request_is_refused_with_its_number() {
        let number = |line: &str| {
            parse_message(line)
                .map(drop)
                .map_err(|error| error.number())
        };
        assert_eq!(number("{"), Err(-32_700));
        assert_eq!(number("[]"), Err(-32_600));
        assert_eq!(number(r#"{"jsonrpc":"1.0","method":"x"}"#), Err(-32_600));
        assert_eq!(number(r#"{"jsonrpc":"2.0"}"#), Err(-32_600));
        assert_eq!(number(r#"{"jsonrpc":"2.0","method":"x"}"#), Ok(()));
    }

    proptest! {
        #[test]
        fn parser_requests_and_answers_never_panic(line in ".*") {
            // Whether it is one does not matter, only that the question has an answer.
            prop_assert!(parse_message(&line).is_ok() || parse_message(&line).is_err());
            prop_assert!(parse_incoming(&line).is_ok() || parse_incoming(&line).is_err());
        }
    }
}
