//! One value of each form that the window gets, as serde writes it, with the type that
//! `bindings.ts` gives it. The compiler of TypeScript holds the two against each other: `ts-rs`
//! reads the attributes of serde by itself, and some types name their form by hand.
//!
//! Owns the values, which mean nothing. Must never be read by the window.

mod files;
mod mailbox;

use std::fmt::Write as _;

use kukuri_application::{
    catalogue::{
        Language,
        causes::{Cause, Conclusion, Diagnosis},
        findings::{Finding, TopicRoom},
    },
    ports::{InboxReason, KeyStore, PostState, Reason, StoreError, StoreTrouble},
    views::{
        Access, Arrival, AttemptResult, AttemptView, AuthorView, BackupView, BookmarkView,
        CheckName, CheckResult, CheckView, ChecklistLine, ChecklistView, ChecksView, ContactView,
        Counters, Cure, DeliveryView, DeviceKind, DeviceRemovedView, DeviceView, DhtView,
        DiscoveryView, EarlierDeviceView, EditedView, EntryView, ExplainView, FlowView, FoundView,
        InStepView, InboxItemView, InviteView, KeyKind, LimitsView, LogEntryView, LogView, LogWhat,
        MdnsView, MemberChange, MemberView, MemberWarning, MembersView, MissingKeyView, NodeEvent,
        NotifyLevel, OpenedBackupView, OperationKind, OperationView, OtherCopyView, OutOfStepView,
        Outcome, OwnDeviceView, OwnDevicesView, PairedLinesView, PairingOffer, ParentState,
        ParentView, PeerView, PersonView, PostView, ProcessView, ProfileView, ProgressView,
        QuoteView, ReactionView, ReceiptsView, RecipientView, RelayView, RemovedDeviceView,
        RepliesView, RequestView, Role, SharedTextView, SourceReasons, SourceState, SourceView,
        StalledView, Standing, StatusView, Step, StillInView, TicketPreview, TicketView, TimerView,
        TopicEvent, TopicView, TrafficView,
    },
};
use kukuri_bridge::{AppError, news::NewsBatch, start::AppState, start::KeyStep};
use kukuri_domain::{
    AuthorId, ClockView, DeviceId, Epoch, EventId, Hlc, PeerAddress, PeerId, SignedEvent, TopicId,
    UnixMs,
    event::Reply,
    peer::{ConnectionState, FoundBy, PathKind, SourceKind},
    topic::Visibility,
    words,
};
use kukuri_node::{
    Code, Failure,
    client::{Entries, Posts},
    config::NetworkMode,
};
use serde::Serialize;

use crate::{
    forms::BackupsView,
    settings::{FetchSetting, SettingsView, Theme, WindowSettings},
};

const AT: UnixMs = UnixMs(1_795_253_201_114);

/// The whole file, for `target/bindings/examples.ts`.
pub(super) fn rendered() -> String {
    let mut file = Examples::default();
    file.add("AppError", error(true));
    file.add("AppState[]", states());
    file.add("Attached", files::attached(error(true)));
    file.add("BackupsView[]", backups());
    file.add("ChecksView", checks());
    file.add("ClockView[]", clocks());
    let contact = ContactView {
        author: author(None),
        nickname: Some("Oma".to_owned()),
        is_known: true,
        has_namesake: false,
    };
    file.add("ContactView", contact);
    file.add("DeviceRemovedView", removed());
    file.add("OpenedBackupView", opened_backup());
    file.add("Entries[]", entries());
    file.add("EntryView[]", writes());
    file.add("ExplainView", explain());
    file.add("ForgottenView", files::forgotten());
    file.add("FoundView[]", vec![found()]);
    file.add("InboxItemView[]", inbox());
    file.add("BookmarkView[]", bookmarks());
    file.add("TicketPreview", claims());
    file.add("InviteView[]", invites());
    file.add("LogView", log());
    file.add("MailboxView[]", mailbox::pauses());
    file.add("MembersView", members());
    let batch = NewsBatch {
        events: events(),
        named: Some("lobby".parse().expect("a name")),
        has_link: true,
        opens_inbox: true,
        ..NewsBatch::default()
    };
    file.add("NewsBatch", batch);
    file.add("OwnDevicesView", devices());
    let operation = OperationView {
        id: 1,
        kind: OperationKind::Backup,
        progress: ProgressView {
            step: Step::Copying,
            done: 7,
            total: 100,
            words: None,
        },
        is_finished: false,
    };
    file.add("OperationView", operation);
    let offer = PairingOffer {
        operation: 2,
        ticket: "kukuridevice1abc".to_owned(),
        expires_at: AT,
    };
    file.add("PairingOffer", offer);
    file.add("PeerView[]", peers());
    file.add("Posts", posts());
    file.add("ProfileView[]", profiles());
    file.add("PersonView[]", persons());
    let recipient = |at: Option<UnixMs>| RecipientView {
        author: author(None),
        has_it: at.is_some(),
        has_read: at.is_some(),
        at,
    };
    let receipts = ReceiptsView {
        delivery: Some(DeliveryView {
            is_in_mailbox: true,
            files: Some(kukuri_application::views::MailboxFiles::InMailbox),
            ..DeliveryView::private(1, 2)
        }),
        recipients: [Some(AT), None].map(recipient).into(),
    };
    file.add("ReceiptsView", receipts);
    file.add("RequestView[]", requests());
    file.add("SettingsView[]", settings());
    file.add("SwitchedOnView", mailbox::switched_on());
    file.add("TicketView", ticket());
    let imports = file.imports.join(", ");
    format!(
        "// Rust's JSON, written by the tests of kukuri-window. `npm run bindings` checks its types.\n\
         import type {{ {imports} }} from \"../../ui/src/ipc/bindings\";\n{}",
        file.text
    )
}

