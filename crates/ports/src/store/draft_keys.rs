//! Where drafts are stored.
//!
//! A draft is an entry. Its key is one of these prefixes and its topic, and in a thread also a line break and the id
//! of the first post. The store needs to know that, because it erases drafts with their topic, and leaves those of a
//! topic with a timer out of a backup.

/// The prefix in the [`LOCAL_TOPIC`](super::LOCAL_TOPIC), before the id of the draft's topic. It begins with
/// `pending/` because releases up to 0.4.0 kept a draft there until they could share it.
pub const LOCAL: &str = "pending/topic-draft/";

/// The prefix under which releases up to 0.4.0 share a draft in the devices' topic, before the id of its topic.
pub const SHARED_BY_ID: &str = "topic-draft/";

/// The same before the name of its topic. The first builds of 0.1.0 know only this form.
pub const SHARED_BY_NAME: &str = "draft/";
