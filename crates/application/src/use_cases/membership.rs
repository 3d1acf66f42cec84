//! The requests about the membership of private topics, which front ends send through `Client`.
//!
//! `invites` founds a topic, makes invites and accepts them. `roster` lists the members and the membership log, and
//! runs commands such as naming an admin. `removal` removes a person.
//! `owner_keys` exports and imports the key that controls a topic. `presence` says who
//! is online, typing or has read a post. The rules of membership are in `domain::roster` and `protocol::membership`;
//! these modules only resolve the topic, pass the command on and build the views.

mod invites;
mod owner_keys;
mod presence;
mod removal;
mod roster;