#[derive(Default)]
struct Examples {
    imports: Vec<&'static str>,
    text: String,
}

impl Examples {
    fn add(&mut self, ty: &'static str, value: impl Serialize) {
        let name = ty.trim_end_matches("[]");
        self.imports.push(name);
        let json = serde_json::to_string_pretty(&value).expect("it has a JSON form");
        let first = name[..1].to_lowercase();
        let rest = &name[1..];
        writeln!(self.text, "\nexport const {first}{rest}: {ty} = {json};").expect("a string");
    }
}

fn error(has_problem: bool) -> AppError {
    if has_problem {
        Failure::from(StoreError::Corrupt("a cause".into())).into()
    } else {
        // A node of another version sends only the English.
        let failure = Failure::new(Code::Busy, words!("a message", "メッセージ"));
        Failure {
            words: None,
            ..failure
        }
        .into()
    }
}

fn author(name: Option<&str>) -> AuthorView {
    AuthorView {
        pubkey: AuthorId([1; 32]),
        name: name.map(str::to_owned),
    }
}

fn backups() -> Vec<BackupsView> {
    let last = BackupView {
        file: "/media/usb/kukuri.backup".to_owned(),
        file_bytes: 7,
        made_at: AT,
        missing_keys: vec![MissingKeyView {
            topic: "lobby".parse().expect("a name"),
            key: KeyKind::Owner,
        }],
        files: None,
    };
    let view = |last| BackupsView {
        last,
        suggested: "kukuri.backup".to_owned(),
    };
    [None, Some(last)].map(view).into()
}

fn removed() -> DeviceRemovedView {
    DeviceRemovedView {
        peer_id: PeerId([2; 32]),
        topics: vec!["lobby".parse().expect("a name")],
        kept: Vec::new(),
        has_key_of: Vec::new(),
        is_closed: true,
    }
}

fn opened_backup() -> OpenedBackupView {
    let device = EarlierDeviceView {
        peer_id: PeerId([2; 32]),
        device: DeviceId([3; 32]),
        name: Some("laptop".to_owned()),
        made_backup: true,
        topics: vec!["lobby".parse().expect("a name")],
    };
    OpenedBackupView {
        file: "/media/usb/kukuri.backup".to_owned(),
        author: author(Some("Mika")),
        made_at: AT,
        topics: 7,
        private_topics: 2,
        posts: 18_204,
        devices: vec![device],
        files: None,
    }
}

