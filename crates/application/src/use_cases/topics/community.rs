//! Communities: public topics that a founder moderates (ADR 0089, ADR 0098).
//!
//! **Roles follow only from the moderators' signed labels, and moderation removes nothing from the public topic
//! itself.**
//!
//! Anybody can call themselves the founder of a public topic, and each reader chooses whom to follow. The founder and
//! the moderators are the *hosts*. They and the people whom they have approved (*welcomed*) form the *circle*.
//! Everybody else is a *newcomer*, or is *hidden*.
//!
//! 1. A user founds a community, or chooses a founder to follow (`founder`). Somebody who joined by the topic's name
//!    alone is shown the founders whom they could follow (`offers`).
//! 2. The founder writes the *page*, an event with the topic's description and pinned posts, and names moderators.
//!    Hosts write *labels*, the events that approve or hide a person or a post (`moderate`).
//! 3. `engine::circle` copies the events of the circle's people into a second topic, the *circle topic*, which accepts
//!    no events from anybody else. Screens read that one, so a flood of spam does not bury the conversation.
//! 4. Readers see the page, the members and their own role. Hosts also see the waiting newcomers (`read`).
//! 5. `client::screening` removes what hidden people wrote from the answers and events that such screens get.

mod founder;
mod moderate;
mod offers;
mod read;
