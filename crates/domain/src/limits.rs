//! Every limit that peers must agree on or that protects a node from its peers.
//!
//! Owns the numbers and their reasons. Must never hold a default that a user configures; those
//! live in `kukuri-node`'s configuration.

/// Greatest encoded size of one event, in bytes (128 KiB): a long article fits, a file does not.
pub const EVENT_BYTES_MAX: usize = 128 * 1024;

/// Greatest number of tags in one event.
pub const EVENT_TAGS_MAX: usize = 2_000;

/// Greatest size of a reaction's content that is shown, in bytes: a word of eight characters of
/// any script, or an emoji sequence.
pub const REACTION_BYTES_MAX: usize = 64;

/// Greatest length of an author's name, in characters.
pub const PROFILE_NAME_CHARS_MAX: usize = 64;

/// Greatest length of what an author tells about themselves, in characters.
pub const PROFILE_ABOUT_CHARS_MAX: usize = 500;

/// Greatest length of the title that an admin gives a private topic, in characters as people count them (grapheme
/// clusters).
pub const TOPIC_TITLE_CHARS_MAX: usize = 64;

/// Greatest length of that title in bytes, because a letter can carry any number of marks. The longest emoji has 35.
pub const TOPIC_TITLE_BYTES_MAX: usize = 40 * TOPIC_TITLE_CHARS_MAX;

/// Greatest length of the description on a founder's page or of a private topic, in characters.
pub const PAGE_DESCRIPTION_CHARS_MAX: usize = 2_000;

/// Greatest number of posts that a founder's page pins.
pub const PAGE_PINS_MAX: usize = 3;

/// Authors that an answer addresses: that of the post, and those whom the post addressed.
pub const REPLY_AUTHORS_MAX: usize = 32;

/// Least length of a topic's shared secret, in characters: 128 random bits in hexadecimal.
pub const SHARED_SECRET_CHARS_MIN: usize = 32;

/// Greatest length of a topic's shared secret, in characters. A longer text is probably the wrong file.
pub const SHARED_SECRET_CHARS_MAX: usize = 1_024;

/// Greatest length of an entry's key, in bytes of UTF-8.
pub const ENTRY_KEY_BYTES_MAX: usize = 256;

/// Greatest size of an entry's value, in bytes (64 KiB): in base64 still one event.
pub const ENTRY_VALUE_BYTES_MAX: usize = 64 * 1024;

/// How far in the future an event's time may lie, in milliseconds (10 minutes): clocks of
/// ordinary machines differ by less, and a post "from next year" would stay on top for ever.
pub const EVENT_FUTURE_MS_MAX: u64 = 10 * 60 * 1_000;

/// Greatest gossip message in bytes. It is the default of iroh-gossip, so that members running
/// the stock crate stay reachable; a larger one makes the receiver drop the topic's stream.
pub const GOSSIP_MESSAGE_BYTES_MAX: usize = 4_096;

/// Bytes that iroh-gossip adds around a payload (length, topic, message id, scope): measured at
/// up to 84, rounded up.
pub const GOSSIP_OVERHEAD_BYTES: usize = 128;

/// Greatest payload that we hand to gossip.
pub const GOSSIP_PAYLOAD_BYTES_MAX: usize = GOSSIP_MESSAGE_BYTES_MAX - GOSSIP_OVERHEAD_BYTES;

/// Greatest number of event ids in one `have` or receipt: what a gossip message holds.
pub const IDS_PER_FRAME_MAX: usize = 64;

/// Greatest number of event ids in one `get` or `offer`, which go over a stream: with posts of
/// ordinary length the answer is about as long as one may be.
pub const IDS_PER_REQUEST_MAX: usize = 1_024;

/// Greatest message of a reconciliation: some 4,000 ids.
pub const RECONCILE_BYTES_MAX: usize = 128 * 1024;

/// Period of the cuts at which members compare their sets, in milliseconds.
pub const CUT_PERIOD_MS: u64 = 10_000;

/// Greatest number of events that one `newest` may ask for.
pub const NEWEST_MAX: u16 = 200;

/// Greatest size of one frame on a sync stream: one event of the greatest size and its envelope.
pub const SYNC_FRAME_BYTES_MAX: usize = EVENT_BYTES_MAX + 1_024;

/// Greatest number of bytes of events in one sync answer; the asker continues with `before`.
pub const SYNC_ANSWER_BYTES_MAX: usize = 1024 * 1024;

/// Streams that a peer may open at once on a connection for gossip. Gossip sends each topic over a
/// stream of its own, and cannot send in a topic until it has one. It keeps the
/// streams of topics that the other side has left.
pub const GOSSIP_STREAMS_MAX: u32 = 16_384;

