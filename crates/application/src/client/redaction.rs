//! Removes the text of deleted posts from the JSON that the page gets.
//!
//! Until a deleted post is erased, the control socket and `--json` carry its whole signed event. The page checks no
//! signatures, and only needs to know where in the conversation a deleted post was.

use serde_json::{Map, Value, json};

/// The one tag that a deleted post keeps. It has the milliseconds of the post's time, by which posts are ordered.
const ORDER_TAG: &str = "ms";

/// The tag in which a quote carries a post of another topic.
const QUOTED_TAG: &str = "quoted";

/// Empties every deleted post in an answer or an event. Every quote loses its copy of the quoted post, which may be
/// deleted; the page shows `quote.post` instead, which is checked like any other post.
pub fn redact_deleted(json: &mut Value) {
    match json {
        Value::Array(items) => items.iter_mut().for_each(redact_deleted),
        Value::Object(fields) => {
            redact_post(fields);
            fields.values_mut().for_each(redact_deleted);
        }
        _ => {}
    }
}

/// Does nothing unless these are the fields of a [`PostView`](crate::views::PostView).
fn redact_post(post: &mut Map<String, Value>) {
    let is_deleted = post.get("deleted_at").is_some_and(|at| !at.is_null());
    // The new content is empty for a deleted post, and only the author's own words for a quote. Other posts stay as
    // they are.
    let words = post.get("quote").and_then(|quote| quote.get("words"));
    let content = match words {
        _ if is_deleted => json!(""),
        Some(words) => words.clone(),
        None => return,
    };
    let Some(Value::Object(event)) = post.get_mut("event") else {
        return;
    };
    event.insert("content".to_owned(), content);
    if let Some(Value::Array(tags)) = event.get_mut("tags") {
        tags.retain(|tag| {
            if is_deleted {
                tag[0] == ORDER_TAG
            } else {
                tag[0] != QUOTED_TAG
            }
        });
    }
    if is_deleted {
        post.extend(["edited", "quote"].map(|field| (field.to_owned(), Value::Null)));
    }
}
