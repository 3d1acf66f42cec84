//! Tests of readers who believe only some writers of the key-value store, and of repairing the keys that fail.

use kukuri_domain::{EntryKey, EntryValue};
use rstest::rstest;

use super::*;
use crate::{
    Failure,
    catalogue::{Language, Words},
    client::{EntryChanges, EntryWatch, Import, Trusted, WRITES_MAX, Watched},
    views::EntryView,
};

const ADMINS: &[Trusted] = &[Trusted::Admins];

fn key(text: &str) -> EntryKey {
    text.parse().expect("a key")
}

impl Device {
    async fn write(&self, at: &str, value: Option<&'static str>, ttl_ms: Option<u64>) -> EntryView {
        let value = value.map(|text| EntryValue::Text(text.into()));
        let write = EntryWrite {
            ttl_ms,
            ..EntryWrite::new(key(at), value)
        };
        let written = self.client.write_entries(name(FAMILY), vec![write]).await;
        written.expect("written").remove(0)
    }

    async fn put(&self, at: &str, value: &'static str) -> EntryView {
        let written = self.write(at, Some(value), None).await;
        settle().await;
        written
    }

    async fn name_admin(&self, member: &Self) {
        let named = self.client.name_admin(name(FAMILY), member.client.author());
        named.await.expect("named");
        settle().await;
    }

    async fn recreate(&self) {
        let recreated = self.client.remake(name(FAMILY), None, None).await;
        recreated.expect("recreated");
        settle().await;
    }
}

/// The owner `desk`, who has written `config/db`, and the member `pi`.
async fn desk_and_pi() -> (Device, Device) {
    let hub = Hub::new();
    let desk = Device::new(&hub, "desk", None).await;
    let pi = Device::new(&hub, "pi", Some(&desk)).await;
    desk.found_family(&[&pi]).await;
    desk.put("config/db", "good").await;
    (desk, pi)
}

/// How reading `config/db`, listing `config/` and starting to watch it end.
async fn outcomes(client: &Client, trusted: &[Trusted]) -> [Result<(), Code>; 3] {
    let trust = || client.trust(name(FAMILY), trusted);
    let get = async { trust().await?.entry(key("config/db")).await.map(drop) };
    let list = async { trust().await?.entries("config/").await.map(drop) };
    let watch = async {
        let mut watch = EntryWatch::new("config/".to_owned());
        let mut changes = client.watch_entries(name(FAMILY), &mut watch).await?;
        changes.trust_only(trusted).await
    };
    [get.await, list.await, watch.await].map(|ended| ended.map_err(|failure| failure.code))
}

/// The value of the next change.
async fn next_value(changes: &mut EntryChanges<'_>) -> Result<Option<String>, Failure> {
    loop {
        let item = timeout(Duration::from_secs(600), changes.next_item()).await;
        if let Watched::Change(entry, _) = item.expect("in time")?.expect("a node") {
            return Ok(entry.value);
        }
    }
}