fn devices() -> OwnDevicesView {
    let device = |at: Option<UnixMs>| OwnDeviceView {
        peer_id: PeerId([2; 32]),
        device: DeviceId([3; 32]),
        is_this: at.is_none(),
        since: at,
        last_seen: at,
        topics: Vec::new(),
        lacks: at.map(|_| 1),
        name: at.map(|_| "laptop".to_owned()),
        kind: at.map(|_| DeviceKind::Full),
        only_owner_keys: Vec::from_iter(at.map(|_| "family".parse().expect("a name"))),
        has_no_owner_keys: false,
    };
    OwnDevicesView {
        devices: [None, Some(AT)].map(device).into(),
        topics: 1,
        can_add: true,
        is_closed: false,
        is_removed: false,
        paired_at: Some(AT),
        checklist: ChecklistView {
            removed: vec![RemovedDeviceView {
                peer_id: PeerId([4; 32]),
                name: None,
                is_wiped: false,
                has_no_owner_keys: false,
            }],
            unpaired: vec![PeerId([5; 32])],
            reported_on: Some(PeerId([5; 32])),
            lines: vec![ChecklistLine {
                topic: "lobby".parse().expect("a name"),
                topic_id: TopicId([3; 32]),
                has_shared_secret: true,
                cure: Cure::TalkAnew {
                    with: author(None).pubkey,
                },
                heard: vec![author(None)],
                unheard: vec![author(None)],
                awaits_own_devices: true,
                robbed: vec![author(None)],
                is_quiet: false,
                open_invites: Some(kukuri_application::views::OpenInvites {
                    count: 1,
                    can_revoke: false,
                    admins: vec![author(None)],
                }),
                newcomers: vec![author(None)],
                all_clear: Some("3f3f3f3f3f3f3f3f".to_owned()),
                named: vec![kukuri_application::views::NamedMember {
                    person: author(None),
                    invited_by: Some(author(None)),
                }],
                has_mailbox: true,
                is_left: true,
                can_end: true,
                is_ended: true,
                replacement: Some(kukuri_application::views::Replacement::Phone {
                    people: vec![author(None)],
                    words: "able acorn actor adobe agent".to_owned(),
                }),
            }],
            open_requests: vec![author(None).pubkey],
            renewed_talks: vec![kukuri_application::views::RenewedTalkView {
                with: author(None),
                words: "able acorn actor adobe agent".to_owned(),
            }],
            elsewhere: vec![PairedLinesView {
                peer_id: PeerId([6; 32]),
                lines: Vec::new(),
            }],
            still_in: vec![StillInView {
                topic: "lobby".parse().expect("a name"),
                topic_id: TopicId([3; 32]),
                person: author(None),
                peer_id: PeerId([7; 32]),
                removed_in: "family".parse().expect("a name"),
            }],
            disputes: vec![kukuri_application::views::DisputeView {
                topic: "lobby".parse().expect("a name"),
                topic_id: TopicId([3; 32]),
                person: author(None),
                is_own: false,
                devices: vec![PeerId([8; 32])],
                people: vec![author(None)],
                code: "3f3f3f3f3f3f3f3f".to_owned(),
            }],
            is_locked_out: true,
            is_backed_up: Some(false),
        },
    }
}

fn checks() -> ChecksView {
    use CheckResult::{Fails, Ok, Skipped, Warn};
    let check = |(result, name, finding): (_, _, Finding)| CheckView::new(name, result, finding, 1);
    let sound = Finding::DatabaseSound {
        size: "1 MiB".to_owned(),
        largest: Some(TopicRoom {
            topic: "lobby".parse().expect("a name"),
            stored: "1 KiB".to_owned(),
            most: "1 GiB".to_owned(),
        }),
    };
    let why = Reason::NoInterface;
    let checks = [
        (Ok, CheckName::Database, sound),
        (Warn, CheckName::Lan, Finding::NoMulticast { why }),
        (Fails, CheckName::Udp, Finding::UdpBlocked),
        (Skipped, CheckName::Node, Finding::NoNode),
    ];
    ChecksView {
        checks: checks.map(check).to_vec(),
        conclusion: Some(Diagnosis::from(Cause::UdpBlocked)).into(),
    }
}

