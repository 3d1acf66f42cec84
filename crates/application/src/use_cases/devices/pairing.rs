//! Pairing on the new device, the *guest*: it gets the account key from the *provider*, the device that made the
//! ticket.
//!
//! The command line and the desktop app call this while the profile's node is stopped. The guest connects, and receives
//! the account key (the *identity*) and the membership log of the *devices' topic*, the private topic through which a
//! person's devices sync. It stores both, and confirms. Once its node runs, `devices` brings everything else.
//!
//! Must never replace a profile that was used. The provider's side needs a node, and is in `client::pairing`.

use kukuri_domain::{
    DeviceId, Epoch, PeerId, SignedEvent, TopicName, UnixMs,
    roster::PairingTicket,
    topic::{GroupId, Visibility},
    wire::{PairingReply, WireEvent},
};

use crate::{
    catalogue::{failure::Failure, problems::PairingProblem},
    engine::Roster,
    ports::{
        Clock, GroupChange, JoinedTopic, NetworkError, PairingLink, PairingProvider, PeerContact,
        SecretBytes, SecretName, SecretVault, StoredGroup, TopicBook,
    },
    use_cases::{
        account::{
            keys::{
                ProfileKeys, import_identity, load_keys, of_setup, of_vault,
                open_or_create_device_keys, renew_device_keys,
            },
            profile::{ProfileFiles, StagedDatabase},
        },
        devices::{change_devices_topic, check_devices_topic},
        maintenance::{backup::Replace, operations::Progress},
    },
    views::Step,
};

/// Refuses a profile that no ticket can pair: one that was used, but has not recorded its account.
pub async fn check_pairable(profile: &dyn ProfileFiles, replace: Replace) -> Result<(), Failure> {
    if profile.state()?.author.is_some() || is_new(profile, replace).await? {
        Ok(())
    } else {
        Err(has_identity(profile))
    }
}

/// Refuses the ticket if the profile was used and belongs to another account. It can be called while the node runs.
///
/// # Errors
/// [`Code::ProfileExists`](crate::Code::ProfileExists).
pub async fn check_ticket(
    profile: &dyn ProfileFiles,
    replace: Replace,
    ticket: &PairingTicket,
) -> Result<(), Failure> {
    let author = profile.state()?.author;
    if author.is_some_and(|author| ticket.is_from(author)) || is_new(profile, replace).await? {
        Ok(())
    } else {
        Err(has_identity(profile))
    }
}

/// Whether a pairing may give the profile its identity and its database.
async fn is_new(profile: &dyn ProfileFiles, replace: Replace) -> Result<bool, Failure> {
    let has_keys = replace == Replace::Never && profile.state()?.author.is_some();
    Ok(!has_keys && replace.allows(profile).await?)
}

fn has_identity(profile: &dyn ProfileFiles) -> Failure {
    let folder = profile.folder();
    let profile = profile.name();
    PairingProblem::HasIdentity { profile, folder }.into()
}

/// Parses a device ticket that has not expired.
///
/// # Errors
/// [`Code::Ticket`](crate::Code::Ticket).
pub fn parse_ticket(
    text: &str,
    link: &dyn PairingLink,
    now: UnixMs,
) -> Result<PairingTicket, Failure> {
    let ticket = PairingTicket::parse(text, link.is_on_loopback())?;
    if ticket.until < now.secs() {
        Err(PairingProblem::DeviceTicketExpired.into())
    } else {
        Ok(ticket)
    }
}

/// Pairs the profile with the device that made the ticket.
///
/// A new profile gets that device's account. A used profile of the same account keeps all its data, and changes to the
/// provider's devices' topic. The caller holds the profile's lock.
///
/// Cancelling `progress` has an effect only until the provider replies. From then on, at [`Step::Adding`],
/// do not drop this future: the provider counts on this device.
///
/// # Errors
/// [`Failure`]. The profile then has the identity and the database that it had before, with one exception: if the disk
/// fails after the confirmation, the new identity stays. A pairing with a new ticket then completes the profile.
pub async fn accept(
    profile: &dyn ProfileFiles,
    replace: Replace,
    link: &dyn PairingLink,
    ticket: &PairingTicket,
    clock: &dyn Clock,
    progress: &Progress,
) -> Result<(), Failure> {
    check_ticket(profile, replace, ticket).await?;
    let guest = Guest {
        profile,
        link,
        ticket,
        clock,
        progress,
    };
    if is_new(profile, replace).await? {
        guest.pair_new().await
    } else {
        guest.pair_again().await
    }
}

