//! The vectors of calls.

use kukuri_domain::{
    TopicKeys, UnixMs,
    calls::{CallRecord, LanCall, slot_to_read},
    directory::SlotKeys,
    roster::{MemberSecret, OwnerSecret},
    topic::GroupId,
};

use super::{ACCEPTER, HOUR, OPENER, Vectors, put};

pub fn vectors(vectors: &mut Vectors) {
    let group = GroupId([0x11; 32]);
    let now = UnixMs(HOUR * 3_600_000);
    let owner = OwnerSecret::new([1; 32]).expect("a key");
    let member = MemberSecret::new([2; 32]).expect("a key");
    let keys = TopicKeys::of_calls(group, &owner.key().0);
    let slot = SlotKeys::derive(&keys.directory_key, slot_to_read(now));
    let call = owner.call(group, OPENER);
    let earlier = CallRecord::merge([], member.call(group, ACCEPTER), UnixMs(now.0 - 420_000));
    let record = CallRecord::merge(earlier.calls, call, now).encode();

    let mut put = |what: &str, bytes: &[u8]| put(vectors, format!("calls/{what}"), bytes);
    put("directory_key", keys.directory_key.expose());
    put("presence_key", keys.presence_key.expose());
    put("signature", &call.signature.0);
    put("signing_seed", slot.signing_seed());
    put("record", &record);
    put("record/sealed", &slot.seal_bytes(&record, [0x55; 24]));
    put("lan", &LanCall::new(&keys, &call, now).encode());
}
