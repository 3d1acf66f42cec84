//! Public topics with a founder: founding, moderating, and reading the circle.

mod founder;
mod moderate;
mod offers;
mod read;
