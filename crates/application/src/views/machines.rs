//! Converts the events of the protocol's two state machines, the session and discovery, into a [`TopicEvent`].
//!
//! A topic's actor does that before it passes them to the subscribers.

use kukuri_protocol::{discovery, session};

use super::{PostState, PostView, TopicEvent};

impl From<session::Event> for TopicEvent {
    fn from(event: session::Event) -> Self {
        use session::Event;
        match event {
            Event::Post {
                event,
                received_at,
                arrival,
            } => {
                let post = PostView::bare(event, received_at, PostState::default());
                Self::Post { post, arrival }
            }
            Event::PostChanged { id } => Self::PostChanged { id },
            Event::PostState { id, state } => Self::PostState { id, state },
            Event::Fetched { peer, new } => Self::Fetched { peer, new },
            Event::Progress { peer, fetched, of } => Self::Progress { peer, fetched, of },
            Event::Storage { stalled } => Self::Storage { stalled },
        }
    }
}

impl From<discovery::Event> for TopicEvent {
    fn from(event: discovery::Event) -> Self {
        use discovery::Event;
        match event {
            Event::PeerJoined {
                peer,
                found_by,
                after_ms,
                search_ms,
            } => Self::PeerJoined {
                peer,
                found_by,
                after_ms,
                search_ms,
            },
            Event::PeerLeft { peer } => Self::PeerLeft { peer },
            Event::State { state } => Self::State { state },
        }
    }
}
