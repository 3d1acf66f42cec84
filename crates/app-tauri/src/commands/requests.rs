//! The page's way to the requests of the control socket. The request table says which it may make.

use kukuri_domain::{TopicName, TopicRef};
use kukuri_node::{Failure, client::FrontEnd, control};
use serde_json::Value;
use tauri::State;

use super::Answer;
use crate::app::App;

/// Makes a request with the method and parameters of the control socket.
#[tauri::command]
pub async fn request(app: State<'_, App>, method: String, params: Value) -> Answer<Value> {
    check_typed_name(&method, &params)?;
    let request = control::request(&method, params)?;
    let client = app.client().await?;
    Ok(client.call_as(FrontEnd::Window, request).await?)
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
