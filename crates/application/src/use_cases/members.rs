//! Private topics: founding, invites, members and their keys, and who is online.

mod invites;
mod new_keys;
mod owner_keys;
mod presence;
pub(crate) mod roster;