/// The three words that both devices show when `guest` uses the ticket.
pub(crate) async fn derive_words(
    ticket: &PairingTicket,
    guest: PeerId,
    progress: &Progress,
) -> Result<String, Failure> {
    let ticket = ticket.clone();
    progress.blocking(move |_| Ok(ticket.words(guest))).await
}

struct Guest<'a> {
    profile: &'a dyn ProfileFiles,
    link: &'a dyn PairingLink,
    ticket: &'a PairingTicket,
    clock: &'a dyn Clock,
    progress: &'a Progress,
}

impl Guest<'_> {
    /// Pairs a profile that was never used. It gets the provider's account and a new database.
    async fn pair_new(&self) -> Result<(), Failure> {
        let opening = async {
            let vault = self.profile.choose_vault().await?;
            let keys = open_or_create_device_keys(vault.as_ref(), true).await;
            let keys = keys.map_err(|error| of_setup(vault.kind(), &error))?;
            Ok((vault, keys))
        };
        let (vault, keys) = self.progress.unless_cancelled(opening).await?;
        let device = DeviceId(self.profile.public_key(&keys.device_key)?);
        match self
            .become_person(vault.as_ref(), &keys.endpoint_key, device)
            .await
        {
            Ok((database, keys)) => {
                database.publish()?;
                self.profile.record_keys(&keys).map(drop)
            }
            Err(failure) => {
                // The provider may have added this device and removed it again, and would then refuse its keys for
                // ever. So make new ones for the next attempt.
                if let Err(error) = renew_device_keys(vault.as_ref()).await {
                    tracing::warn!(%error, "failed to renew the device keys");
                }
                Err(failure)
            }
        }
    }

    /// Stores the identity, prepares a database that holds the devices' topic, and confirms to the provider.
    ///
    /// The caller must still publish the returned database, which makes it the profile's.
    async fn become_person(
        &self,
        vault: &dyn SecretVault,
        endpoint_key: &SecretBytes,
        device: DeviceId,
    ) -> Result<(Box<dyn StagedDatabase>, ProfileKeys), Failure> {
        let (reply, provider) = self.connect(endpoint_key, device, None).await?;
        let identity = SecretBytes::new(reply.identity);
        let now = self.clock.now().unix;
        let storing = async {
            let topic = ProviderTopic::read(&reply, device, now)?;
            let mut database = self.profile.stage_database();
            let (store, book) = database.open().await?;
            topic.join(book.as_ref(), &reply, now).await?;
            store.close().await?;
            let before = vault.load(SecretName::Identity).await;
            let before = before.map_err(|error| of_vault(vault.kind(), &error))?;
            let imported = import_identity(vault, true, identity.clone()).await;
            let (keys, _) = imported.map_err(|error| of_setup(vault.kind(), &error))?;
            Ok::<_, Failure>((database, before, keys))
        };
        let (database, before, keys) = match storing.await {
            Ok(stored) => stored,
            Err(failure) => {
                provider.abort().await;
                return Err(failure);
            }
        };
        if let Err(error) = provider.confirm().await {
            // The provider has removed this device again, so the identity must not stay.
            let undone = match before {
                Some(before) => vault.replace(SecretName::Identity, identity, before).await,
                None => vault.remove(SecretName::Identity, identity).await,
            };
            undone.map_err(|error| of_vault(vault.kind(), &error))?;
            return Err(error.into());
        }
        Ok((database, keys))
    }

    /// Pairs a profile that already is this person's. It keeps its data, and only changes its devices' topic.
    async fn pair_again(&self) -> Result<(), Failure> {
        let vault = self.profile.vault()?;
        let loading = load_keys(vault.as_ref());
        let keys = self.progress.unless_cancelled(loading).await?;
        let (store, book) = self.profile.open_database(&keys.database_key).await?;
        let changed = self.change_topic(&keys, book.as_ref()).await;
        let closed = store.close().await;
        changed?;
        Ok(closed?)
    }

    /// Checks the provider's devices' topic, confirms, and only then changes to it.
    async fn change_topic(&self, keys: &ProfileKeys, book: &dyn TopicBook) -> Result<(), Failure> {
        let device = DeviceId(self.profile.public_key(&keys.device_key)?);
        let identity = Some(&keys.identity_secret);
        let (reply, provider) = self.connect(&keys.endpoint_key, device, identity).await?;
        let now = self.clock.now().unix;
        let checking = async {
            // Anybody can make a ticket that claims to be from this person.
            if SecretBytes::new(reply.identity) != keys.identity_secret {
                return Err(has_identity(self.profile));
            }
            let topic = ProviderTopic::read(&reply, device, now)?;
            check_devices_topic(book, &topic.roster).await?;
            Ok(topic)
        };
        let topic = match checking.await {
            Ok(topic) => topic,
            Err(failure) => {
                provider.abort().await;
                return Err(failure);
            }
        };
        provider.confirm().await?;
        topic.join(book, &reply, now).await
    }

    /// Connects to the provider, and returns its reply with the handle that confirms or aborts the pairing. Meanwhile it
    /// shows the three words, about which the provider may ask its user.
    ///
    /// A device that has the account proves that with its `identity`, so that a failure does not get it removed.
    async fn connect(
        &self,
        endpoint_key: &SecretBytes,
        device: DeviceId,
        identity: Option<&SecretBytes>,
    ) -> Result<(PairingReply, Box<dyn PairingProvider>), Failure> {
        let guest = self.link.guest_id(endpoint_key);
        let words = derive_words(self.ticket, guest, self.progress).await?;
        self.progress.show_words(Step::Waiting, words);
        let account_proof = identity.map(|it| self.ticket.account_proof(guest, it.expose()));
        let connecting = async {
            let connected = self
                .link
                .connect(endpoint_key, self.ticket, device, account_proof)
                .await;
            connected.map_err(|error| match error {
                NetworkError::Refused { .. } => Failure::from(PairingProblem::HostRefused),
                _ => Failure::from(PairingProblem::HostSilent).detail(error.to_string()),
            })
        };
        let connected = self.progress.unless_cancelled(connecting).await?;
        self.progress.set(Step::Adding, 0, 0);
        Ok(connected)
    }
}

