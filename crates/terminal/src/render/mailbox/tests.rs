//! The lines about mailboxes, in both languages.

use kukuri_application::views::{
    AuthorView, FileServerView, FileServersView, MailboxFailure, MailboxGap, MailboxPause,
    Standing, TalkView,
};
use kukuri_domain::{AuthorId, peer::ConnectionState};

use super::*;
use crate::language::in_japanese;

const NOW: UnixMs = UnixMs(600_000);

fn person(name: &str) -> AuthorView {
    AuthorView {
        pubkey: AuthorId([2; 32]),
        name: Some(name.to_owned()),
    }
}

fn ready(url: &str) -> MailboxRelay {
    MailboxRelay {
        url: url.parse().expect("a URL"),
        state: MailboxRelayState::Ready,
        is_inherited: false,
        read_at: Some(UnixMs(0)),
        stored_at: Some(UnixMs(595_000)),
        failure: None,
        is_read: true,
        is_replaceable: false,
    }
}

fn refusing(url: &str) -> MailboxRelay {
    let detail = "full\x1b[2J".to_owned();
    MailboxRelay {
        state: MailboxRelayState::Failing,
        is_read: false,
        failure: Some(MailboxFailure {
            error: RelayError::Refused { detail },
            at: UnixMs(480_000),
        }),
        ..ready(url)
    }
}

fn on(relays: Vec<MailboxRelay>) -> MailboxView {
    MailboxView {
        relays,
        ..MailboxView::default()
    }
}

fn family(mailbox: &MailboxView) -> TopicView {
    TopicView {
        name: "family".parse().expect("a name"),
        state: Some(ConnectionState::Alone),
        mailbox: Some(Box::new(mailbox.clone())),
        ..crate::render::tests::topic()
    }
}

fn page_of(mailbox: &MailboxView) -> String {
    page(&family(mailbox), mailbox, NOW)
}

fn proposal() -> MailboxProposal {
    let urls = ["one.example", "wss://two.example/secret"];
    MailboxProposal {
        by: person("mika\x07"),
        relays: urls.map(|url| url.parse().expect("a URL")).into(),
    }
}

#[test]
fn the_page_says_what_each_server_last_did_and_who_is_missing() {
    let mailbox = MailboxView {
        missing: Some(vec![person("taro")]),
        waiting: 3,
        ..on(vec![ready("one.example"), refusing("ws://[::1]:7/~x")])
    };
    let expected = [
        "#family: the mailbox is on",
        "  wss://one.example  read 10 min ago, written 5 s ago",
        r#"  ws://[::1]:7/~x  failed 2 min ago: it refuses, saying "full\x1b[2J""#,
        "there is no sign that taro uses this mailbox",
        "parcels that wait for their turn, and go into the mailbox while kukuri runs: 3",
        r#"kukuri tries a failing server again by itself; to stop using it: kukuri topic mailbox family --drop "ws://[::1]:7/~x""#,
    ];
    assert_eq!(page_of(&mailbox), expected.join("\n"));
    let japanese = in_japanese(|| page_of(&mailbox));
    assert!(japanese.lines().all(|line| !line.is_ascii()), "{japanese}");
}

#[test]
fn a_proposal_names_its_author_its_hosts_and_both_answers() {
    let open = MailboxView {
        proposal: Some(proposal()),
        ..MailboxView::default()
    };
    let topic = family(&open);
    let everywhere = [
        page_of(&open),
        notices(&topic).concat(),
        status(&[topic], NOW).concat(),
    ];
    for shown in everywhere {
        for part in [
            r"mika\x07 suggests a mailbox on the servers one.example and two.example.",
            "They see your internet address, with whom you write, and when.",
            "use it: kukuri topic mailbox family --accept",
            "no: kukuri topic mailbox family --decline",
        ] {
            assert!(shown.contains(part), "{part}: {shown}");
        }
        assert!(!shown.contains("secret"), "{shown}");
    }
}

#[test]
fn a_declined_proposal_is_only_on_the_page() {
    let declined = MailboxView {
        declined: Some(proposal()),
        ..MailboxView::default()
    };
    let shown = page_of(&declined);
    assert_eq!(shown.lines().count(), 2, "{shown}");
    assert!(shown.ends_with("family --accept"), "{shown}");
    assert!(notices(&family(&declined)).is_empty());
    assert!(status(&[family(&declined)], NOW).is_empty());
}

#[test]
fn the_status_names_each_server_once_and_without_its_path() {
    let mailbox = on(vec![ready("one.example/secret"), refusing("two.example")]);
    let paused = MailboxView {
        pause: Some(MailboxPause::LostDevice),
        ..mailbox.clone()
    };
    let expected = [
        "mailbox server one.example: read 10 min ago, written 5 s ago",
        r#"warning: mailbox server two.example: failed 2 min ago: it refuses, saying "full\x1b[2J""#,
        "#family: your messages stay out of the mailbox: a lost device could read them there",
    ];
    assert_eq!(status(&[family(&mailbox), family(&paused)], NOW), expected);
}

/// A machine that has just joined with a shared secret gets the same pause as a restored one.
#[test]
fn a_device_that_has_met_no_member_is_not_simply_called_restored() {
    let paused = MailboxView {
        pause: Some(MailboxPause::Restored),
        ..on(vec![ready("one.example")])
    };
    let shown = status(&[family(&paused)], NOW).join("\n");
    assert!(
        shown.contains("is new to the topic or was restored"),
        "{shown}"
    );
}

