//! The requests of the control socket that the page may make.
//!
//! Must never pass on a request that gives away a key or lets a device in: the page shows the posts of
//! strangers.

use kukuri_node::{Code, Failure, client::Request};
use serde_json::Value;
use tauri::State;

use super::Answer;
use crate::app::App;

/// The methods that the page may call.
pub const ALLOWED: &[&str] = &[
    "bookmark.add",
    "bookmark.list",
    "bookmark.remove",
    "delete",
    "device.list",
    "device.remove",
    "explain",
    "inbox",
    "kv.get",
    "kv.history",
    "kv.list",
    "kv.write",
    "look_again",
    "mark_read",
    "mute",
    "muted",
    "peers",
    "person",
    "post",
    "posts",
    "profile",
    "quote",
    "read",
    "request.accept",
    "request.decline",
    "request.list",
    "search",
    "set_profile",
    "status",
    "talk",
    "thread",
    "topic.accept",
    "topic.admin",
    "topic.invites",
    "topic.leave",
    "topic.leave_preview",
    "topic.list",
    "topic.log",
    "topic.members",
    "topic.remove",
    "topic.revoke",
    "unmute",
];

/// Makes a request with the method and parameters of the control socket.
#[tauri::command]
pub async fn request(app: State<'_, App>, method: String, params: Value) -> Answer<Value> {
    let request = allowed(&method, params)?;
    Ok(app.client().await?.call(request).await?)
}

fn allowed(method: &str, params: Value) -> Result<Request, Failure> {
    let request = kukuri_node::control::request(method, params)?;
    if !ALLOWED.contains(&method) {
        let message = format!("the window may not call {method}");
        return Err(Failure::new(Code::Refused, message));
    }
    Ok(request)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_page_reaches_no_owner_key_and_adds_no_device() {
        let id = "ab".repeat(32);
        let params = json!({ "topic": "home", "key": "k", "device": id, "peer_id": id });
        let refusal = |method| {
            allowed(method, params.clone())
                .err()
                .map(|error| error.code)
        };
        for method in [
            "topic.owner_key",
            "topic.take_owner_key",
            "topic.forget_owner_key",
            "device.add",
        ] {
            assert_eq!(refusal(method), Some(Code::Refused), "{method}");
        }
        assert_eq!(refusal("topic.members"), None);
        assert_eq!(refusal("no.such"), Some(Code::Request));
        assert_eq!(refusal("post"), Some(Code::Request), "it lacks the text");
    }
}
