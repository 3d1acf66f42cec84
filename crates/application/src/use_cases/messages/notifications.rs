//! Turns a [`Notice`](crate::views::Notice), the data about a new post or request, into a system notification.
//!
//! `words` writes its text, and `pace` limits how often one is shown. The desktop app and the push notifications for
//! browsers both use this, so that they say the same. `unread` decides which posts cause a notification.

mod pace;
mod words;

pub use pace::{Pacer, Subject};
pub use words::NoticeText;