fn states() -> Vec<AppState> {
    let blocked = |keys| AppState::Blocked {
        error: error(false),
        keys,
    };
    let type_passphrase = |passphrase_file: Option<&str>| KeyStep::TypePassphrase {
        vault: "/a/vault".to_owned(),
        passphrase_file: passphrase_file.map(str::to_owned),
    };
    let keep_in_file = KeyStep::KeepInFile {
        passphrase_file: "/a/path".to_owned(),
    };
    let ready = |attached_to| AppState::Ready {
        status: Box::new(status(attached_to)),
        attached_to,
        topic: attached_to.map(|_| "lobby".parse().expect("a name")),
    };
    let first = |key_store| AppState::FirstStart {
        author: author(None),
        key_store,
        suggested: ["one", "two"]
            .map(|name| name.parse().expect("a name"))
            .to_vec(),
    };
    vec![
        blocked(None),
        blocked(Some(keep_in_file)),
        blocked(Some(type_passphrase(None))),
        blocked(Some(type_passphrase(Some("/a/path")))),
        first(KeyStore::Os),
        first(KeyStore::File),
        first(KeyStore::Memory),
        ready(None),
        ready(Some(7)),
    ]
}

fn status(pid: Option<u32>) -> StatusView {
    let relay = "https://relay.example";
    StatusView {
        version: "0.0.0".to_owned(),
        profile: "default".to_owned(),
        author: author(Some("a name")),
        peer_id: PeerId([2; 32]),
        key_store: KeyStore::Os,
        pid,
        uptime_ms: 1,
        listen: vec!["127.0.0.1:1".parse().expect("an address")],
        addresses: vec![
            PeerAddress::Ip("[::1]:1".parse().expect("an address")),
            PeerAddress::Relay(relay.to_owned()),
        ],
        topics: vec![topic(None), topic(Some(ConnectionState::Joined))],
        discovery: DiscoveryView {
            dht: DhtView {
                enabled: true,
                bootstrapped: true,
                table_nodes: 1,
                traffic: TrafficView::default(),
            },
            mdns: MdnsView { enabled: true },
            relay: RelayView::default(),
        },
        clock: ClockView::default(),
        warnings: Vec::new(),
        other_copy: pid.map(|_| OtherCopyView {
            address: "10.0.0.2:1".to_owned(),
            seen_at: UnixMs(1),
        }),
        traffic: TrafficView::default(),
        process: ProcessView::default(),
    }
}

/// Members who are right, one who is not, and two clocks of which one is wrong; and each effect.
fn clocks() -> [ClockView; 3] {
    const HOUR_MS: i64 = 3_600_000;
    [
        ClockView::of(vec![-HOUR_MS, -HOUR_MS], Some(false)),
        ClockView::of(vec![HOUR_MS, 0], None),
        ClockView::of(vec![60_000], None),
    ]
}

fn topic(state: Option<ConnectionState>) -> TopicView {
    let is_known = state.is_some();
    let timer = (!is_known).then(|| {
        Box::new(TimerView {
            duration_ms: 86_400_000,
            by: author(None),
            revision: EventId([4; 32]),
            missed_posts: vec![EventId([5; 32])],
        })
    });
    let shared_text = (!is_known).then(|| {
        Box::new(SharedTextView {
            text: "Sato Family".to_owned(),
            by: author(None),
            revision: EventId([4; 32]),
        })
    });
    TopicView {
        name: "lobby".parse().expect("a name"),
        id: TopicId([3; 32]),
        joining: (!is_known).then(|| {
            Box::new(kukuri_application::views::JoiningView {
                inviter: author(None),
                words: "one two".to_owned(),
                is_kept: true,
                is_in_mailbox: true,
                is_no_longer_valid: false,
                has_expired: false,
            })
        }),
        invite_news: (!is_known).then(|| {
            Box::new(kukuri_application::views::InviteNewsView {
                admitted: vec![author(None)],
                is_in_mailbox: true,
                outdated: vec![EventId([4; 32])],
                shut_out: vec![author(None)],
            })
        }),
        visibility: if is_known {
            Visibility::Public
        } else {
            Visibility::Private
        },
        epoch: Epoch(1),
        has_shared_secret: false,
        standing: None,
        talk: None,
        founder: None,
        replaced: None,
        replaces: None,
        mailbox: (!is_known).then(Box::default),
        timer: timer.clone(),
        timer_change: timer,
        expired_unconfirmed: is_known.into(),
        circle_id: None,
        title: is_known.then(|| "Hall".to_owned()),
        original_title: is_known.then(|| "Lobby".to_owned()),
        shared_title: shared_text.clone(),
        description: shared_text,
        notify: is_known.then_some(NotifyLevel::Mine),
        is_marked_unread: false,
        last_post: (!is_known).then(|| Box::new(bare_post())),
        state,
        neighbours: 1,
        posts: 1,
        unread: 1,
        late: is_known.into(),
        dated_ahead: is_known.into(),
        last_post_at: is_known.then_some(AT),
        complete_since: is_known.then_some(AT),
        stored_bytes: 1,
        spared_bytes: 0,
        current_bytes: 0,
        ceiling_bytes: is_known.then_some(1),
        fingerprint: is_known.then(|| "ab".to_owned()),
        complete_with: is_known.then_some(1),
        out_of_step: Vec::from_iter(is_known.then_some(OutOfStepView {
            author: None,
            peer: PeerId([3; 32]),
            last: UnixMs(1),
        })),
        in_step: vec![InStepView {
            author: None,
            peer: PeerId([7; 32]),
            since: AT,
            last: AT,
        }],
        stalled: is_known.then_some(stalled(StoreTrouble::DiskFull)),
        limits: LimitsView::reached(is_known, is_known),
        clock: ClockView::default(),
        counters: Counters::default(),
        flow: FlowView::default(),
    }
}

