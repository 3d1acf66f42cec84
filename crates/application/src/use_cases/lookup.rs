//! The look-ups that every subject needs: which topic a request names, its roster, and what people are called.
//!
//! Must never know a subject, only the `context` and the records and services below that.

pub(crate) mod people;
pub(crate) mod rosters;
pub(crate) mod topics;