#[derive(Debug, Clone, Copy)]
enum Harm {
    Value,
    Deletion,
    Expiry,
    RemovedAdmin,
    Copy,
    CopiedDeletion,
    ExpiredCopy,
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn every_reader_refuses_an_untrusted_write_until_an_admin_writes_again(
    #[values(
        Harm::Value,
        Harm::Deletion,
        Harm::Expiry,
        Harm::RemovedAdmin,
        Harm::Copy,
        Harm::CopiedDeletion,
        Harm::ExpiredCopy
    )]
    harm: Harm,
) {
    let (desk, pi) = &desk_and_pi().await;
    let client = &desk.client;
    pi.put("status/pi", "up").await;
    assert_eq!(outcomes(client, ADMINS).await, [Ok(()); 3]);
    let (value, ttl_ms) = match harm {
        Harm::Value | Harm::RemovedAdmin | Harm::Copy => (Some("evil"), None),
        Harm::Deletion | Harm::CopiedDeletion => (None, None),
        Harm::Expiry => (Some("evil"), Some(1_000)),
        Harm::ExpiredCopy => (Some("evil"), Some(600_000)),
    };
    pi.write("config/db", value, ttl_ms).await;
    settle().await;
    match harm {
        Harm::Value | Harm::Deletion | Harm::Expiry => {
            let both = [Trusted::Admins, Trusted::Person(pi.client.author())];
            assert_eq!(outcomes(client, &both).await, [Ok(()); 3]);
        }
        Harm::RemovedAdmin => {
            desk.name_admin(pi).await;
            assert_eq!(outcomes(client, ADMINS).await, [Ok(()); 3]);
            let removal = client.remove_member(name(FAMILY), pi.client.author(), None);
            removal.await.expect("removed");
        }
        Harm::Copy | Harm::CopiedDeletion => desk.recreate().await,
        Harm::ExpiredCopy => {
            desk.recreate().await;
            // The node deletes an expired value only once a member has confirmed the time.
            let invite = client.invite(name(FAMILY), true, None).await;
            let accepted = pi.client.accept(&invite.expect("invited").ticket).await;
            accepted.expect("accepted");
            sleep(Duration::from_secs(3_600)).await;
            let winner = client.entry(name(FAMILY), key("config/db")).await;
            assert!(winner.expect("read").expect("written").is_expiry());
        }
    }
    assert_eq!(outcomes(client, ADMINS).await, [Err(Code::Untrusted); 3]);
    desk.put("config/db", "good").await;
    assert_eq!(outcomes(client, ADMINS).await, [Ok(()); 3]);
}

#[tokio::test(start_paused = true)]
async fn only_the_owners_own_writes_are_trusted_after_each_recreation() {
    let (desk, pi) = &desk_and_pi().await;
    pi.put("config/port", "80").await;
    let client = &desk.client;
    for new in ["second", "third"] {
        let old = if new == "second" { FAMILY } else { "second" };
        let recreated = client.remake(name(old), Some(name(new)), None).await;
        recreated.expect("recreated");
        let trust = client.trust(name(new), ADMINS).await.expect("a check");
        let own = trust.entry(key("config/db")).await.expect("trusted");
        assert_eq!(own.expect("copied").value.as_deref(), Some("good"));
        let refused = trust.entries("config/").await.expect_err(new);
        assert!(refused.message.starts_with("config/port was copied"));
    }
}

#[tokio::test(start_paused = true)]
async fn nobody_is_trusted_in_a_recreated_topic_until_the_reader_stays() {
    let (desk, pi) = &desk_and_pi().await;
    let client = &pi.client;
    let earlier = client.trust(name(FAMILY), ADMINS).await.expect("a check");
    desk.recreate().await;
    let owner = [Trusted::Person(desk.client.author())];
    assert_eq!(outcomes(client, ADMINS).await, [Err(Code::Untrusted); 3]);
    assert_eq!(outcomes(client, &owner).await, [Err(Code::Untrusted); 3]);
    // A watcher keeps the check that it made at its start.
    let refused = earlier.entry(key("config/db")).await.expect_err("refused");
    assert!(refused.message.starts_with("the owner has recreated"));
    client.stay(name(FAMILY)).await.expect("stayed");
    assert_eq!(outcomes(client, ADMINS).await, [Ok(()); 3]);
}

#[tokio::test(start_paused = true)]
async fn a_revision_is_judged_by_its_own_writer() {
    let (desk, pi) = &desk_and_pi().await;
    let good = desk.put("config/db", "good").await.revision;
    let evil = pi.put("config/db", "evil").await.revision;
    // This also shows that the admins are known without a node.
    let offline = desk.profile.offline();
    let trust = offline.trust(name(FAMILY), ADMINS).await.expect("a check");
    let found = trust.entry_at(key("config/db"), good.into()).await;
    assert_eq!(found.expect("trusted").expect("kept").revision, good);
    let refused = trust.entry(key("config/db")).await.expect_err("untrusted");
    let digits = pi.client.author().short();
    assert_eq!(
        refused.message,
        format!("config/db was last written by pi ({digits}), whom you do not trust")
    );
    desk.put("config/db", "good").await;
    let refused = trust.entry_at(key("config/db"), evil.into()).await;
    assert_eq!(refused.expect_err("untrusted").code, Code::Untrusted);
}

