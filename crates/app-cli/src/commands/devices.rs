//! `kukuri device`
//!
//! Must never print a ticket anywhere but where it was asked for.

mod pairing;

use kukuri_application::{catalogue::problems::TalkRemedy, views::OwnDeviceView};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    language::say,
    render, text,
};
use kukuri_wiring::{Access, Need};

use super::{waiting, with_client};
use crate::args::{DeviceCommand, ProfileArgs};

/// Runs the command.
pub async fn run(args: &ProfileArgs, command: &DeviceCommand) -> Result<(), Failure> {
    match command {
        DeviceCommand::Add { qr, out } => pairing::add(args, *qr, out.as_deref()).await,
        DeviceCommand::Accept { from } => pairing::accept(args, from.as_deref()).await,
        DeviceCommand::List => list(args).await,
        DeviceCommand::Remove { device, yes } => remove(args, device, *yes).await,
    }
}

async fn joined(access: &Access) -> Result<&Client, Failure> {
    if let Some(node) = access.own_node() {
        node.join_noted_topics().await?;
    }
    Ok(access.client())
}

async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Node, async |access, console| {
        let client = joined(access).await?;
        let devices = client.own_devices().await?;
        console.answer(&devices, |view| {
            render::own_devices(&view.devices, client.now())
        })
    })
    .await
}

async fn remove(args: &ProfileArgs, device: &str, is_agreed: bool) -> Result<(), Failure> {
    with_client(args, Need::Node, async |access, console| {
        let client = joined(access).await?;
        let devices = client.own_devices().await?.devices;
        let meant = meant(device, &devices)?;
        let id = meant.peer_id.short();
        if !is_agreed {
            if !has_terminal() {
                let message = format!("kukuri cannot ask here whether to shut out {id}");
                return Err(Failure::new(Code::Usage, message).hint("add --yes to shut it out"));
            }
            let question = say!(
                "Shut out {device} for ever? It keeps what it has read. [y/N] ",
                device = id
            );
            if !is_yes(&ask(question).await?) {
                let failure = Failure::new(Code::NotConfirmed, "no device was shut out");
                return Err(failure.detail("nothing was changed"));
            }
        }
        let removed = client
            .remove_device(meant.peer_id, Default::default())
            .await?;
        let topics = Vec::from_iter(removed.topics.iter().cloned().map(Into::into));
        waiting::until_heard(access, console, &topics).await;
        console.answer(&removed, render::device_removed)
    })
    .await
}

/// The device that somebody names by digits of either key.
fn meant<'a>(digits: &str, devices: &'a [OwnDeviceView]) -> Result<&'a OwnDeviceView, Failure> {
    let wanted = digits.trim().to_lowercase();
    let is_meant = |device: &&OwnDeviceView| {
        let keys = [device.peer_id.to_string(), device.device.to_string()];
        wanted.len() >= 8 && keys.iter().any(|key| key.starts_with(&wanted))
    };
    let mut meant = devices.iter().filter(is_meant);
    match (meant.next(), meant.next()) {
        (Some(device), None) => Ok(device),
        (Some(_), Some(_)) => {
            let message = format!("'{wanted}' fits more than one device");
            Err(Failure::new(Code::Ambiguous, message).hint("give more digits"))
        }
        _ => {
            let message = format!("'{}' is none of your devices", text::one_line(digits));
            Err(Failure::new(Code::NotFound, message).remedy(TalkRemedy::ListDevices))
        }
    }
}
