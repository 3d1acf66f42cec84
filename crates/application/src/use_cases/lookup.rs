//! The look-ups that many use cases need: which topic a request names, who belongs to it, and what people are called.
//!
//! The other use cases call these first, to turn a request's arguments into a topic or a person. So this module must
//! never depend on any of them, or there would be a cycle. It depends only on `context`, and on the records and
//! services that `context` uses.
//!
//! `scope` builds on the look-ups, and decides which stored topics a request reads.

pub(crate) mod people;
pub(crate) mod rosters;
pub(crate) mod scope;
pub(crate) mod topics;