fn requests() -> Vec<RequestView> {
    let request = |invited_to: Option<&str>| RequestView {
        id: EventId([5; 32]),
        by: author(Some("a name")),
        topic: "lobby".parse().expect("a name"),
        topic_id: TopicId([3; 32]),
        invited_to: invited_to.map(|name| name.parse().expect("a name")),
        at: AT,
        expires_at: AT,
        invited_to_title: invited_to.map(|_| "A title".to_owned()),
        is_known: invited_to.is_none(),
        anew_words: invited_to.is_none().then(|| "one two".to_owned()),
        message: None,
        lines: Vec::new(),
        role: None,
    };
    vec![request(None), request(Some("den"))]
}

fn stalled(reason: StoreTrouble) -> StalledView {
    StalledView { reason, since: AT }
}

fn explain() -> ExplainView {
    use AttemptResult::{Failed, Found, Nothing, Published, Running, Skipped, TimedOut};
    let results = [
        Running, Found, Nothing, Failed, TimedOut, Published, Skipped,
    ];
    let attempt = |result| AttemptView {
        source: SourceKind::Dht,
        peer: (result == Found).then_some(PeerId([2; 32])),
        started_at: AT,
        started_after_ms: 1,
        took_ms: (result != Running).then_some(1),
        result,
        detail: "words".to_owned(),
        reason: (result == Failed).then(|| Reason::Failed {
            why: Box::new(Reason::other("words")),
        }),
        words: (result == Failed).then(|| Reason::TimedOut.words()),
    };
    let source = |source| {
        let state = SourceState::TriedAt { after_ms: 1 };
        let peers = vec![PeerId([2; 32])];
        let result = vec![Reason::NoRecord, Reason::Reached { peers }];
        SourceView::new(source, true, SourceReasons { state, result })
    };
    ExplainView {
        topic: topic(None),
        state: Some(ConnectionState::Alone),
        sources: SourceKind::ALL.into_iter().map(source).collect(),
        attempts: results.into_iter().map(attempt).collect(),
        peers: peers(),
        conclusion: Conclusion::default(),
    }
}

fn peers() -> Vec<PeerView> {
    use FoundBy::{Bootstrap, Dht, Inbound, Known, Manual, Mdns, Neighbour, Ticket};
    let paths = [
        PathKind::Direct,
        PathKind::Relay,
        PathKind::Lan,
        PathKind::None,
    ];
    let ways = [
        Ticket, Known, Mdns, Dht, Bootstrap, Manual, Neighbour, Inbound,
    ];
    let peer = |(path, found_by): (PathKind, FoundBy)| {
        let is_known = path != PathKind::None;
        PeerView {
            id: PeerId([2; 32]),
            author: is_known.then(|| author(Some("a name"))),
            name: is_known.then(|| "a name".to_owned()),
            path,
            rtt_ms: is_known.then_some(1),
            clock_skew_ms: is_known.then_some(-1),
            found_by,
            found_after_ms: 1,
            search_ms: Some(1),
            topics: vec!["lobby".parse().expect("a name")],
            topic_ids: vec![TopicId([3; 32])],
            connected_at: AT,
        }
    };
    let ways = ways.into_iter().enumerate();
    ways.map(|(at, way)| peer((paths[at % paths.len()], way)))
        .collect()
}

