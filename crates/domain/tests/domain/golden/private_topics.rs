//! The vectors of private topics.

use kukuri_domain::{
    AuthorId, DeviceId, Epoch, EventId, PeerId, UnixMs,
    event::Draft,
    peer::PeerSpec,
    presence::{Side, group_proof},
    roster::{
        Act, Appendix, Claim, EpochSecret, GoodEpoch, InviteKey, InviteSecret, Join, KeySignature,
        MemberKey, PairingTicket, SafetyWords, Statement, Ticket,
    },
    topic::GroupId,
    wire::{
        GroupFrame, GroupRefusal, GroupRequest, PairFrame, PairingReply, PresenceBody,
        PresenceFrame, ReadMark, seal,
    },
};

use super::{Vectors, event, ids, put};

pub fn vectors(vectors: &mut Vectors) {
    statements(vectors);
    keys(vectors);
    ticket(vectors);
    group_frames(vectors);
    pairing(vectors);
}

/// Ids need no signature, so the keys are 32 equal bytes each.
fn statements(vectors: &mut Vectors) {
    let at = UnixMs(1_700_000_000_000);
    let mut put = |what: &str, draft: Draft, by: u8| {
        put(vectors, format!("statement/{what}/content"), &draft.content);
        let unsigned = draft.unsigned(AuthorId([by; 32]));
        let id = unsigned.expect("its tags have names").compute_id();
        put(vectors, format!("statement/{what}"), id.to_bytes());
        EventId(id.to_bytes())
    };
    let name = "home".parse().expect("a valid name");
    let found = put("found", Statement::found(&name, at), 1);
    let claim = Claim {
        invite: InviteKey([4; 32]),
        person: AuthorId([6; 32]),
        device: DeviceId([3; 32]),
        endpoint: PeerId([7; 32]),
    };
    let acts = [
        (1, Act::Admin(MemberKey([2; 32]))),
        (1, Act::Remove(MemberKey([2; 32]))),
        (
            2,
            Act::Invite {
                key: InviteKey([4; 32]),
                once: true,
                until: 1_700_600_000,
            },
        ),
        (2, Act::Revoke(Some(EventId([5; 32])))),
        (2, Act::Revoke(None)),
        (
            2,
            Act::Join(Join {
                claim,
                by_person: KeySignature([0; 64]),
                by_invite: KeySignature([0; 64]),
            }),
        ),
        (
            2,
            Act::Device {
                device: DeviceId([3; 32]),
                endpoint: PeerId([7; 32]),
            },
        ),
        (2, Act::RemoveDevice(DeviceId([3; 32]))),
        (3, Act::Epoch { check: [8; 32] }),
    ];
    for (by, act) in acts {
        let (what, parents) = match &act {
            Act::Found { .. } => unreachable!("it stands above"),
            Act::Admin(_) => ("admin", vec![found]),
            Act::Remove(_) => ("remove", vec![found]),
            Act::Invite { .. } => ("invite", vec![found]),
            Act::Revoke(Some(_)) => ("withdraw/one", vec![found]),
            Act::Revoke(None) => ("withdraw/all", vec![found]),
            Act::Join(_) => ("join", vec![]),
            Act::Device { .. } => ("device", vec![found]),
            Act::RemoveDevice(_) => ("put_out", vec![found]),
            Act::Epoch { .. } => ("epoch", vec![found]),
        };
        let draft = Statement::draft(GroupId(found.0), &parents, &act, at);
        put(what, draft.expect("the right form"), by);
    }

    let claim = Claim {
        invite: InviteKey(range(0x60)),
        person: AuthorId(range(0x80)),
        device: DeviceId(range(0xc0)),
        endpoint: PeerId(range(0xe0)),
    };
    let claim = claim.draft(GroupId(range(0x40)), MemberKey(range(0xa0)));
    vectors.insert("statement/claim".to_owned(), claim.content);
}