/// Greatest size of one frame on a meet stream: a nonce and a full list of tags.
pub const MEET_FRAME_BYTES_MAX: usize = 16 * 1024;

/// Greatest number of tags that one side sends on a meet stream, padding included.
pub const MEET_TAGS_MAX: usize = 512;

/// Number of tags that a meet list is padded to a multiple of, so that its length hides how
/// many topics a node has.
pub const MEET_TAGS_PAD: usize = 16;

/// Greatest number of presence tags in an mDNS record: 20 tags of 8 bytes are 214 bytes in
/// base64url, the field holds 245.
pub const MDNS_TAGS_MAX: usize = 20;

/// Greatest number of neighbours that a tracker record lists (format of
/// `distributed-topic-tracker` 0.3.5).
pub const RECORD_PEERS_MAX: usize = 5;

/// Greatest number of members in one record of the directory: with all of them it has 782 bytes,
/// and a DHT node takes 1,000 with the bencoding around them (BEP 44).
pub const DIRECTORY_MEMBERS_MAX: usize = 20;

/// Minutes after which a member that nobody has seen leaves the directory. Others record a
/// living member anew every few minutes, and clocks may be a quarter of an hour apart.
pub const DIRECTORY_UNSEEN_MINUTES_MAX: u64 = 30;

/// Greatest number of dials to unknown peers in a minute, per topic.
pub const DIALS_PER_MINUTE_MAX: usize = 8;

/// Greatest length of a topic's name, in characters.
pub const TOPIC_NAME_CHARS_MAX: usize = 64;

/// Greatest number of addresses that are kept for one peer.
pub const PEER_ADDRESSES_MAX: usize = 8;

/// Events one peer may send unasked in a second before further ones are delayed.
pub const PEER_EVENTS_PER_SECOND: u32 = 400;

/// Events one peer may send unasked in a burst before further ones are delayed.
pub const PEER_EVENTS_BURST: u32 = 2_000;

/// Events of one author that are taken from gossip in a second before further ones are delayed.
pub const AUTHOR_EVENTS_PER_SECOND: u32 = 100;

/// Events of one author that are taken from gossip in a burst before further ones are delayed.
pub const AUTHOR_EVENTS_BURST: u32 = 500;

/// Events that wait because of a token bucket, per topic. What comes beyond is dropped and
/// counted; it can be fetched again by id.
pub const DELAYED_EVENTS_MAX: usize = 4_096;

/// Event ids that a session remembers as already stored, so that a duplicate costs a look-up in
/// memory and neither a signature check nor a query: about 100 bytes each, 13 MB when it is full.
pub const SEEN_EVENTS_MAX: usize = 131_072;

/// The least limit of a public topic, in bytes (64 MiB): a small ceiling shortens the history, and still
/// leaves room for a busy ten minutes and for tens of thousands of names.
pub const TOPIC_LIMIT_BYTES_LEAST: u64 = 64 << 20;

/// Greatest number of statements that a new one names as its parents: 44 KB in base64. More heads
/// than these appear only after a flood.
pub const STATEMENT_PARENTS_MAX: usize = 1_024;

/// Statements that wait for others, per private topic. The oldest goes first; it can be fetched
/// again.
pub const WAITING_STATEMENTS_MAX: usize = 1_000;

/// Ids of refused statements that are remembered, per private topic, so that what builds on them is
/// refused as well: some 200 kB when it is full.
pub const REFUSED_STATEMENTS_MAX: usize = 4_096;

/// Greatest number of persons in a private topic. The admitting member counts them.
pub const TOPIC_PERSONS_MAX: usize = 100;

/// Greatest number of devices that a member has at once. The member counts them before it brings
/// another one.
pub const MEMBER_DEVICES_AT_ONCE_MAX: usize = 16;

/// Greatest number of neighbours in a presence frame. Gossip keeps 5 in each epoch.
pub const PRESENCE_NEIGHBOURS_MAX: usize = 32;

/// How long somebody counts as typing after their last key, in milliseconds.
pub const TYPING_MS: u16 = 6_000;

/// How long somebody counts as active after their front end said so, in milliseconds.
pub const ACTIVE_MS: u16 = 60_000;

/// Greatest number of read marks in a presence frame, so that it fits a gossip message.
pub const READ_MARKS_PER_FRAME_MAX: usize = 24;

/// Greatest number of open invites in a private topic. An admin counts them before inviting.
pub const OPEN_INVITES_MAX: usize = 128;