fn bare_post() -> PostView {
    let text = format!(
        r#"{{"id":"{}","pubkey":"{}","created_at":1795253201,"kind":1,"tags":[["t","lobby"],["ms","114"]],"content":"words","sig":"{}"}}"#,
        "0a".repeat(32),
        AuthorId([1; 32]),
        "0b".repeat(64),
    );
    let event = SignedEvent::from_json(&text).expect("an event");
    let state = PostState {
        sent_to: 1,
        held_by: 1,
    };
    PostView::bare(event, AT, state)
}

fn full_post() -> PostView {
    let own = |own| ReactionView {
        content: "+".to_owned(),
        count: 1,
        own,
        by: vec![author(None)],
    };
    PostView {
        reply: Some(Reply {
            root: EventId([4; 32]),
            parent: EventId([5; 32]),
        }),
        replies: RepliesView {
            count: 1,
            last_at: Some(AT),
            last_by: Some(author(None)),
        },
        reactions: vec![own(None), own(Some(EventId([6; 32])))],
        deleted_at: Some(AT),
        expires_at: Some(AT),
        edited: Some(EditedView {
            id: EventId([7; 32]),
            text: "other words".to_owned(),
            at: AT,
        }),
        bookmarked_at: Some(AT),
        quote: Some(QuoteView {
            id: EventId([9; 32]),
            words: "words".to_owned(),
            from: Some("cats".parse().expect("a name")),
            post: Some(Box::new(bare_post())),
            is_muted: false,
            hidden_by: bare_post().author.into(),
        }),
        parent: Some(ParentView {
            state: ParentState::Here,
            author: Some(author(None)),
            line: "words".to_owned(),
            expires_at: Some(AT),
            files: Vec::new(),
        }),
        delivery: Some(DeliveryView::public(true)),
        files: vec![files::picture()],
        external_files: vec!["a url".to_owned()],
        earlier_topic_id: Some(TopicId([4; 32])),
        is_erased: true,
        is_undelivered: true,
        is_doubtful: true,
        has_missed_timer: true,
        ..bare_post()
    }
}

fn inbox() -> Vec<InboxItemView> {
    use InboxReason::{Answer, Mention, Quote, Reaction, Thread};
    let item = |reason| InboxItemView {
        topic: "lobby".parse().expect("a name"),
        topic_id: TopicId([3; 32]),
        reason,
        at: AT,
        by: author(Some("Mika")),
        others: u32::from(reason == Reaction),
        reaction: (reason == Reaction).then(|| "+".to_owned()),
        post: found().post,
        id: "0a0a0a0a0a0a0a0a".to_owned(),
        is_new: true,
    };
    [Mention, Answer, Thread, Quote, Reaction].map(item).into()
}

fn bookmarks() -> Vec<BookmarkView> {
    let bookmark = |post| BookmarkView {
        topic: "lobby".parse().expect("a name"),
        topic_id: TopicId([3; 32]),
        id: EventId([8; 32]),
        at: AT,
        post,
    };
    [None, Some(full_post())].map(bookmark).into()
}

fn found() -> FoundView {
    FoundView {
        topic: "lobby".parse().expect("a name"),
        topic_id: TopicId([3; 32]),
        post: full_post(),
        matches: vec![0..2, 3..5],
    }
}

fn posts() -> Posts {
    Posts {
        earlier: Vec::new(),
        topic: topic(Some(ConnectionState::Syncing)),
        posts: vec![bare_post(), full_post()],
    }
}

fn claims() -> TicketPreview {
    TicketPreview {
        title: Some("A title".to_owned()),
        topic: "lobby".parse().expect("a name"),
        spelling: Some("Lobby".to_owned()),
        inviter: author(None),
        once: true,
        expires_at: Some(AT),
        words: "one two".to_owned(),
        relays: vec!["wss://one.example".parse().expect("a URL")],
        is_kept: true,
        is_cut: true,
        replaces: Some(kukuri_application::views::RecreatedTopic {
            topic: "lobby".parse().expect("a name"),
            topic_id: TopicId([3; 32]),
        }),
    }
}

