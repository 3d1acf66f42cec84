//! What programs from before the index of expiring posts left is found.

use std::sync::Arc;

use kukuri_domain::{UnixMs, VerifiedEvent, event::Draft};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_ports::{
    EventLog as _, EventStore as _, Origin, Timeline as _,
    testing::{clock::ManualClock, vault::FakeIdentity},
};

use crate::{NOW, TOPIC, change, files::AS_IN_SCHEMA_14, home, upgrade::AS_IN_SCHEMA_20};

fn said(kind: u16, tags: &[[&str; 2]], content: &str, at: UnixMs) -> VerifiedEvent {
    let mut draft = Draft::post(&"lobby".parse().expect("a name"), content, at);
    draft.kind = kind;
    let tags = tags.iter().map(|tag| tag.map(str::to_owned).to_vec());
    draft.tags.extend(tags);
    let signed = FakeIdentity::from_seed(1).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

async fn open_at(home: &std::path::Path, now: UnixMs) -> Database {
    let clock = Arc::new(ManualClock::new(now));
    let path = home.join("kukuri.db");
    let opened = Database::open(&path, OpenOptions::default(), clock).await;
    opened.expect("opens")
}

/// An earlier program left a database without the index, and did not record profiles without a name.
#[tokio::test]
async fn what_an_earlier_program_did_not_record_is_recorded() {
    let home = home();
    let db = open_at(home.path(), NOW).await;
    let name = said(0, &[], r#"{"name":"Aya"}"#, NOW);
    let none = said(0, &[], r#"{"about":"weaver"}"#, UnixMs(NOW.0 + 1));
    let author = name.author();
    let events = vec![name, none];
    db.commit(TOPIC, events, Origin::Peer)
        .await
        .expect("stored");
    db.close().await.expect("close");
    let as_it_was = "
        DROP INDEX events_expiring;
        DROP TABLE quotes;
        DROP TABLE bookmarks;
        DROP TABLE edits;
        DROP TABLE private_topics;
        DROP TABLE statements;
        DROP TABLE topic_secrets;
        DROP TABLE shut_out;
        DROP TABLE private_names;
        DROP TABLE records;
        ALTER TABLE receipts DROP COLUMN at;
        PRAGMA user_version = 6;
        UPDATE profiles SET name = 'Aya', about = NULL, at = at - 1, id = x'00'";
    for sql in [AS_IN_SCHEMA_20, AS_IN_SCHEMA_14, as_it_was] {
        change(&home.path().join("kukuri.db"), sql);
    }

    let db = open_at(home.path(), NOW).await;
    let told = db.profile(author).await.expect("profile").expect("told");
    assert_eq!(told.profile.name(), None);
    assert_eq!(told.profile.about.as_deref(), Some("weaver"));
    db.close().await.expect("close");
}
