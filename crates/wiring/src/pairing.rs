//! Another device becomes the same person.
//!
//! Owns the steps on both sides. The identity goes over the connection of the pairing and no other way.
//! Must never give a device the identity before it has its places in the private topics, and never
//! replace a profile.

use std::{sync::Arc, time::Duration};

use kukuri_application::{
    keys::{import_identity, open_or_create_device_keys},
    ports::{
        Clock, EventStore as _, GroupChange, JoinedTopic, PeerContact, SecretBytes, SecretName,
        TopicBook as _,
    },
    views::OwnDevicesView,
};
use kukuri_domain::{
    DeviceId, Epoch, PeerId, SignedEvent, TopicName, UnixMs,
    limits::PAIRING_ADDRESSES_MAX,
    peer::PeerSpec,
    roster::PairingTicket,
    topic::{GroupId, Visibility},
    wire::{Welcomed, WireEvent},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_infra_iroh::{
    Copies, NetworkConfig,
    pairing::{PairingGuest, PairingHost, Told, pair},
};
use kukuri_infra_keyring::public_key_of;
use kukuri_node::{
    Client, Code, Failure, Settings,
    client::{Brought, best_addresses},
    platform::SystemClock,
};
use rand::{TryRngCore as _, rngs::OsRng};
use tokio::time::{Instant, sleep, timeout};
use zeroize::Zeroizing;

use crate::{
    Place,
    author_key::{self, database_is_unused},
    backup::{Part, check_unused},
    https,
    keys::{self, ProfileVault},
    start::network_config,
};

/// How long a ticket is open.
const OPEN_FOR: Duration = Duration::from_secs(10 * 60);

/// How long a new device is given for its topics. They follow later, too.
const TOPICS_WITHIN: Duration = Duration::from_secs(60);

/// How often it is looked how far it is.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// A device of a person that waits for another one.
pub struct Host {
    identity: SecretBytes,
    endpoint: PairingHost,
    ticket: PairingTicket,
    is_on_loopback: bool,
}

impl Host {
    /// Opens the vault of the profile, and waits for a device from now on, for ten minutes. `client` is
    /// one of the profile's node.
    ///
    /// # Errors
    /// [`Failure`]; [`Code::Refused`] if only another device can add one.
    pub async fn start(place: &Place, client: &Client) -> Result<Self, Failure> {
        if !client.own_devices().await?.can_add {
            let message = "only your first device can add others";
            return Err(Failure::new(Code::Refused, message)
                .hint("run the command on the device that added this one"));
        }
        let identity = author_key::read(place).await?;
        let endpoint = PairingHost::start(config(&place.settings).await?).await?;
        let is_on_loopback = is_on_loopback(&place.settings);
        let addresses = endpoint.addresses().await;
        let mut secret = Zeroizing::new([0; 32]);
        let drawn = OsRng.try_fill_bytes(secret.as_mut());
        drawn.map_err(|error| Failure::new(Code::Vault, error.to_string()))?;
        let now = SystemClock::start().now().unix;
        let ticket = PairingTicket {
            secret,
            host: PeerSpec {
                peer: endpoint.peer(),
                addresses: best_addresses(addresses, is_on_loopback, PAIRING_ADDRESSES_MAX),
            },
            until: now.secs() + OPEN_FOR.as_secs(),
        };
        if ticket.host.addresses.is_empty() {
            endpoint.close().await;
            let message = "this device has no address at which another one could reach it";
            return Err(Failure::new(Code::Network, message).hint("connect it to a network"));
        }
        Ok(Self {
            identity,
            endpoint,
            ticket,
            is_on_loopback,
        })
    }

    /// The text for the other device. A device that has it can become this person while it is open.
    ///
    /// # Errors
    /// None that [`start`](Self::start) does not have.
    pub fn ticket(&self) -> Result<Zeroizing<String>, Failure> {
        Ok(self.ticket.encode(self.is_on_loopback)?)
    }

    /// When the ticket ends.
    pub fn until(&self) -> UnixMs {
        UnixMs(self.ticket.until * 1_000)
    }

    /// Waits for a device that has the ticket. Cancel-safe.
    ///
    /// # Errors
    /// [`Code::Network`], also when the ticket ends.
    pub async fn guest(&self) -> Result<PairingGuest, Failure> {
        let guest = timeout(OPEN_FOR, self.endpoint.guest(&self.ticket)).await;
        Ok(guest.map_err(|_elapsed| {
            Failure::new(Code::Network, "no device came, and the ticket has ended")
                .hint("make another one: kukuri device add")
        })??)
    }

    /// Ends the ticket.
    pub async fn close(self) {
        self.endpoint.close().await;
    }

    /// Makes the guest this person, and ends the ticket. `client` is one of the profile's node.
    ///
    /// # Errors
    /// [`Failure`]; then the device is in no private topic.
    pub async fn welcome(self, guest: PairingGuest, client: &Client) -> Result<PeerId, Failure> {
        let (peer, device) = (guest.peer, guest.device);
        let Brought {
            statements,
            addresses,
        } = client.add_device(device, peer).await?;
        let welcomed = Welcomed {
            identity: *self.identity.expose(),
            statements: statements.iter().map(SignedEvent::to_wire).collect(),
            peer: client.peer_id(),
            addresses,
        };
        let told = guest.welcome(welcomed).await;
        self.endpoint.close().await;
        if let Err(error) = told {
            // It may have the identity or not: it can read nothing.
            client.remove_device(peer).await?;
            return Err(Failure::from(error).detail("the device was not added"));
        }
        tracing::info!(peer = %peer.short(), "a device was added");
        Ok(peer)
    }
}

/// Refuses a profile that has an identity.
///
/// # Errors
/// [`Code::ProfileExists`].
pub fn check_new(place: &Place) -> Result<(), Failure> {
    let has_keys = keys::recorded(place)?.is_some_and(|file| file.keys.is_some());
    match has_keys || check_unused(place).is_err() {
        true => Err(is_used(place)),
        false => Ok(()),
    }
}

fn is_used(place: &Place) -> Failure {
    let message = format!(
        "profile \"{}\" has an identity already",
        place.home.profile()
    );
    Failure::new(Code::ProfileExists, message)
        .detail(format!(
            "it is in {}, and is not replaced",
            place.shown_home()
        ))
        .hint("use a new profile: kukuri --profile NAME device accept")
}

/// The ticket in a text.
///
/// # Errors
/// [`Code::Ticket`].
pub fn read_ticket(place: &Place, text: &str) -> Result<PairingTicket, Failure> {
    Ok(PairingTicket::parse(text, is_on_loopback(&place.settings))?)
}

/// Whether nobody waits for a device with this ticket any more.
pub fn has_ended(ticket: &PairingTicket) -> bool {
    ticket.until < SystemClock::start().now().unix.secs()
}

/// A device that is to be the same person. The one that made the ticket has told it who that is.
pub struct Guest {
    place: Place,
    chosen: ProfileVault,
    told: Told,
}

impl Guest {
    /// Asks the device that made the ticket, for a profile that is not there yet. The caller holds the
    /// profile's lock.
    ///
    /// # Errors
    /// [`Failure`]; then there is no profile. So it is when this is cancelled.
    pub async fn ask(place: &Place, ticket: &PairingTicket) -> Result<Self, Failure> {
        check_new(place)?;
        Self::ask_host(place, ticket).await
    }

    /// The same for a profile that was made and never used. It gets another author.
    ///
    /// # Errors
    /// [`Failure`]; then the profile is as it was. [`Code::ProfileExists`] if it was used.
    pub async fn ask_over_unused(place: &Place, ticket: &PairingTicket) -> Result<Self, Failure> {
        match database_is_unused(place).await? {
            true => Self::ask_host(place, ticket).await,
            false => Err(is_used(place)),
        }
    }

    async fn ask_host(place: &Place, ticket: &PairingTicket) -> Result<Self, Failure> {
        if has_ended(ticket) {
            let failure = Failure::new(Code::Ticket, "the ticket has ended");
            return Err(new_ticket(failure));
        }
        let config = config(&place.settings).await?;
        let chosen = keys::choose(place, true).await?;
        // A second attempt finds the same vault.
        chosen.file.write(&place.home)?;
        let vault = chosen.vault.as_ref();
        let device_keys = open_or_create_device_keys(vault, true).await;
        let device_keys = device_keys.map_err(|error| keys::of_setup(vault.kind(), &error))?;
        let device = public_key_of(&device_keys.device_key);
        let device = device.map_err(|error| Failure::new(Code::Vault, error.to_string()))?;
        let secret = device_keys.endpoint_key.expose();
        let told = pair(secret, config, ticket, DeviceId(device)).await;
        let told = told.map_err(|error| {
            let message = "your other device does not answer: the ticket may be used or ended";
            let failure = Failure::new(Code::Network, message).detail(error.to_string());
            new_ticket(failure)
        })?;
        Ok(Self {
            place: place.clone(),
            chosen,
            told,
        })
    }

    /// Makes the profile. Must not be cancelled: the other device counts on it.
    ///
    /// # Errors
    /// [`Failure`]; then the profile is as it was.
    pub async fn finish(self) -> Result<(), Failure> {
        let Self {
            place,
            chosen: ProfileVault { file, vault },
            told,
        } = self;
        let of_vault = |error| keys::of_setup(vault.kind(), &error);
        let part = match keep(&place, &told.welcomed, Arc::new(SystemClock::start())).await {
            Ok(part) => part,
            Err(failure) => {
                told.give_up().await;
                return Err(failure);
            }
        };
        let before = vault.load(SecretName::Identity).await;
        let before = before.map_err(|error| keys::of_vault(vault.kind(), &error))?;
        let identity = SecretBytes::new(told.welcomed.identity);
        let imported = import_identity(vault.as_ref(), true, identity).await;
        let (keys, _) = imported.map_err(of_vault)?;
        if let Err(error) = told.kept().await {
            // The other device has taken this one out again.
            if let Some(before) = before {
                let put_back = import_identity(vault.as_ref(), true, before).await;
                put_back.map_err(of_vault)?;
            }
            return Err(error.into());
        }
        part.publish(&place.home.database())?;
        keys::note(&place, file, keys::public_keys(&keys)?)
    }
}

/// Waits until a device has all topics of its person, at most a minute. `tell` hears how many it has, and
/// of how many. Returns whether it has all. Cancel-safe.
///
/// # Errors
/// As [`Client::own_devices`].
pub async fn wait_for_topics(
    client: &Client,
    peer: PeerId,
    mut tell: impl FnMut(u64, u64) + Send,
) -> Result<bool, Failure> {
    let until = Instant::now() + TOPICS_WITHIN;
    loop {
        let OwnDevicesView {
            devices, topics, ..
        } = client.own_devices().await?;
        let device = devices.iter().find(|device| device.peer_id == peer);
        let lacks = match device {
            // Before that it knows of no topic.
            Some(device) if device.is_this && !has_heard(client).await? => None,
            Some(device) => device.lacks,
            None => None,
        };
        if lacks == Some(0) || Instant::now() > until {
            return Ok(lacks == Some(0));
        }
        tell(topics - lacks.unwrap_or(topics).min(topics), topics);
        sleep(LOOK_EVERY).await;
    }
}

/// Whether this device has heard from another one of its person.
async fn has_heard(client: &Client) -> Result<bool, Failure> {
    let shared = client.topic(TopicName::of_devices()).await?;
    Ok(shared.complete_with > Some(0))
}

/// The database of the new profile, which has no name yet. It knows the topic that the devices share; all
/// else follows from there.
async fn keep(place: &Place, told: &Welcomed, clock: Arc<dyn Clock>) -> Result<Part, Failure> {
    let now = clock.now().unix;
    let part = Part::beside(&place.home.database());
    let database = Database::open(part.path(), OpenOptions::default(), clock).await?;
    let statements = told.statements.iter().cloned().map(WireEvent::into_signed);
    let statements: Result<Vec<SignedEvent>, _> = statements.collect();
    let broken = || Failure::new(Code::Network, "your other device sent something else");
    let statements = statements.map_err(|error| broken().detail(error.to_string()))?;
    let group = GroupId(statements.first().ok_or_else(broken)?.id().0);
    let change = GroupChange {
        statements,
        ..GroupChange::new(group)
    };
    database.change_group(change).await?;
    let joined = JoinedTopic {
        id: group.local_id(),
        name: TopicName::of_devices(),
        visibility: Visibility::Private,
        epoch: Epoch(0),
        joined_at: now,
    };
    database.join(joined).await?;
    let contact = PeerContact::Reached(told.addresses.clone());
    let noted = database.note_contact(group.local_id(), told.peer, contact, now);
    noted.await?;
    database.close().await?;
    Ok(part)
}

fn new_ticket(failure: Failure) -> Failure {
    failure.hint("make a new ticket on your other device: kukuri device add")
}

async fn config(settings: &Settings) -> Result<NetworkConfig, Failure> {
    Ok(NetworkConfig {
        https: https::config(settings).await?,
        // A port of the router is for the node.
        port_mapping: false,
        ..network_config(settings, &Copies::default())
    })
}

/// Whether the profile talks within this machine only, as in a trial.
fn is_on_loopback(settings: &Settings) -> bool {
    let bind = &settings.network.bind;
    !bind.is_empty() && bind.iter().all(|addr| addr.ip().is_loopback())
}
