//! The side of the new device.

use kukuri_domain::{
    DeviceId, Epoch, SignedEvent, TopicName, UnixMs,
    roster::PairingTicket,
    topic::{GroupId, Visibility},
    wire::{PairingReply, WireEvent},
};

use crate::{
    backup::Replace,
    catalogue::problems::PairingProblem,
    failure::Failure,
    keys::{import_identity, of_setup, of_vault, open_or_create_device_keys},
    operations::Progress,
    ports::{
        Clock, GroupChange, JoinedTopic, PairingLink, PeerContact, ProfileFiles, SecretBytes,
        SecretName, StagedDatabase,
    },
    views::Step,
};

/// Refuses a profile that a pairing must not replace.
///
/// # Errors
/// [`Code::ProfileExists`](crate::Code::ProfileExists).
pub async fn check_pairable(profile: &dyn ProfileFiles, replace: Replace) -> Result<(), Failure> {
    let has_keys = replace == Replace::Never && profile.state()?.author.is_some();
    if has_keys || !replace.allows(profile).await? {
        let (profile, folder) = (profile.name(), profile.folder());
        return Err(PairingProblem::HasIdentity { profile, folder }.into());
    }
    Ok(())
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
    match ticket.until < now.secs() {
        true => Err(PairingProblem::DeviceTicketExpired.into()),
        false => Ok(ticket),
    }
}

/// Makes a profile the person who made the ticket. The caller holds the profile's lock.
///
/// Cancelling `progress` has an effect only until the host replies. From then on, at [`Step::Adding`],
/// do not drop this future: the host counts on this device.
///
/// # Errors
/// [`Failure`]; then the profile has the identity and the database that it had. Only if the disk fails
/// after the confirmation does the identity stay; a pairing with a new ticket then completes the profile.
pub async fn accept(
    profile: &dyn ProfileFiles,
    replace: Replace,
    link: &dyn PairingLink,
    ticket: &PairingTicket,
    clock: &dyn Clock,
    progress: &Progress,
) -> Result<(), Failure> {
    let connecting = async {
        check_pairable(profile, replace).await?;
        let vault = profile.choose_vault().await?;
        let keys = open_or_create_device_keys(vault.as_ref(), true).await;
        let keys = keys.map_err(|error| of_setup(vault.kind(), &error))?;
        let device = DeviceId(profile.public_key(&keys.device_key)?);
        let connected = link.connect(&keys.endpoint_key, ticket, device).await;
        let (reply, host) = connected
            .map_err(|error| Failure::from(PairingProblem::HostSilent).detail(error.to_string()))?;
        Ok((vault, reply, host))
    };
    let (vault, reply, host) = progress.unless_cancelled(connecting).await?;

    progress.set(Step::Adding, 0, 0);
    let vault = vault.as_ref();
    let identity = SecretBytes::new(reply.identity);
    let storing = async {
        let database = first_database(profile, &reply, clock.now().unix).await?;
        let before = vault.load(SecretName::Identity).await;
        let before = before.map_err(|error| of_vault(vault.kind(), &error))?;
        let imported = import_identity(vault, true, identity.clone()).await;
        let (keys, _) = imported.map_err(|error| of_setup(vault.kind(), &error))?;
        Ok::<_, Failure>((database, before, keys))
    };
    let (database, before, keys) = match storing.await {
        Ok(stored) => stored,
        Err(failure) => {
            host.abort().await;
            return Err(failure);
        }
    };
    if let Err(error) = host.confirm().await {
        // The host has removed this device again, so the identity must not stay.
        let undone = match before {
            Some(before) => vault.replace(SecretName::Identity, identity, before).await,
            None => vault.remove(SecretName::Identity, identity).await,
        };
        undone.map_err(|error| of_vault(vault.kind(), &error))?;
        return Err(error.into());
    }
    database.publish()?;
    profile.record_keys(&keys).map(drop)
}

/// Stages a database that knows the devices' topic and the host. Device sync brings all else.
async fn first_database(
    profile: &dyn ProfileFiles,
    reply: &PairingReply,
    now: UnixMs,
) -> Result<Box<dyn StagedDatabase>, Failure> {
    let statements = reply.statements.iter().cloned().map(WireEvent::into_signed);
    let statements: Result<Vec<SignedEvent>, _> = statements.collect();
    let invalid = || Failure::from(PairingProblem::InvalidReply);
    let statements = statements.map_err(|error| invalid().detail(error.to_string()))?;
    let group = GroupId(statements.first().ok_or_else(invalid)?.id().0);

    let mut database = profile.stage_database();
    let (store, book) = database.open().await?;
    let change = GroupChange {
        statements,
        ..GroupChange::new(group)
    };
    book.change_group(change).await?;
    let joined = JoinedTopic {
        id: group.local_id(),
        name: TopicName::of_devices(),
        visibility: Visibility::Private,
        epoch: Epoch(0),
        joined_at: now,
    };
    book.join(joined).await?;
    let contact = PeerContact::Reached(reply.addresses.clone());
    book.note_contact(group.local_id(), reply.peer, contact, now)
        .await?;
    store.close().await?;
    Ok(database)
}
