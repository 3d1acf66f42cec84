//! The one place where problems and findings are worded, for every front end.
//!
//! A front end keeps no copy of these texts: it receives [`Words`] and shows the chosen language.

mod causes;
mod findings;
pub mod problems;

pub use kukuri_domain::language::{Language, Words};
use kukuri_domain::words;

pub use problems::{Problem, Remedy};