fn keys(vectors: &mut Vectors) {
    let mut put = |what: &str, bytes: &[u8]| put(vectors, format!("private/{what}"), bytes);
    let secret = EpochSecret::from_bytes(range(0));
    let group = GroupId(range(0x40));
    put("epoch_check", &secret.check());
    let epoch = GoodEpoch {
        id: EventId(range(0x20)),
        epoch: Epoch(7),
        check: secret.check(),
    };
    let name = "home".parse().expect("a valid name");
    let keys = secret.keys(&epoch, group, name).expect("its own secret");
    put("id", &keys.topic.swarm.0);
    put("tracker_secret", keys.topic.tracker_secret.expose());
    put("presence_key", keys.topic.presence_key.expose());
    put("handshake_key", keys.topic.handshake_key.expose());
    put("content_key", keys.content.expose());
    let post = Draft::post(keys.topic.tag(), "hello", UnixMs(1_700_000_000_123));
    let post = post.unsigned(AuthorId([6; 32]));
    let post = post.expect("its tags have names").compute_id();
    put("post", post.as_bytes());
    let nonce = std::array::from_fn(|n| n as u8);
    let sealed = seal(&keys, nonce, b"hello").expect("short");
    // The frame is long, and its hash says as much.
    put("sealed_frame/blake3", blake3::hash(&sealed).as_bytes());
    let links = PresenceBody::Links {
        neighbours: vec![PeerId(range(0xa0))],
        asks: true,
    };
    let marks = vec![ReadMark {
        reader: AuthorId(range(0x20)),
        author: AuthorId(range(0x40)),
        until: UnixMs(1_700_000_000_000),
    }];
    for (name, body) in [
        ("links", links),
        ("typing", PresenceBody::Typing { for_ms: 6_000 }),
        ("active", PresenceBody::Active { for_ms: 60_000 }),
        ("read", PresenceBody::Read { marks }),
    ] {
        let frame = PresenceFrame {
            device: PeerId(range(0x60)),
            sequence: 1_700_000_000_123,
            body,
        };
        let sealed = frame.seal(&keys, nonce).expect("short");
        put(
            &format!("presence_frame/{name}/blake3"),
            blake3::hash(&sealed).as_bytes(),
        );
    }
    put("local_id", &group.local_id().0);
    put("group_tag", &hex::decode(group.tag()).expect("hexadecimal"));
    let recognition_key = group.recognition_key();
    put("recognition_key", recognition_key.expose());
    let opener = (&PeerId(range(0x60)), &range(0x80));
    let accepter = (&PeerId(range(0xa0)), &range(0xc0));
    let proof = group_proof(&recognition_key, Side::Opener, opener, accepter);
    put("group_proof/opener", &proof);
    let lot = recognition_key.lot(EventId(range(0x20)), DeviceId(range(0x60)));
    put("lot", &lot);
}

fn ticket(vectors: &mut Vectors) {
    let addresses = ["192.0.2.1:4001", "[2001:db8::1]:4001"];
    let addresses = addresses.map(|address| address.parse().expect("an address"));
    let ticket = Ticket {
        secret: InviteSecret::new(range(1)).expect("a key"),
        group: GroupId(range(0x40)),
        name: "home".parse().expect("a valid name"),
        inviter: AuthorId(range(0x60)),
        until: 1_700_600_000,
        once: true,
        peers: vec![PeerSpec {
            peer: PeerId(range(0x80)),
            addresses: addresses.to_vec(),
        }],
        appendix: Appendix::default(),
    };
    let text = ticket.encode(false).expect("within the limits");
    let invite = ticket.secret.key();
    put(vectors, "ticket".to_owned(), text.as_bytes());
    put(vectors, "ticket/invite_key".to_owned(), invite.0);
    let words = SafetyWords::of(ticket.group, invite).to_string();
    put(vectors, "ticket/words".to_owned(), words);
    let address = invite.mailbox_address(ticket.group).expect("an address");
    put(vectors, "ticket/request_address".to_owned(), address.0);
    let appendix = Appendix {
        maker: Some(DeviceId(range(0xa0))),
        relays: vec!["wss://relay.example".parse().expect("a URL")],
        title: Some("Home".to_owned()),
    };
    let whole = Ticket { appendix, ..ticket }.encode(false);
    let whole = whole.expect("within the limits");
    put(vectors, "ticket/appendix".to_owned(), &whole[text.len()..]);
}