#[rstest]
#[case::value("config/db", Some("evil"))]
#[case::deletion("config/db", None)]
#[case::deletion_of_an_unseen_key("config/new", None)]
#[tokio::test(start_paused = true)]
async fn a_watch_ends_at_a_write_of_somebody_who_is_no_admin_then(
    #[case] at: &str,
    #[case] value: Option<&'static str>,
) {
    let (desk, pi) = &desk_and_pi().await;
    let mut watch = EntryWatch::new("config/".to_owned());
    let changes = desk.client.watch_entries(name(FAMILY), &mut watch).await;
    let mut changes = changes.expect("watched");
    changes.trust_only(ADMINS).await.expect("trusted");
    assert_eq!(next_value(&mut changes).await, Ok(Some("good".to_owned())));
    pi.put("status/pi", "up").await;
    desk.put("config/db", "better").await;
    assert_eq!(
        next_value(&mut changes).await,
        Ok(Some("better".to_owned()))
    );
    let harmful = pi.write(at, value, None).await.revision.to_string();
    let refused = next_value(&mut changes).await.expect_err("untrusted");
    assert_eq!(refused.code, Code::Untrusted);
    drop(changes);
    let positions = serde_json::json!(Vec::from_iter(watch.positions()));
    assert!(!positions.to_string().contains(&harmful));
}

#[tokio::test(start_paused = true)]
async fn a_watch_believes_an_admin_who_was_named_after_its_start() {
    let (desk, pi) = &desk_and_pi().await;
    let mut watch = EntryWatch::new("status/".to_owned());
    let changes = desk.client.watch_entries(name(FAMILY), &mut watch).await;
    let mut changes = changes.expect("watched");
    changes.trust_only(ADMINS).await.expect("trusted");
    desk.name_admin(pi).await;
    pi.put("status/pi", "up").await;
    assert_eq!(next_value(&mut changes).await, Ok(Some("up".to_owned())));
}

#[tokio::test(start_paused = true)]
async fn an_import_and_a_deletion_repair_exactly_the_failing_keys() {
    let (desk, pi) = &desk_and_pi().await;
    desk.put("config/port", "80").await;
    pi.put("config/db", "good").await;
    pi.put("status/pi", "up").await;
    pi.write("config/extra", Some("evil"), None).await;
    let deletion = |n| EntryWrite::new(key(&format!("config/gone/{n:03}")), None);
    let deletions = (0..WRITES_MAX).map(deletion).collect();
    let written = pi.client.write_entries(name(FAMILY), deletions).await;
    written.expect("written");
    settle().await;
    let client = &desk.client;
    let trust = client.trust(name(FAMILY), ADMINS).await.expect("a check");
    let refused = trust.entries("config/").await.expect_err("untrusted");
    assert!(refused.message.starts_with("258 keys"), "{refused}");
    assert_eq!(refused.message.matches("config/").count(), 10);

    let good = br#"{"config/db":"good","config/port":"80"}"#;
    let import = Import::parse(good, &Words::new("good", "good"), Language::English);
    let mut import = import.expect("valid");
    import.rewrite_failing(&trust).await.expect("read");
    let imported = client.import_entries(name(FAMILY), &mut import).await;
    imported.expect("imported");
    assert_eq!((import.written, import.unchanged), (1, 1));
    for count in [257, 0] {
        let deleted = trust.delete_failing(&key("config/")).await;
        assert_eq!(deleted.expect("deleted").0, count);
    }
    let values = trust.entries("config/").await.expect("repaired");
    let keys = Vec::from_iter(values.iter().map(|entry| entry.key.as_str()));
    assert_eq!(keys, ["config/db", "config/port"]);
    assert!(trust.entry(key("status/pi")).await.is_err());
}

#[tokio::test(start_paused = true)]
async fn admins_mean_nothing_in_a_public_topic_or_with_a_shared_secret() {
    let desk = Device::new(&Hub::new(), "desk", None).await;
    let client = &desk.client;
    let secret = "0123456789abcdef0123456789abcdef";
    let joined = client.join_with_secret(&name("lab"), secret).await;
    joined.expect("joined");
    for topic in ["lobby", "lab"] {
        let refused = client.trust(name(topic), ADMINS).await.err();
        assert_eq!(refused.expect(topic).code, Code::Usage);
        let own = [Trusted::Person(client.author())];
        assert!(client.trust(name(topic), &own).await.is_ok());
    }
}