fn invites() -> Vec<InviteView> {
    let invite = |once| InviteView {
        id: EventId([4; 32]),
        by: author(Some("a name")),
        at: AT,
        once,
        expires_at: once.then_some(AT),
        used_by: vec![author(None)],
        to: once.then(|| author(None)),
        label: once.then(|| "for Oma".to_owned()),
        words: (!once).then(|| "heron weir lamp plum kite".to_owned()),
        is_closed: once,
        is_kept: once,
    };
    vec![invite(true), invite(false)]
}

fn ticket() -> TicketView {
    TicketView {
        ticket: "kukuri1".to_owned(),
        id: EventId([4; 32]),
        once: true,
        expires_at: Some(AT),
        words: "one two".to_owned(),
        has_meeting_place: true,
        is_kept: true,
    }
}

fn members() -> MembersView {
    let device = |last_seen| DeviceView {
        peer_id: PeerId([2; 32]),
        since: AT,
        last_seen,
        secret_since: last_seen,
    };
    let member = |role| MemberView {
        author: author(Some("a name")),
        role,
        since: AT,
        devices: vec![device(None), device(Some(AT))],
    };
    MembersView {
        left: vec![author(None)],
        locked_out: vec![author(None)],
        access: Some(Access::KeyElsewhere),
        warnings: vec![
            MemberWarning::OverQuota {
                member: author(None),
            },
            MemberWarning::InviteReused {
                members: vec![author(None)],
            },
            MemberWarning::Stranger {
                peer_id: PeerId([2; 32]),
            },
        ],
        loss_warnings: vec![
            MemberWarning::UnknownTo {
                member: author(None),
            },
            MemberWarning::Unanswered,
            MemberWarning::ReturnWaits,
        ],
        members: [Role::Owner, Role::Admin, Role::Member]
            .map(member)
            .to_vec(),
    }
}

fn log() -> LogView {
    let invite = Some(EventId([4; 32]));
    let peer_id = PeerId([2; 32]);
    let member = Some(author(None));
    let expires_at = Some(AT);
    let whats = [
        LogWhat::Founded,
        LogWhat::NamedAdmin {
            member: member.clone(),
        },
        LogWhat::Removed { member },
        LogWhat::Invited {
            once: true,
            expires_at,
        },
        LogWhat::Withdrew {
            invite,
            is_used: true,
        },
        LogWhat::Joined {
            invite,
            is_refused: false,
        },
        LogWhat::AddedDevice { peer_id },
        LogWhat::PutOutDevice { peer_id: None },
        LogWhat::NewSecret,
    ];
    let entry = |what| LogEntryView {
        id: EventId([5; 32]),
        at: AT,
        by: Some(author(Some("a name"))),
        device: Some(peer_id),
        by_owner_key: matches!(what, LogWhat::NamedAdmin { .. }),
        is_void: matches!(what, LogWhat::Removed { .. }),
        what,
    };
    LogView {
        log: whats.map(entry).to_vec(),
    }
}

/// A text that has ended, bytes, and a deletion.
fn writes() -> Vec<EntryView> {
    let write = |value: Option<&str>, value_base64: Option<&str>, outcome| EntryView {
        key: "config/colour".parse().expect("a key"),
        value: value.map(str::to_owned),
        value_base64: value_base64.map(str::to_owned),
        file: value.map(|_| Box::new(files::picture())),
        revision: EventId([4; 32]),
        author: author(Some("a name")),
        clock: Hlc {
            ms: AT.0,
            counter: 1,
        },
        written_at: AT,
        expires_at: value.map(|_| AT),
        received_at: AT,
        state: PostState::default(),
        outcome,
        is_copy: value_base64.is_some(),
        is_repair: value_base64.is_some(),
        is_after_removal: value_base64.is_some(),
    };
    vec![
        write(Some("indigo"), None, Outcome::Won),
        write(None, Some("/wA="), Outcome::Lost),
        write(None, None, Outcome::Deleted),
    ]
}

fn entries() -> Vec<Entries> {
    let page = |next: Option<&str>| Entries {
        entries: writes(),
        next: next.map(|key| key.parse().expect("a key")),
    };
    vec![page(None), page(Some("config/font"))]
}

fn persons() -> Vec<PersonView> {
    let person = |about: Option<&str>| PersonView {
        author: author(Some("a name")),
        about: about.map(str::to_owned),
        topics: vec!["lobby".parse().expect("a name")],
        topic_ids: vec![TopicId([3; 32])],
        is_muted: about.is_some(),
        is_unreachable: about.is_some(),
    };
    vec![person(None), person(Some("words"))]
}