fn group_frames(vectors: &mut Vectors) {
    let ask = |request| GroupFrame::Ask {
        proof: range(1),
        request,
    };
    let frames = [
        GroupFrame::Open { nonce: range(1) },
        ask(GroupRequest::Log),
        ask(GroupRequest::Show),
        ask(GroupRequest::Enter(event())),
        ask(GroupRequest::Key(EventId(range(0x20)))),
        GroupFrame::Here { proof: range(1) },
        GroupFrame::Ids {
            ids: ids(),
            more: true,
        },
        GroupFrame::Give {
            statements: vec![event()],
            more: false,
        },
        GroupFrame::Key(EpochSecret::from_bytes(range(0))),
        GroupFrame::Refuse(GroupRefusal::Unknown),
        GroupFrame::Refuse(GroupRefusal::Full),
    ];
    for frame in frames {
        // A new variant does not compile here until it has its vector above.
        let name = match &frame {
            GroupFrame::Open { .. } => "open",
            GroupFrame::Ask { request, .. } => match request {
                GroupRequest::Log => "ask/log",
                GroupRequest::Show => "ask/show",
                GroupRequest::Enter(_) => "ask/enter",
                GroupRequest::Key(_) => "ask/key",
            },
            GroupFrame::Here { .. } => "here",
            GroupFrame::Ids { .. } => "ids",
            GroupFrame::Give { .. } => "give",
            GroupFrame::Key(_) => "key",
            GroupFrame::Refuse(GroupRefusal::Full) => "refuse/full",
            GroupFrame::Refuse(_) => "refuse/unknown",
        };
        let bytes = frame.encode();
        assert_eq!(GroupFrame::decode(&bytes), Ok(frame));
        put(vectors, format!("group/{name}"), bytes);
    }
}

fn pairing(vectors: &mut Vectors) {
    let ticket = PairingTicket {
        secret: range(1).into(),
        provider: PeerSpec {
            peer: PeerId(range(0x80)),
            addresses: vec!["192.0.2.1:4001".parse().expect("an address")],
        },
        until: 1_700_000_600,
    };
    let text = ticket.encode(false).expect("within the limits");
    put(vectors, "pair/ticket".to_owned(), text.as_bytes());
    let proof = ticket.proof(PeerId(range(0xa0)));
    put(vectors, "pair/proof".to_owned(), proof);
    let account_proof = ticket.account_proof(PeerId(range(0xa0)), &range(0));
    let device = DeviceId(range(0x60));
    let welcomed = PairingReply {
        identity: range(0),
        statements: vec![event()],
        peer: PeerId(range(0x80)),
        addresses: ticket.provider.addresses.clone(),
    };
    for (name, frame) in [
        ("hello", PairFrame::Hello { proof, device }),
        ("welcome", PairFrame::Welcome(welcomed)),
        ("refuse", PairFrame::Refuse),
        (
            "hello_again",
            PairFrame::HelloAgain {
                proof,
                device,
                account_proof,
            },
        ),
        ("decline", PairFrame::Decline),
    ] {
        let bytes = frame.encode();
        assert_eq!(PairFrame::decode(&bytes), Ok(frame));
        put(vectors, format!("pair/{name}"), &*bytes);
    }
}

/// 32 bytes that count up.
fn range(first: u8) -> [u8; 32] {
    std::array::from_fn(|n| first + n as u8)
}
