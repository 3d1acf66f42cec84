//! Looks at what a node needs, one thing after another: for `kukuri doctor` and for the desktop.
//!
//! Owns the looking; what follows from it is in `judge`. Must never change anything: no key is
//! made, no passphrase asked for, no lock taken. To see whether there is room it writes a file and
//! removes it.

mod judge;
mod members;
mod relays;
mod surroundings;

use std::{
    io,
    time::{Duration, Instant},
};

use kukuri_application::{
    causes::{Cause, Conclusion, Diagnosis},
    findings::{Finding, TopicRoom},
    ports::{Clock as _, KeyStore, Timeline as _, TopicBook as _, VaultError},
    views::{CheckName, CheckResult, CheckView, ChecksView, StatusView},
};
use kukuri_domain::{AuthorId, ClockView, TopicName};
use kukuri_infra_db::{Database, check_room};
use kukuri_infra_keyring::OsVault;
use kukuri_node::{
    Client, Code, Failure, ProfileLock,
    config::KeyringStore,
    control::{self, AttachError},
    identity_file::IdentityFile,
    platform::SystemClock,
    size::size_text,
};

use crate::{keys, place::Place, start};
use relays::RelayCheck;

/// How long the whole database may be looked through.
const INTEGRITY_MAX: Duration = Duration::from_secs(20);

/// How long a command may have the profile that ends by itself.
const BRIEF_MAX: Duration = Duration::from_secs(5);

/// How often it is looked whether it has ended.
const BRIEF_RETRY: Duration = Duration::from_millis(50);

/// How a check ended.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Outcome {
    result: CheckResult,
    finding: Finding,
    /// What has to be mended, and how.
    diagnosis: Option<Diagnosis>,
}

impl Outcome {
    /// As it should be.
    fn ok(finding: Finding) -> Self {
        Self::new(CheckResult::Ok, finding)
    }

    /// Not as it should be, and not fatal.
    fn warn(finding: Finding) -> Self {
        Self::new(CheckResult::Warn, finding)
    }

    /// It does not work.
    fn fails(finding: Finding) -> Self {
        Self::new(CheckResult::Fails, finding)
    }

    /// It was not looked at, and why.
    fn skipped(why: Finding) -> Self {
        Self::new(CheckResult::Skipped, why)
    }

    fn new(result: CheckResult, finding: Finding) -> Self {
        let diagnosis = None;
        Self {
            result,
            finding,
            diagnosis,
        }
    }

    /// Names what has to be mended.
    fn with_cause(self, diagnosis: impl Into<Diagnosis>) -> Self {
        let diagnosis = Some(diagnosis.into());
        Self { diagnosis, ..self }
    }

    fn into_view(self, name: CheckName, took_ms: u64) -> CheckView {
        CheckView::new(name, self.result, self.finding, took_ms)
    }
}

/// The checks so far, and who is told of each.
struct Looking<T> {
    checks: Vec<CheckView>,
    /// What has to be mended, by the checks that know.
    diagnoses: Vec<Diagnosis>,
    told: T,
}

impl<T: FnMut(&CheckView) -> Result<(), Failure>> Looking<T> {
    fn new(told: T) -> Self {
        Self {
            checks: Vec::new(),
            diagnoses: Vec::new(),
            told,
        }
    }

    async fn at(
        &mut self,
        name: CheckName,
        look: impl Future<Output = Outcome>,
    ) -> Result<CheckResult, Failure> {
        let started = Instant::now();
        let outcome = look.await;
        let took_ms = u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.diagnoses.extend(outcome.diagnosis.clone());
        let check = outcome.into_view(name, took_ms);
        (self.told)(&check)?;
        let result = check.result;
        self.checks.push(check);
        Ok(result)
    }