/// Statements that one member key may write before others have to build on them. A person who moves
/// to a new device each year writes fewer in a lifetime.
pub const MEMBER_STATEMENTS_MAX: usize = 128;

/// `Device`s among them: each device may write statements of its own.
pub const MEMBER_DEVICES_MAX: usize = 32;

/// The same for one device key: it begins epochs. It is apart from the member's, so that a stolen
/// device cannot use up what the member needs to put it out.
pub const DEVICE_STATEMENTS_MAX: usize = 64;

/// The same for an admin's key and for each device of an admin: they remove, invite and withdraw
/// for everybody.
pub const ADMIN_STATEMENTS_MAX: usize = 4_096;

/// `Join`s by one invite before others have to build on them: as many as a topic has persons.
pub const INVITE_JOINS_MAX: usize = 100;

/// Ids of statements beyond a quota that are remembered, per private topic, so that members who
/// compare their logs come to an end: some 2 MB when it is full.
pub const ASIDE_STATEMENTS_MAX: usize = 16_384;

/// Greatest number of peers that a ticket names. Their devices let a newcomer in.
pub const TICKET_PEERS_MAX: usize = 5;

/// Greatest number of addresses of one peer in a ticket: that on the internet, and that on the LAN.
pub const TICKET_ADDRESSES_MAX: usize = 2;

/// Greatest size of a ticket before it becomes text, in bytes: five peers with two relays each.
pub const TICKET_BYTES_MAX: usize = 2_048;

/// Devices that the file of an owner key lists. One of them must still be a member when the owner returns.
pub const OWNER_KEY_PEERS_MAX: usize = 24;

/// Greatest number of ids in one frame on a group stream: 128 KiB.
pub const GROUP_IDS_MAX: usize = 4_096;

/// Greatest size of one frame on a group stream: 1 MiB of statements and their envelope.
pub const GROUP_FRAME_BYTES_MAX: usize = 1024 * 1024 + 1_024;

/// Greatest size of an `Open` or `Ask` on a group stream: a `Join` and its envelope, twice over.
/// Its sender has proved nothing yet.
pub const GROUP_ASK_BYTES_MAX: usize = 2_048;

/// Bytes of statements that one side may give in one exchange of a group stream, as
/// [`crate::SignedEvent::encoded_len`] counts them: some 20,000 statements.
pub const GROUP_GIVEN_BYTES_MAX: usize = 8 * 1024 * 1024;

/// Greatest number of ids that one side may name in one exchange of a group stream: 8 MiB.
pub const GROUP_NAMED_IDS_MAX: usize = 256 * 1024;

/// Addresses of the waiting device in a ticket for another device: some networks at home and a relay.
pub const PAIRING_ADDRESSES_MAX: usize = 4;

/// Greatest size of a frame by which a device becomes the same person: the statements of one topic.
pub const PAIR_FRAME_BYTES_MAX: usize = 1024 * 1024;

/// How long an invite that travels through a topic is good, in milliseconds (14 days): somebody who was
/// on holiday still finds it.
pub const INVITATION_MS: u64 = 14 * 24 * 60 * 60 * 1_000;

/// How long a request for a new member key stays in its topic, in milliseconds (90 days).
pub const KEY_REQUEST_MS: u64 = 90 * 24 * 60 * 60 * 1_000;

/// Greatest number of such requests that are kept from one person in one topic. A confirmation derives the
/// safety words of each.
pub const KEY_REQUESTS_OF_ONE_MAX: usize = 64;

/// Greatest number of invites of people with whom one never wrote that are kept from one day. Somebody
/// who makes up many people cannot fill an inbox.
pub const STRANGERS_PER_DAY_MAX: usize = 3;

/// Greatest number of open invites that are kept from one person.
pub const INVITATIONS_OF_ONE_MAX: usize = 3;

/// Greatest number of invites that are kept altogether.
pub const INVITATIONS_MAX: usize = 200;

/// How many people one may ask to talk in a day.
pub const ASKED_PER_DAY_MAX: usize = 10;

/// Greatest size of a file, in bytes (4 GiB).
pub const FILE_BYTES_MAX: u64 = 4 << 30;

/// Greatest size of the archive of a mirrored folder, in bytes (1 GiB).
pub const FOLDER_BYTES_MAX: u64 = 1 << 30;

/// The most files and folders in a mirrored folder.
pub const FOLDER_FILES_MAX: usize = 100_000;

/// Size of each piece of a file but the last, in bytes: a subtree of BLAKE3.
pub const PIECE_BYTES: usize = 256 * 1024;

/// Greatest size of one frame on a files stream: a piece and its envelope.
pub const FILES_FRAME_BYTES_MAX: usize = 262_400;

