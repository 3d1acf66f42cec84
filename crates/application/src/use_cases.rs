//! The use cases: everything that a person can do with a profile, such as posting, inviting or making a backup.
//!
//! Each row of the request table in `client` names a method of one of the types in [`context`]. That method is written
//! in the module of its subject, and works through the engine and the ports. A *service* is a subject that also keeps
//! state or runs in the background while a node runs.
//!
//! | subject | what it has |
//! |---|---|
//! | [`messages`] | writing and reading, unread marks, notifications, receipts, and disappearing messages |
//! | [`talks`] | direct messages and personal invites |
//! | [`topics`] | joining, leaving, naming and syncing a topic, its view, and communities |
//! | [`membership`] | invites, members, admins and presence in private topics |
//! | [`values`] | the key-value store |
//! | [`files`] | attachments, their transfer and their storage |
//! | [`mailbox`] | delivery through Nostr relays |
//! | [`devices`] | pairing and syncing a person's devices, their browsers, and the recovery from a loss |
//! | [`account`] | keys, names, contacts and preferences |
//! | [`maintenance`] | backups, exports, checks and repairs |
//!
//! A subject's modules lie in several layers, each of which knows only those below it:
//!
//! | layer | modules |
//! |---|---|
//! | requests | [`messages::posts`], [`topics`], [`membership`] and others, and the `requests` of each service |
//! | shared reads | [`topics::views`] and [`messages::delivery`]; then [`lookup::scope`]; each service's `views`; and [`lookup`] |
//! | context | [`context`], which holds the services |
//! | services | [`files`], [`talks`], [`devices::recovery`] and others, without their `requests` and `views` |
//!
//! `context` holds the services, so a service must not import it in turn. Yet each service needs methods on the
//! context's types. Those are therefore in two submodules that belong to higher layers: `requests` does what the user
//! asks, and `views` adds the service's data to the answers of other subjects, such as a topic's view. A port that only
//! one use case needs is defined beside that use case.
//!
//! The use cases must never depend on `client`. Their modules form no cycle, by imports or by calls of the context's
//! methods.

pub(crate) mod account;
pub(crate) mod context;
pub(crate) mod devices;
pub mod files;
pub(crate) mod lookup;
pub mod mailbox;
pub(crate) mod maintenance;
pub(crate) mod membership;
pub(crate) mod messages;
pub(crate) mod talks;
pub(crate) mod topics;
pub(crate) mod values;
