//! How a [`Notice`](crate::views::Notice) reaches the user, on a desktop or on a phone: its words, and how
//! often.

mod pace;
mod words;

pub use pace::{Pacer, Subject};
pub use words::NoticeText;
