//! The examples of mailboxes.

use kukuri_application::{
    ports::RelayError,
    views::{
        FileServerView, FileServersView, MailboxFailure, MailboxGap, MailboxPause, MailboxProposal,
        MailboxRelay, MailboxRelayState, MailboxView, SwitchedOnView, UnfitRelay,
    },
};
use kukuri_domain::mailbox::RelayUrl;

use super::{AT, author};

fn url() -> RelayUrl {
    "wss://relay.example".parse().expect("a URL")
}

fn relay(state: MailboxRelayState) -> MailboxRelay {
    let is_failing = state == MailboxRelayState::Failing;
    MailboxRelay {
        url: url(),
        state,
        is_inherited: is_failing,
        is_read: !is_failing,
        is_replaceable: is_failing,
        read_at: is_failing.then_some(AT),
        stored_at: is_failing.then_some(AT),
        failure: is_failing.then_some(MailboxFailure {
            error: RelayError::Silent,
            at: AT,
        }),
    }
}

fn file_server(state: MailboxRelayState) -> FileServerView {
    let relay = relay(state);
    FileServerView {
        url: "files.example".parse().expect("a URL"),
        worked_at: relay.stored_at,
        failure: relay.failure,
    }
}

/// A mailbox with every field, and a relay in each state.
fn paused(pause: MailboxPause) -> MailboxView {
    use MailboxRelayState::{Clearing, Failing, Idle, Reading, Ready, Sending};
    let proposal = MailboxProposal {
        by: author(None),
        relays: vec![url()],
    };
    MailboxView {
        relays: [Idle, Reading, Sending, Ready, Failing, Clearing]
            .map(relay)
            .into(),
        proposal: Some(proposal.clone()),
        declined: Some(proposal),
        is_off: true,
        missing: Some(vec![author(None)]),
        unaware: vec![author(None)],
        pause: Some(pause),
        waiting: 1,
        has_log: true,
        gap: Some(MailboxGap { from: AT, to: AT }),
        unsent: 1,
        left_out: 1,
        runs_twice: true,
        is_clock_doubted: true,
        files: Some(FileServersView {
            is_accepted: Some(true),
            servers: [Ready, Failing].map(file_server).into(),
            with_proposal: vec![file_server(Ready).url],
        }),
    }
}

pub(super) fn pauses() -> [MailboxView; 4] {
    use MailboxPause::{FloodedLog, LostDevice, Restored, TooManyDevices};
    [LostDevice, Restored, TooManyDevices, FloodedLog].map(paused)
}

/// An empty mailbox, and each error.
pub(super) fn switched_on() -> SwitchedOnView {
    let detail = || "some words".to_owned();
    let errors = [
        RelayError::NotAllowed,
        RelayError::FakeAddress,
        RelayError::SwitchedOff,
        RelayError::Unreachable { detail: detail() },
        RelayError::Closed,
        RelayError::Silent,
        RelayError::Refused { detail: detail() },
        RelayError::RateLimited,
        RelayError::NotKept,
        RelayError::KeepsOverwritten,
        RelayError::Flooding,
        RelayError::ClockDiffers,
    ];
    SwitchedOnView {
        mailbox: MailboxView::default(),
        unfit: errors.map(|error| UnfitRelay { url: url(), error }).into(),
    }
}
