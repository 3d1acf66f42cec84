//! The look-ups that every subject needs: which topic a request names, who belongs to it, and what people are called.
//!
//! The other use cases call these first, to turn a request's arguments into a topic or a person. So this module must
//! never know one of them. It knows only `context`, and the records and services below that.

pub(crate) mod people;
pub(crate) mod rosters;
pub(crate) mod topics;
