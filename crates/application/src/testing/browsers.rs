//! Fakes of the ports that serve browsers: the store of sessions, the listening port and the push service.
//!
//! [`contract`] checks that the fake and the real [`BrowserStore`] behave alike.

use std::{
    collections::VecDeque,
    sync::{
        Mutex, MutexGuard, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
};

use async_trait::async_trait;
use kukuri_domain::{EventId, PeerId, TopicId, UnixMs};
use serde_json::Value;

use crate::{
    Failure,
    catalogue::{
        Language,
        problems::{BrowserProblem, FileProblem},
    },
    use_cases::devices::browsers::{
        BrowserRecord, BrowserStore, JournalEntry, PushError, PushService, WebAddress, WebListener,
    },
    views::{BrowserId, PushForm, PushOutcome, WebObservation, WebReach},
};

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Sessions in memory.
#[derive(Default)]
pub struct MemoryBrowsers {
    records: Mutex<Vec<BrowserRecord>>,
    /// Makes saving fail as on a full disk.
    pub is_full: AtomicBool,
}

#[async_trait]
impl BrowserStore for MemoryBrowsers {
    async fn load(&self) -> Result<Vec<BrowserRecord>, Failure> {
        Ok(lock(&self.records).clone())
    }

    async fn save(&self, records: &[BrowserRecord]) -> Result<(), Failure> {
        if self.is_full.load(Ordering::Relaxed) {
            let path = "browsers".to_owned();
            let cause = "no room".to_owned();
            return Err(FileProblem::PathFull { path, cause }.into());
        }
        *lock(&self.records) = records.to_vec();
        Ok(())
    }
}

/// A port and a tunnel that only remember how far they are open.
#[derive(Default)]
pub struct FakeListener {
    reach: Mutex<Option<WebReach>>,
    /// Whether the tunnel is open.
    pub has_tunnel: AtomicBool,
    /// Makes the tunnel find no relay.
    pub is_offline: AtomicBool,
}

impl FakeListener {
    /// How far it is open; `None` while it is closed.
    pub fn reach(&self) -> Option<WebReach> {
        *lock(&self.reach)
    }
}

#[async_trait]
impl WebListener for FakeListener {
    fn is_configured(&self) -> bool {
        false
    }

    fn is_self_signed(&self) -> bool {
        false
    }

    fn app_url(&self) -> Result<String, BrowserProblem> {
        Ok("https://app.test".to_owned())
    }

    async fn check_site(&self) -> Result<(), BrowserProblem> {
        Ok(())
    }

    async fn set_tunnel(&self, is_open: bool) -> Result<(), Failure> {
        self.has_tunnel.store(is_open, Ordering::Relaxed);
        Ok(())
    }

    async fn tunnel_address(&self) -> Result<WebAddress, BrowserProblem> {
        if self.is_offline.load(Ordering::Relaxed) {
            return Err(BrowserProblem::NoRelayForPhones);
        }
        Ok(WebAddress {
            url: self.app_url()?,
            node: Some(PeerId([7; 32])),
            ..WebAddress::default()
        })
    }

    async fn listen(&self, reach: WebReach, _: bool) -> Result<(), Failure> {
        *lock(&self.reach) = Some(reach);
        Ok(())
    }

    async fn close(&self) {
        *lock(&self.reach) = None;
    }

    async fn address(&self, _: WebReach) -> Option<WebAddress> {
        self.reach().map(|reach| WebAddress {
            url: "https://node.test".to_owned(),
            is_local: reach == WebReach::Machine,
            ..WebAddress::default()
        })
    }

    async fn observe(&self) -> Result<Option<WebObservation>, Failure> {
        Ok(None)
    }
}

/// A push service that keeps its messages. A subscription whose address ends in `/gone` has ended.
#[derive(Default)]
pub struct FakePush {
    sent: Mutex<Vec<(String, Value)>>,
    replaceable: Mutex<usize>,
    errors: Mutex<VecDeque<PushError>>,
}

impl FakePush {
    /// The address and the content of each message so far.
    pub fn sent(&self) -> Vec<(String, Value)> {
        lock(&self.sent).clone()
    }

    /// The number of those that were replaceable.
    pub fn replaceable(&self) -> usize {
        *lock(&self.replaceable)
    }

    /// Answers the next messages with these errors.
    pub fn fail(&self, errors: impl IntoIterator<Item = PushError>) {
        lock(&self.errors).extend(errors);
    }
}

#[async_trait]
impl PushService for FakePush {
    fn public_key(&self) -> String {
        "key".to_owned()
    }

    fn has_contact(&self) -> bool {
        true
    }

    fn check(&self, subscription: &PushForm) -> Result<(), PushError> {
        if subscription.endpoint.starts_with("https://") {
            Ok(())
        } else {
            Err(PushError::Refused("no https".to_owned()))
        }
    }

    async fn send(
        &self,
        subscription: &PushForm,
        message: Vec<u8>,
        is_replaceable: bool,
    ) -> Result<(), PushError> {
        if subscription.endpoint.ends_with("/gone") {
            return Err(PushError::Gone);
        }
        if let Some(error) = lock(&self.errors).pop_front() {
            return Err(error);
        }
        let message = serde_json::from_slice(&message).expect("a message is JSON");
        *lock(&self.replaceable) += usize::from(is_replaceable);
        lock(&self.sent).push((subscription.endpoint.clone(), message));
        Ok(())
    }
}

/// A subscription at this address, with keys that nobody has.
pub fn subscription(endpoint: &str) -> PushForm {
    PushForm {
        endpoint: endpoint.to_owned(),
        p256dh: "public".to_owned(),
        auth: "secret".to_owned(),
        language: Language::English,
        with_text: false,
        can_withdraw: true,
    }
}

/// Holds an empty store to the promises of [`BrowserStore`].
///
/// # Panics
/// If it breaks one.
pub async fn contract(store: &dyn BrowserStore) {
    assert_eq!(store.load().await, Ok(Vec::new()));
    let record = |name: &str| BrowserRecord {
        id: BrowserId(name.to_owned()),
        name: format!("健の \"{name}\""),
        agent: "Firefox".to_owned(),
        reach: WebReach::Network,
        cookie_hash: "1".to_owned(),
        token_hash: "2".to_owned(),
        signed_in_at: UnixMs(3),
        last_used_at: UnixMs(4),
        tunnel_until: Some(UnixMs(5)),
        invites: vec![(TopicId([5; 32]), EventId([6; 32]))],
        mailboxes: vec![
            crate::use_cases::devices::browsers::MailboxChanges::of_proposal(
                kukuri_domain::topic::GroupId([5; 32]),
                Vec::new(),
                vec!["wss://one.example".parse().expect("a URL")],
            ),
        ],
        revertible_until: Some(UnixMs(6)),
        journal: vec![JournalEntry {
            request: "7".to_owned(),
            topic: TopicId([8; 32]),
            event: EventId([9; 32]),
        }],
        push: Some(subscription("https://push.test/1")),
        last_push: Some(PushOutcome {
            at: UnixMs(10),
            error: Some("403".to_owned()),
        }),
    };
    for records in [vec![record("b"), record("a")], vec![record("a")], vec![]] {
        store.save(&records).await.expect("it is saved");
        assert_eq!(store.load().await, Ok(records));
    }
}