    /// What lies between this node and others.
    async fn at_network(
        &mut self,
        place: &Place,
        client: Option<&Client>,
        status: Option<&StatusView>,
    ) -> Result<(), Failure> {
        self.at(CheckName::Port, surroundings::port(place, status))
            .await?;
        let dht = surroundings::dht(place, status);
        let dht = self.at(CheckName::Dht, dht).await?;
        self.at(CheckName::Lan, surroundings::lan(place)).await?;
        let relay = RelayCheck::new(&place.settings, client, status);
        let udp = surroundings::udp(place, dht, client, &relay);
        self.at(CheckName::Udp, udp).await?;
        self.at(CheckName::Relay, relay.outcome()).await?;
        if !place.settings.network.pkarr_relays.is_empty() {
            let answering = relays::pkarr_relay(&place.settings);
            self.at(CheckName::PkarrRelay, answering).await?;
        }
        Ok(())
    }

    /// The checks with what has to be mended first.
    fn ended(self) -> ChecksView {
        ChecksView {
            checks: self.checks,
            conclusion: Conclusion::of(self.diagnoses),
        }
    }
}

/// Makes every check, tells each as it ends, and says what follows from them.
///
/// # Errors
/// That of `told`, at which it ends. What does not work is no error: it is what was found.
pub async fn run(
    place: &Place,
    told: impl FnMut(&CheckView) -> Result<(), Failure>,
) -> Result<ChecksView, Failure> {
    let mut looking = Looking::new(told);
    let mut client = None;
    let node = async {
        let (outcome, found) = node(place).await;
        client = found;
        outcome
    };
    looking.at(CheckName::Node, node).await?;
    let client = client.as_ref();
    let status = status_of(client).await;
    looking.at(CheckName::Database, database(place)).await?;
    looking.at(CheckName::Keyring, keyring(place)).await?;
    // Why there is no client has been said by the first check.
    looking
        .at(CheckName::Clock, clock(client, status.as_ref()))
        .await?;
    looking.at_network(place, client, status.as_ref()).await?;
    if let (Some(client), Some(status)) = (client, &status)
        && let Some(outcome) = members::private(client, &status.topics).await
    {
        looking
            .at(CheckName::PrivateTopics, async { outcome })
            .await?;
    }
    if let (Some(client), Some(status)) = (client, &status)
        && !status.topics.is_empty()
    {
        let members = members::look(client, &status.topics);
        looking.at(CheckName::Members, members).await?;
    }
    Ok(looking.ended())
}

/// What has to be mended first for a topic that shows this cause, or none. A full disk counts always,
/// because an idle topic does not notice it. The network counts if the cause may follow from it. The
/// causes of other topics never count.
pub async fn behind(place: &Place, client: &Client, shown: Option<Cause>) -> Conclusion {
    let mut found: Vec<Diagnosis> = shown.into_iter().map(Diagnosis::from).collect();
    let path = place.home.database();
    // Only `doctor` reports a trial that fails for an unknown reason.
    if let Ok(Err(error)) = tokio::task::spawn_blocking(move || check_room(&path)).await
        && let Some(cause) = judge::cause_of(Failure::from(error).code)
    {
        found.push(cause.into());
    } else if shown.is_some_and(Cause::is_effect)
        || (shown == Some(Cause::NoMemberOnline) && lacks_relay(client).await)
    {
        found.extend(network(place, client).await.diagnosis);
    }
    Conclusion::of(found)
}

/// Whether the node should have a relay, and has none.
async fn lacks_relay(client: &Client) -> bool {
    let relay = status_of(Some(client))
        .await
        .map(|status| status.discovery.relay);
    relay.is_some_and(|relay| relay.enabled && !relay.connected)
}

/// What keeps a node from others, as far as its network and this machine's say it: for somebody who
/// knows already that nobody is found.
async fn network(place: &Place, client: &Client) -> Conclusion {
    let mut looking = Looking::new(|_: &CheckView| Ok(()));
    let status = status_of(Some(client)).await;
    let clock = clock(Some(client), status.as_ref());
    let looked = async {
        looking.at(CheckName::Clock, clock).await?;
        looking
            .at_network(place, Some(client), status.as_ref())
            .await
    };
    // Nobody is told of these checks, and only telling fails.
    let _: Result<(), Failure> = looked.await;
    looking.ended().conclusion
}

