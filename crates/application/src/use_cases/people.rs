//! Authors: their profiles and names, the user's contacts, and muting.

mod authors;
mod contacts;
mod person;
mod profiles;
