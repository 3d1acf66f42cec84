//! Messages: writing and reading them, who has received them, and their end.
//!
//! - `posts` writes, reads and finds them, and `pins` pins them.
//! - `unread` decides what is new to the user, and `notifications` words the notification.
//! - `delivery` works out from the stored receipts who has a post. `receipt_queries` asks members for missing receipts,
//!   and `unconfirmed_posts` lists the posts that still lack some.
//! - `timer` makes messages disappear, and `erase_ended` removes deleted and expired messages and values from the disk.

pub(crate) mod delivery;
pub(crate) mod erase_ended;
pub mod notifications;
pub(crate) mod pins;
pub(crate) mod posts;
pub(crate) mod receipt_queries;
pub(crate) mod timer;
pub(crate) mod unconfirmed_posts;
pub(crate) mod unread;