fn profiles() -> Vec<ProfileView> {
    let profile = |about: Option<&str>| ProfileView {
        author: author(None),
        about: about.map(str::to_owned),
    };
    vec![profile(None), profile(Some("words"))]
}

fn events() -> Vec<NodeEvent> {
    use ConnectionState::{Alone, Connecting, Discovering, Joined, Listening, Starting, Syncing};
    let peer = PeerId([2; 32]);
    let id = EventId([4; 32]);
    let post = |arrival| TopicEvent::Post {
        post: full_post(),
        arrival,
    };
    let mut events = vec![
        post(Arrival::Local),
        post(Arrival::Live),
        post(Arrival::Fetched),
        TopicEvent::PostChanged { id },
        TopicEvent::Profile {
            author: author(Some("a name")),
        },
        TopicEvent::PostState {
            id,
            state: PostState::default(),
        },
        TopicEvent::PeerJoined {
            peer,
            found_by: FoundBy::Dht,
            after_ms: 1,
            search_ms: Some(1),
        },
        TopicEvent::PeerAuthor {
            peer,
            author: author(None),
        },
        TopicEvent::PeerLeft { peer },
        TopicEvent::Fetched { peer, new: 1 },
        TopicEvent::Progress {
            peer,
            fetched: 1,
            of: 2,
        },
        TopicEvent::Storage { stalled: None },
        TopicEvent::Read,
        TopicEvent::File {
            file: files::progress(),
        },
        TopicEvent::Member {
            author: author(Some("a name")),
            change: MemberChange::Came,
        },
        TopicEvent::UnknownTo {
            author: author(Some("a name")),
        },
        TopicEvent::Invited {
            author: author(Some("a name")),
        },
        TopicEvent::Standing {
            standing: Standing::In,
        },
        TopicEvent::TopicJoined,
        TopicEvent::TopicLeft,
        TopicEvent::Resync,
    ];
    events.extend(
        writes()
            .into_iter()
            .map(|entry| TopicEvent::Entry { entry }),
    );
    let states = [
        Starting,
        Listening,
        Discovering,
        Connecting,
        Joined,
        Syncing,
        Alone,
    ];
    events.extend(states.map(|state| TopicEvent::State { state }));
    let troubles = [
        StoreTrouble::DiskFull,
        StoreTrouble::DiskLow,
        StoreTrouble::ReadOnly,
        StoreTrouble::Database,
    ];
    events.extend(troubles.map(|trouble| TopicEvent::Storage {
        stalled: Some(stalled(trouble)),
    }));
    let of_lobby = |event| NodeEvent {
        topic: Some("lobby".parse().expect("a name")),
        topic_id: Some(TopicId([3; 32])),
        changed: None,
        event,
    };
    let mut events: Vec<NodeEvent> = events.into_iter().map(of_lobby).collect();
    events.push(NodeEvent::without_topic(TopicEvent::Resync));
    events
}

fn settings() -> Vec<SettingsView> {
    let shown = |theme, language, network_mode| SettingsView {
        window: WindowSettings {
            theme,
            language,
            notifications: true,
            enter_posts: true,
            text_size: 100,
            single_keys: true,
            notification_text: false,
            show_entries: false,
            keep_running: true,
            was_asked_before_closing: false,
            is_started: true,
        },
        network_mode,
        dht: true,
        mdns: true,
        known_peers: true,
        bootstrap: vec!["a peer".to_owned()],
        peers: Vec::new(),
        files_fetch: FetchSetting::Auto,
        files_carry: true,
        files_bytes_max: 5 << 30,
        files_quota_is_default: false,
        app_url: String::new(),
        fixed: vec!["a key".to_owned()],
        needs_restart: true,
        has_tray: true,
        start_at_login: Some(true),
        config_path: "/a/path".to_owned(),
        log_dir: "/a/path".to_owned(),
        data_dir: "/a/path".to_owned(),
        version: "0.0.0",
    };
    vec![
        shown(Theme::Light, Language::English, NetworkMode::Internet),
        shown(Theme::Dark, Language::Japanese, NetworkMode::Serverless),
        shown(Theme::System, Language::English, NetworkMode::Lan),
    ]
}
