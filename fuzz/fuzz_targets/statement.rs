//! The content of a statement about the members of a private topic.

#![no_main]

use data_encoding::BASE64;
use kukuri_domain::{
    EventId, UnixMs,
    roster::{Act, MemberSecret, Statement},
    topic::GroupId,
};
use libfuzzer_sys::fuzz_target;

const GROUP: GroupId = GroupId([1; 32]);
const AT: UnixMs = UnixMs(1_795_608_000_000);

fuzz_target!(|bytes: &[u8]| {
    let parents = [EventId([2; 32])];
    let draft = Statement::draft(GROUP, &parents, &Act::Revoke(None), AT);
    let mut draft = draft.expect("the right form");
    draft.content = BASE64.encode(bytes);
    let key = MemberSecret::new([3; 32]).expect("a key");
    // The only error is a content that is too long for an event.
    let Ok(event) = key.sign(draft.clone()) else {
        return;
    };
    if let Ok(statement) = Statement::read(&event, GROUP) {
        // Each statement has only one form.
        let again = Statement::draft(GROUP, statement.parents(), statement.act(), AT);
        assert_eq!(again, Ok(draft));
    }
});
