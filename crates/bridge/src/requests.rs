//! Checks what the user typed on the page, before it becomes a request.

use kukuri_domain::{TopicName, TopicRef, roster::SecretKind};
use kukuri_node::{Failure, client::Request, control};
use serde::Serialize;
use serde_json::Value;

/// The kind of a secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum FoundSecret {
    /// An invite to a private topic.
    Ticket,
    /// The text that adds a device.
    Pairing,
    /// The owner key of a private topic.
    OwnerKey,
}

impl FoundSecret {
    /// The kind of the first secret in a text, even if it is damaged.
    pub fn in_text(text: &str) -> Option<Self> {
        SecretKind::in_text(text).map(|kind| match kind {
            SecretKind::Ticket => Self::Ticket,
            SecretKind::Pairing => Self::Pairing,
            SecretKind::OwnerKey => Self::OwnerKey,
        })
    }
}

/// The request with the method and parameters of the control socket.
///
/// # Errors
/// If there is no such method, the parameters do not fit, or a typed name is no name.
pub fn parse(method: &str, params: Value) -> Result<Request, Failure> {
    check_typed_name(method, &params)?;
    control::request(method, params)
}

/// Refuses a name that the user typed with its own reason. The parser would only call the request malformed.
fn check_typed_name(method: &str, params: &Value) -> Result<(), Failure> {
    match (method, params["topic"].as_str(), params["name"].as_str()) {
        ("topic.join", Some(typed), _) => drop(typed.parse::<TopicRef>()?),
        ("topic.create", _, Some(typed)) => drop(typed.parse::<TopicName>()?),
        _ => {}
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_wrong_name_is_refused_with_its_reason() {
        let long = "x".repeat(500);
        let reason = Failure::from(long.parse::<TopicName>().expect_err("too long"));
        let params = json!({ "topic": long, "name": long });
        for method in ["topic.join", "topic.create"] {
            assert_eq!(check_typed_name(method, &params), Err(reason.clone()));
        }
        assert_eq!(
            check_typed_name("topic.create", &json!({ "name": "a" })),
            Ok(())
        );
    }
}
