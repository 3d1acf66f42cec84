//! Public topics with a founder: founding, moderating, and reading the circle.

mod founder;
mod moderate;
pub(crate) mod read;