async fn status_of(client: Option<&Client>) -> Option<StatusView> {
    // A node that ends between the two has no status: the checks then look for themselves, and each
    // says what it finds.
    client?.status().await.ok()
}

/// The node that runs, and what there is to say about it.
async fn node(place: &Place) -> (Outcome, Option<Client>) {
    let begun = Instant::now();
    loop {
        let outcome = match control::attach(&place.home).await {
            Ok(Some(client)) => {
                let version = client.profile().version.clone();
                // A node that ends now is looked at by the next checks.
                let status = client.status().await.ok();
                let outcome = match status.and_then(|status| status.other_copy) {
                    Some(other) => Outcome::warn(Finding::NodeCopied {
                        address: other.address,
                    }),
                    None => Outcome::ok(Finding::NodeRuns { version }),
                };
                return (outcome, Some(client));
            }
            Ok(None) if ProfileLock::was_killed(&place.home) => {
                Outcome::warn(Finding::NodeKilled).with_cause(Cause::NodeKilled)
            }
            Ok(None) if !ProfileLock::is_taken(&place.home) => Outcome::skipped(Finding::NoNode),
            Ok(None) if begun.elapsed() < BRIEF_MAX => {
                tokio::time::sleep(BRIEF_RETRY).await;
                continue;
            }
            Ok(None) if ProfileLock::is_starting(&place.home) => {
                Outcome::skipped(Finding::NodeStarts)
            }
            Ok(None) => {
                let holder = ProfileLock::holder(&place.home);
                Outcome::fails(Finding::ProfileHeld { holder }).with_cause(Cause::ProfileInUse)
            }
            Err(error) => not_attached(&error),
        };
        return (outcome, None);
    }
}

/// Why a node that seems to run cannot be used.
fn not_attached(error: &AttachError) -> Outcome {
    let (finding, cause) = match error {
        AttachError::Silent => (Finding::NodeSilent, Cause::Node),
        AttachError::Refused(why) => (failure_of(why.code, error), Cause::Node),
        AttachError::Foreign { .. } => (failure_of(Code::InUse, error), Cause::ProfileInUse),
        AttachError::Version { .. } => (failure_of(Code::Protocol, error), Cause::NodeVersion),
    };
    Outcome::fails(finding).with_cause(cause)
}

/// A failure as a finding. Other languages know it by its code.
fn failure_of(code: Code, words: impl ToString) -> Finding {
    Finding::Failed {
        code: code.as_str().to_owned(),
        text: words.to_string(),
    }
}

/// What a command would fail with, and what it would advise. `otherwise` is the cause where the failure
/// is of no kind that has one.
fn failed(failure: Failure, otherwise: Cause) -> Outcome {
    let finding = failure_of(failure.code, failure.in_one_line());
    let cause = judge::cause_of(failure.code).unwrap_or(otherwise);
    let advice = failure.hint.map(Into::into);
    Outcome::fails(finding).with_cause(Diagnosis { cause, advice })
}

async fn database(place: &Place) -> Outcome {
    let path = place.home.database();
    if place.home.folder().is_dir()
        && let Err(error) = check_room(&path)
    {
        return failed(error.into(), Cause::Database);
    }
    let size = match path.metadata() {
        Ok(found) => size_text(found.len()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            return Outcome::skipped(Finding::NoDatabase);
        }
        Err(error) => {
            return Outcome::fails(failure_of(Code::Database, error)).with_cause(Cause::Database);
        }
    };
    let clock = std::sync::Arc::new(SystemClock::start());
    let database = match start::open_database(place, true, clock).await {
        Ok(database) => database,
        Err(failure) => return failed(failure, Cause::Database),
    };
    let largest = largest_topic(&database).await;
    let checked = tokio::time::timeout(INTEGRITY_MAX, database.check_integrity()).await;
    match checked {
        Ok(Ok(())) => Outcome::ok(Finding::DatabaseSound { size, largest }),
        Ok(Err(error)) => failed(error.into(), Cause::Database),
        Err(_) => Outcome::ok(Finding::DatabaseOpens {
            size,
            secs: INTEGRITY_MAX.as_secs(),
        }),
    }
}