#[test]
fn a_sync_is_in_step_only_with_servers_that_have_everything() {
    let first = |state, pause| {
        let relay = MailboxRelay {
            state,
            is_read: state != MailboxRelayState::Reading,
            ..ready("one.example")
        };
        let mailbox = MailboxView {
            pause,
            ..on(vec![relay])
        };
        synced(&mailbox).remove(0)
    };
    let read = "read the mailbox on one.example";
    assert_eq!(
        first(MailboxRelayState::Ready, None),
        "in sync with the mailbox on one.example"
    );
    assert_eq!(first(MailboxRelayState::Sending, None), read);
    assert_eq!(
        first(MailboxRelayState::Ready, Some(MailboxPause::Restored)),
        read
    );
    assert_eq!(
        first(MailboxRelayState::Reading, None),
        "mailbox server one.example: it has not answered yet"
    );
}

#[test]
fn a_device_says_whose_parcels_it_cannot_open() {
    let mailbox = MailboxView {
        unaware: vec![person("taro")],
        ..on(vec![ready("one.example")])
    };
    let shown = not_deposited(&mailbox);
    assert!(
        shown.contains("cannot open the messages of taro"),
        "{shown}"
    );
}

#[test]
fn one_working_server_is_enough_for_a_running_node() {
    let mixed = on(vec![ready("one.example"), refusing("two.example")]);
    assert_eq!(blocked(&mixed), None);
    let said = blocked(&on(vec![refusing("two.example")])).expect("a warning");
    assert!(said.contains("two.example: it refuses"), "{said}");
}

#[test]
fn a_talk_is_said_to_need_no_meeting_only_if_the_node_says_so() {
    let said = |opens| {
        let talk = TalkView {
            with: person("jun"),
            has_come: None,
            is_over: false,
            has_lost_device: false,
            words: None,
            message: None,
            lines: Vec::new(),
            earlier_lines: Vec::new(),
            hold: None,
            opens_by_mailbox: opens,
        };
        opens_by_mailbox(&TopicView {
            standing: Some(Standing::Waiting),
            talk: Some(talk),
            ..family(&on(vec![ready("one.example")]))
        })
    };
    assert_eq!(
        said(true).as_deref(),
        Some("If jun uses the mailbox too, you need not be online together to start.")
    );
    assert_eq!(said(false), None);
}

#[test]
fn the_command_that_undoes_a_browsers_change_holds_only_ids() {
    let evil = ready("wss://evil.example/secret").url;
    let change = MailboxChangeView {
        topic: "a;b".parse().expect("a name"),
        topic_id: kukuri_domain::TopicId([0xab; 32]),
        added: vec![evil.clone()],
        dropped: vec![ready("wss://one.example").url],
        declined: Vec::new(),
        is_switched_off: false,
        proposed: Some(vec![evil]),
    };
    let said = changed_by_browser("phone", "0badf00d", &change);
    let lines = Vec::from_iter(said.lines().map(str::trim));
    assert_eq!(
        lines[1..4],
        [
            "dropped one.example",
            "added evil.example",
            "suggested evil.example to the members"
        ]
    );
    let command = format!(
        ": kukuri topic mailbox id:{} --revert 0badf00d",
        change.topic_id.short()
    );
    assert!(said.ends_with(&command), "{said}");
}

#[test]
fn who_may_lack_messages_is_not_told_to_be_in_sync() {
    const NOON_MS: u64 = 1_799_928_000_000;
    let mailbox = MailboxView {
        gap: Some(MailboxGap {
            from: UnixMs(NOON_MS),
            to: UnixMs(NOON_MS + 14 * 86_400_000),
        }),
        left_out: 3,
        ..on(vec![ready("one.example")])
    };
    assert_eq!(synced(&mailbox), ["read the mailbox on one.example"]);
    let [gap, left_out] = &notices(&family(&mailbox))[..] else {
        panic!("two warnings");
    };
    assert!(
        gap.starts_with("messages from 2027-01-1")
            && gap.ends_with("topic mailbox family --dismiss"),
        "{gap}"
    );
    assert!(
        left_out.contains("not confirmed by everybody: 3 of your messages"),
        "{left_out}"
    );
}

#[test]
fn the_page_says_that_the_clock_may_be_ahead_only_if_it_is_doubted() {
    let sentence = "members may refuse your latest messages, because this device's clock may be ahead; switch on network time";
    let mut mailbox = on(vec![ready("one.example")]);
    assert!(!page_of(&mailbox).contains(sentence));
    mailbox.is_clock_doubted = true;
    assert!(page_of(&mailbox).contains(sentence));
}

#[test]
fn the_page_asks_about_file_servers_and_then_says_what_each_last_did() {
    let url = "https://files.example/secret".parse().expect("a URL");
    let server = FileServerView {
        url,
        worked_at: None,
        failure: refusing("one.example").failure,
    };
    let with_answer = |is_accepted| MailboxView {
        files: Some(FileServersView {
            is_accepted,
            servers: vec![server.clone()],
            with_proposal: vec![server.url.clone()],
        }),
        ..on(vec![ready("one.example")])
    };
    let [question] = &notices(&family(&with_answer(None)))[..] else {
        panic!("one question");
    };
    assert!(question.contains("files.example.") && question.ends_with("--decline"));
    assert!(page_of(&with_answer(Some(false))).ends_with("family --accept"));
    assert_eq!(notices(&family(&with_answer(Some(false)))), [""; 0]);
    let page = page_of(&with_answer(Some(true)));
    assert!(
        page.contains("secret  failed 2 min ago: it refuses"),
        "{page}"
    );
    assert!(!page.contains('\x1b'));

    let proposed = MailboxView {
        proposal: Some(proposal()),
        ..with_answer(None)
    };
    let [question] = &notices(&family(&proposed))[..] else {
        panic!("the proposal covers the file servers");
    };
    assert!(question.contains("files.example") && !question.contains("secret"));
}
