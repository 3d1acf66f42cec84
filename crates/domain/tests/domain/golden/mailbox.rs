//! The vectors of the mailbox.

use data_encoding::BASE64;
use kukuri_domain::{
    AuthorId, DeviceId, EventId, UnixMs,
    event::{Draft, TopicTag},
    file::{Digest, Sha256Hash},
    mailbox::{
        Contents, Envelope, ParcelKey, ParcelLabel, Part, PartKey, SealedFile, Slot, TokenVerb,
        Tweak, digest_ids, files_receipt, fingerprint,
    },
    roster::{EpochSecret, MemberSecret},
    topic::GroupId,
};

use super::{HOUR, Vectors, event, put};

pub fn vectors(vectors: &mut Vectors) {
    let group = GroupId([0x11; 32]);
    let device = DeviceId(MemberSecret::new([1; 32]).expect("a key").key().0);
    let address = group.mailbox_address(device).expect("a key");
    let contents = Contents {
        sealed_for: fingerprint(&[device, DeviceId([2; 32])].into()),
        takings: vec![EventId([3; 32])],
        events: vec![event().into_signed().expect("an event")],
        secret: Some((EventId([4; 32]), EpochSecret::from_bytes([5; 32]))),
        receipts: vec![EventId([6; 32])],
    };
    // NIP-44 draws a nonce, so fixed bytes stand for a slot.
    let slot = Slot::from_nip44(&BASE64.encode(&[7; 131])).expect("a slot");
    let key = ParcelKey::from_bytes([8; 32]);
    let envelope = Envelope::seal(&contents, address, &key, [0x55; 24], vec![slot]);
    let draft = envelope.expect("it fits").draft(ParcelLabel {
        number: 1,
        created_at: HOUR * 3_600,
        expires_at: UnixMs((HOUR + 28 * 24) * 3_600_000),
    });
    let content = BASE64.decode(draft.content.as_bytes()).expect("base64");
    let id = draft.unsigned(address).expect("an event").compute_id();

    let mut put = |what: &str, bytes: &[u8]| put(vectors, format!("mailbox/{what}"), bytes);
    put("tweak", &Tweak::for_address(group, device).0);
    put("address", &address.0);
    put("sealed_for", &contents.sealed_for);
    put("receipt", &contents.receipt().expect("it has a post").0);
    put("parcel/content", &content);
    put("parcel/id", id.as_bytes());
    file_vectors(vectors, group, address);
}

/// The vectors of the files that wait at file servers.
fn file_vectors(vectors: &mut Vectors, group: GroupId, author: AuthorId) {
    let server = "https://files.example".parse().expect("a URL");
    let server = group.file_server_id(&server);
    let post = event().into_signed().expect("an event").order();
    let receipt = files_receipt(post.id);
    // Nine pieces, so that the second part has an outline, a nonce other than zero, and one short piece.
    let bytes = vec![9; (2 << 20) + 3];
    let outline = Digest::of(&bytes).expect("a file").outline;
    let part = Part::all_of(outline.file()).last().expect("a part");
    let key = PartKey::from_bytes([8; 32]);
    let sealed = part.seal(&key, &outline, vec![vec![9; 3]]);
    let hash = Sha256Hash::of(&sealed.expect("the right piece"));
    let parts = vec![Sha256Hash([1; 32]), hash];
    let files = [SealedFile { key, parts }];
    let pointer = Draft::pointer(TopicTag::Private(group), post, server, &files);
    let token = Draft::file_server_token(TokenVerb::Upload, hash, post.at());
    let id_of = |draft: Draft| draft.unsigned(author).expect("an event").compute_id();

    let mut put = |what: &str, bytes: &[u8]| put(vectors, format!("mailbox/files/{what}"), bytes);
    put("server_id", &server.0);
    put("receipt", &receipt.0);
    put("digest", &digest_ids([&server, &receipt]).0);
    put("part/sha256", &hash.0);
    put("pointer/id", id_of(pointer).as_bytes());
    put("token/id", id_of(token).as_bytes());
}
