//! Private topics: founding, invites, members and their keys, and who is online.

mod invites;
mod owner_keys;
mod presence;
mod roster;
