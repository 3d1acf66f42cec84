//! The requests about people.
//!
//! `profiles` sets the user's name and mutes authors. `contacts` lists the people whom the user knows, and keeps their
//! nicknames. `person` shows one person with their topics, and `authors` finds a person by a typed name or key.

mod authors;
mod contacts;
mod person;
mod profiles;