/// Greatest number of files in one post.
pub const POST_FILES_MAX: usize = 10;

/// Greatest length of a file's name, in characters.
pub const FILE_NAME_CHARS_MAX: usize = 100;

/// Greatest length of a file's description, in characters.
pub const FILE_ALT_CHARS_MAX: usize = 1_000;

/// Greatest size of a file that is decoded as a picture, in bytes.
pub const PICTURE_BYTES_MAX: u64 = 32 << 20;

/// Greatest width and height of a picture, in pixels.
pub const PICTURE_SIDE_MAX: u32 = 16_384;

/// Greatest size of the photo of a person or a topic, in bytes: 256 by 256 pixels need far less.
pub const PHOTO_BYTES_MAX: u64 = PIECE_BYTES as u64;

/// Requests that the opener of a files stream may have under way.
pub const FILE_REQUESTS_MAX: usize = 32;

/// Greatest number of files in one `Ask` or `Got`.
pub const FILES_PER_ASK_MAX: usize = 64;

/// Greatest number of files in one `Keep`.
pub const FILES_PER_KEEP_MAX: usize = 16;

/// Greatest number of pieces in one `Get`.
pub const PIECES_PER_GET_MAX: u32 = 16;

/// Greatest number of values in one `Values`: as many bytes as a piece has.
pub const VALUES_PER_FRAME_MAX: u32 = 8_192;

/// Greatest number of other holders that a `State` names for one file.
pub const HOLDERS_NAMED_MAX: usize = 4;

/// Parcels that a device has in one topic's mailbox: its head, and 15 for events.
pub const MAILBOX_PARCELS: u8 = 16;

/// Greatest number of devices for which a parcel is sealed. A larger topic writes nothing into its mailbox.
pub const MAILBOX_DEVICES_MAX: usize = 32;

/// Greatest padded body of a parcel, in bytes. With all slots the event has 50 kB, and many relays take 64.
pub const PARCEL_BODY_BYTES_MAX: usize = 32 * 1024;

/// Bytes of events in one parcel. The rest of its body is for the takings.
pub const PARCEL_EVENTS_BYTES_MAX: usize = 30 * 1024;

/// Greatest number of takings that a parcel names. Only a flood of the log leaves more that no other knows.
pub const PARCEL_TAKINGS_MAX: usize = 60;

/// Greatest number of single events among the receipts in a head.
pub const PARCEL_RECEIPTS_MAX: usize = 200;

/// Bytes of events that a device keeps in one topic's mailbox: 700 to 1,000 short posts.
pub const MAILBOX_BYTES_MAX: usize = 400 * 1024;

/// The part of [`MAILBOX_BYTES_MAX`] that statements may take.
pub const MAILBOX_STATEMENT_BYTES_MAX: usize = 128 * 1024;

/// How long a parcel lives, and an event is kept in the mailbox, in milliseconds (28 days).
pub const PARCEL_LIFE_MS: u64 = 28 * 24 * 60 * 60_000;

/// How long a parcel with something wanted lives at least, in milliseconds (21 days).
pub const PARCEL_LIFE_MS_LEAST: u64 = 21 * 24 * 60 * 60_000;

/// How long an event is kept in the mailbox while a member has not confirmed it, in milliseconds (90 days).
pub const UNCONFIRMED_LIFE_MS: u64 = 90 * 24 * 60 * 60_000;

/// Greatest size of all files of a post that go to file servers, in bytes.
pub const UPLOAD_BYTES_MAX: u64 = 100 << 20;

/// The most pointers that a post gets, which also limits how often its files are uploaded.
pub const POST_POINTERS_MAX: usize = 8;

/// The most file servers that a node uses.
pub const FILE_SERVERS_MAX: usize = 8;

/// The most posts for whose files a head has a receipt.
pub const FILES_RECEIPTS_MAX: usize = 200;

/// Greatest size of the JPEG in a small copy, in bytes. In base64 it still fits into a parcel.
pub const SMALL_COPY_BYTES_MAX: usize = 20 * 1024;

/// Greatest number of relays in one topic's mailbox.
pub const TOPIC_RELAYS_MAX: usize = 6;

/// Greatest number of relays in all mailboxes of a node.
pub const NODE_RELAYS_MAX: usize = 8;

/// Greatest number of relays in a proposal.
pub const PROPOSED_RELAYS_MAX: usize = 3;

/// Greatest length of a relay's URL, in bytes.
pub const RELAY_URL_BYTES_MAX: usize = 200;

/// Greatest message that is taken from a relay, in bytes.
pub const RELAY_MESSAGE_BYTES_MAX: usize = 128 * 1024;