/// The joined topic that takes most, if it has a ceiling. What cannot be asked shows in the check
/// of the file.
async fn largest_topic(database: &Database) -> Option<TopicRoom> {
    let nobody = AuthorId([0; 32]);
    let mut largest: Option<(TopicName, u64, Option<u64>)> = None;
    // The check of the file says what is wrong with it.
    for topic in database.joined().await.ok()? {
        let summary = database.summary(topic.id, nobody).await.ok()?;
        if largest
            .as_ref()
            .is_none_or(|(_, most, _)| summary.bytes > *most)
        {
            largest = Some((topic.name, summary.bytes, summary.bytes_max));
        }
    }
    let (topic, bytes, most) = largest?;
    Some(TopicRoom {
        topic,
        stored: size_text(bytes),
        most: size_text(most?),
    })
}

async fn keyring(place: &Place) -> Outcome {
    let file = match IdentityFile::read(&place.home) {
        Ok(file) => file,
        Err(error) => return failed(error.into(), Cause::Keys),
    };
    let chosen = place
        .settings
        .keyring
        .store
        .as_ref()
        .map(|chosen| chosen.store);
    let store = match &file {
        Some(file) => file.key_store,
        None => chosen.unwrap_or_default(),
    };
    match store {
        KeyringStore::File => sealed_file(place),
        KeyringStore::Os => {
            let is_new = file.as_ref().is_none_or(|file| file.keys.is_none());
            let vault_id = file.map_or_else(|| "doctor".to_owned(), |file| file.vault_id);
            match OsVault::new(vault_id, "kukuri doctor").self_test().await {
                Ok(took) => Outcome::ok(Finding::KeyringWorks {
                    took_ms: u64::try_from(took.as_millis()).unwrap_or(u64::MAX),
                }),
                // A profile that has keys is not told to keep them elsewhere: they are there.
                Err(error) => {
                    let failure = match is_new {
                        true => keys::of_first_start(&error),
                        false => keys::of_vault(KeyStore::Os, &error),
                    };
                    failed(failure, Cause::Keys)
                }
            }
        }
    }
}

/// Whether the passphrase fits is not tried: nobody is asked for it.
fn sealed_file(place: &Place) -> Outcome {
    let path = place.home.vault();
    match std::fs::File::open(&path) {
        Ok(_) => Outcome::ok(Finding::SealedFile),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            Outcome::skipped(Finding::NoSealedFile)
        }
        Err(error) => {
            let failure = Failure::from(&VaultError::Access(Box::new(error)));
            failed(failure, Cause::Keys)
        }
    }
}

async fn clock(node: Option<&Client>, status: Option<&StatusView>) -> Outcome {
    let is_synchronised = SystemClock::start().is_synchronised();
    let told = status.map(|status| status.clock);
    if let Some(told) = told.filter(|told| told.members > 0) {
        return judge::clock(&told);
    }
    // A node of an earlier version says nothing but how far the clocks of its peers are ahead.
    let peers = match node {
        Some(client) => client.all_peers().await,
        None => Ok(Vec::new()),
    };
    match peers {
        Ok(peers) => {
            let ahead_ms = peers.iter().filter_map(|peer| peer.clock_skew_ms).collect();
            judge::clock(&ClockView::of(ahead_ms, is_synchronised))
        }
        Err(error) => Outcome::fails(failure_of(error.code, error)).with_cause(Cause::Node),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_in_json_is_the_fixed_one() {
        let check = Outcome::skipped(Finding::NoDatabase).into_view(CheckName::Database, 3);
        let view = ChecksView {
            checks: vec![check],
            conclusion: Conclusion::default(),
        };
        let view = view.in_english();
        let json = serde_json::to_string(&view).expect("JSON");
        let expected = concat!(
            r#"{"checks":[{"name":"database","result":"skipped","detail":"there is none yet","#,
            r#""took_ms":3}],"cause":null,"remedy":null}"#
        );
        assert_eq!(json, expected);
    }
}