/// The provider's devices' topic, as read from its reply.
struct ProviderTopic {
    group: GroupId,
    statements: Vec<SignedEvent>,
    roster: Roster,
}

impl ProviderTopic {
    /// Verifies the membership log in the reply, which must give `device` access.
    fn read(reply: &PairingReply, device: DeviceId, now: UnixMs) -> Result<Self, Failure> {
        let statements = reply.statements.iter().cloned().map(WireEvent::into_signed);
        let statements: Result<Vec<SignedEvent>, _> = statements.collect();
        let invalid = || Failure::from(PairingProblem::InvalidReply);
        let statements = statements.map_err(|error| invalid().detail(error.to_string()))?;
        let group = GroupId(statements.first().ok_or_else(invalid)?.id().0);
        let stored = StoredGroup {
            statements: statements.clone(),
            ..StoredGroup::new(group)
        };
        let roster = Roster::stored(stored, now).ok_or_else(invalid)?;
        // Do not rely on the provider to refuse a device that it has removed.
        if !roster.state.places.iter().any(|one| one.device == device) {
            return Err(PairingProblem::HostRefused.into());
        }
        Ok(Self {
            group,
            statements,
            roster,
        })
    }

    /// Stores the log and the provider's addresses, and makes this the topic through which the profile syncs.
    async fn join(
        self,
        book: &dyn TopicBook,
        reply: &PairingReply,
        now: UnixMs,
    ) -> Result<(), Failure> {
        let id = self.group.local_id();
        let change = GroupChange {
            statements: self.statements,
            ..GroupChange::new(self.group)
        };
        book.change_group(change).await?;
        let joined = JoinedTopic {
            id,
            name: TopicName::of_devices(),
            visibility: Visibility::Private,
            epoch: Epoch(0),
            joined_at: now,
        };
        book.join(joined).await?;
        let contact = PeerContact::Reached(reply.addresses.clone());
        book.record_contact(id, reply.peer, contact, now).await?;
        change_devices_topic(book, &self.roster, now).await
    }
}
