//! `kukuri device`
//!
//! Must never print a ticket anywhere but where it was asked for.

mod pairing;

use std::time::Duration;

use kukuri_application::{
    catalogue::problems::{DeviceProblem, TalkRemedy},
    views::{DeviceKind, Loss, OwnDeviceView, OwnDevicesView},
};
use kukuri_domain::{PeerId, TopicRef, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    failure::nothing_changed,
    heard::{CONNECTED_WITHIN, Heard},
    language::say,
    render, text,
};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::{waiting, with_node};
use crate::args::{DeviceCommand, ProfileArgs};

/// How often the node is asked who has heard. It sends no event for that.
const POLL_EVERY: Duration = Duration::from_millis(100);

/// The time in which a slow member confirms a removal that it was given.
const CONFIRMED_WITHIN: Duration = Duration::from_secs(10);

/// Runs the command.
pub async fn run(args: &ProfileArgs, command: &DeviceCommand) -> Result<(), Failure> {
    match command {
        DeviceCommand::Add {
            full,
            limited,
            qr,
            out,
        } => {
            let kind = ask_kind(*full, *limited).await?;
            pairing::add(args, kind, *qr, out.as_deref()).await
        }
        DeviceCommand::Accept { from } => pairing::accept(args, from.as_deref()).await,
        DeviceCommand::List { end_line } => list(args, end_line.as_deref()).await,
        DeviceCommand::Rename { name, device } => rename(args, device.as_deref(), name).await,
        DeviceCommand::Remove {
            device,
            wiped,
            owner_keys,
            no_owner_keys,
            yes,
        } => {
            let had_owner_keys = (*owner_keys || *no_owner_keys).then_some(*owner_keys);
            remove(args, device, *wiped, had_owner_keys, *yes).await
        }
    }
}

/// What the user knows about a lost device. Without a clear no, kukuri assumes the worst.
pub(super) async fn ask_loss(
    is_wiped: bool,
    had_owner_keys: Option<bool>,
    may_ask: bool,
) -> Result<Loss, Failure> {
    let denies = async |question: String| {
        if !may_ask {
            return Ok::<_, Failure>(false);
        }
        let answer = ask(question).await?.to_lowercase();
        Ok(matches!(answer.as_str(), "n" | "no"))
    };
    let is_wiped = is_wiped
        || denies(say!(
            "Could somebody get into the device? Say no only if it was erased or destroyed. [Y/n] ",
            "誰かにデバイスの中を見られるおそれはありますか? 消去済みか壊れている場合だけ n と答えてください。[Y/n] "
        ))
        .await?;
    let had_owner_keys = match had_owner_keys {
        _ if is_wiped => false,
        Some(known) => known,
        None => !denies(say!(
            "Were owner keys on it? They are on the device on which you made a private topic, unless you moved them. [Y/n] ",
            "そのデバイスに所有者の鍵はありましたか? 鍵は、移していなければ、非公開トピックを作ったデバイスにあります。[Y/n] "
        ))
        .await?,
    };
    Ok(Loss {
        is_wiped,
        had_owner_keys,
    })
}

async fn ask_kind(is_full: bool, is_limited: bool) -> Result<DeviceKind, Failure> {
    if is_full {
        return Ok(DeviceKind::Full);
    }
    if is_limited || !has_terminal() {
        return Ok(DeviceKind::Limited);
    }
    let answer = ask(say!(
        "A full device can invite, remove, add devices and make a complete backup. A limited one only reads,\n\
         writes and lets invited people in, which suits a server. Add a full device? [Y/n] ",
        "全機能のデバイスは、招待する、外す、デバイスを追加する、完全なバックアップを作ることができます。制限付きのデバイスは\n\
         読み書きと招待された人の受け入れだけができ、サーバーに向いています。全機能のデバイスにしますか? [Y/n] "
    ))
    .await?;
    Ok(if answer.is_empty() || is_yes(&answer) {
        DeviceKind::Full
    } else {
        DeviceKind::Limited
    })
}

async fn list(args: &ProfileArgs, end_line: Option<&str>) -> Result<(), Failure> {
    let end_line: Option<TopicRef> = end_line.map(str::parse).transpose()?;
    with_node(args, async |access, console| {
        let client = access.client();
        if let Some(topic) = &end_line {
            client.end_line(topic).await?;
        }
        let own = client.own_devices().await?;
        console.answer(&own, |own| render::own_devices(own, client.now()))
    })
    .await
}

async fn rename(args: &ProfileArgs, device: Option<&str>, name: &str) -> Result<(), Failure> {
    with_node(args, async |access, console| {
        let client = access.client();
        let peer_id = match device {
            Some(device) => resolve(device, &client.own_devices().await?.devices)?.peer_id,
            None => client.peer_id(),
        };
        let other = (peer_id != client.peer_id()).then_some(peer_id);
        client.rename_device(other, name).await?;
        let name = name.trim();
        console.answer(&json!({ "peer_id": peer_id, "name": name }), |_| {
            say!(
                "the device {device} is called {name} now",
                "デバイス {device} の名前を {name} にしました",
                device = peer_id.short(),
                name = text::one_line(name)
            )
        })
    })
    .await
}

async fn remove(
    args: &ProfileArgs,
    device: &str,
    is_wiped: bool,
    had_owner_keys: Option<bool>,
    is_agreed: bool,
) -> Result<(), Failure> {
    with_node(args, async |access, console| {
        let client = access.client();
        let own = client.own_devices().await?;
        let (peer_id, shown, has_no_owner_keys) = to_remove(device, &own)?;
        let listed = own.devices.into_iter().find(|it| it.peer_id == peer_id);
        let owner_keys = listed.map(|it| it.only_owner_keys).unwrap_or_default();
        if let Some(warning) = render::owner_keys_only_on(&shown, &owner_keys) {
            console.remark(&warning);
        }
        let only_there = client.files_only_on(peer_id).await?;
        if let Some(warning) = render::files_only_on(&shown, only_there) {
            console.remark(&warning);
        }
        if !is_agreed {
            confirm_removal(&shown).await?;
        }
        let had_owner_keys = had_owner_keys.or(has_no_owner_keys.then_some(false));
        let loss = ask_loss(is_wiped, had_owner_keys, !is_agreed).await?;
        let removed = client.remove_device(peer_id, loss).await?;
        let topics = Vec::from_iter(removed.topics.iter().map(TopicRef::from));
        waiting::until_heard(access, console, &topics).await;
        let heard = least_heard(client, &topics).await;
        let own = with_answers(client, &heard).await?;
        let mut answer = waiting::with_heard(json!(removed), &heard);
        answer["files_only_there"] = json!(only_there);
        answer["owner_keys_only_there"] = json!(owner_keys);
        answer["checklist"] = json!(own.checklist);
        console.answer(&answer, |_| {
            render::device_removed(&shown, &removed, &heard, &own)
        })
    })
    .await
}

/// The devices and the checklist, once the connected members have had the time to answer.
async fn with_answers(client: &Client, heard: &Heard) -> Result<OwnDevicesView, Failure> {
    let start = Instant::now();
    loop {
        let own = client.own_devices().await?;
        let lines = own.checklist.lines.iter();
        let waits = lines.filter(|line| !line.unheard.is_empty());
        // A member who was given the removal confirms it in a second comparison.
        let waits = waits.map(|line| {
            if line.is_open() && *heard == Heard::ByMember {
                CONFIRMED_WITHIN
            } else {
                CONNECTED_WITHIN
            }
        });
        if start.elapsed() >= waits.max().unwrap_or_default() {
            return Ok(own);
        }
        sleep(POLL_EVERY).await;
    }
}

/// The device to remove, how it is shown, and whether it is known to have no owner keys. Removing one again
/// corrects the answers about its loss.
fn to_remove(text: &str, own: &OwnDevicesView) -> Result<(PeerId, String, bool), Failure> {
    let (peer_id, name, has_no_owner_keys) = match resolve(text, &own.devices) {
        Ok(device) if device.is_this => return Err(DeviceProblem::OwnDevice.into()),
        Ok(device) => (device.peer_id, &device.name, device.has_no_owner_keys),
        Err(failure) if failure.code == Code::NotFound => {
            let removed = &own.checklist.removed;
            let device = find(text, removed, |one| {
                (vec![one.peer_id.to_string()], one.name.clone())
            })?;
            (device.peer_id, &device.name, device.has_no_owner_keys)
        }
        Err(failure) => return Err(failure),
    };
    Ok((
        peer_id,
        render::device_name(peer_id, name.as_deref()),
        has_no_owner_keys,
    ))
}

async fn confirm_removal(device: &str) -> Result<(), Failure> {
    if !has_terminal() {
        let message = words!(
            "kukuri cannot ask here whether to remove {device}",
            "ここでは、{device} を外してよいか確認できません"
        );
        return Err(Failure::new(Code::Usage, message).hint(
            "add --yes to remove the device",
            "デバイスを外すには --yes を付けてください",
        ));
    }
    let question = say!(
        "Remove the device {device} for ever? It keeps what it has read. [y/N] ",
        "デバイス {device} を永久に外しますか? 読んだものはデバイスに残ります。[y/N] ",
        device = device
    );
    if !is_yes(&ask(question).await?) {
        let message = words!("no device was removed", "デバイスは外していません");
        let failure = Failure::new(Code::NotConfirmed, message);
        return Err(failure.detail(nothing_changed()));
    }
    Ok(())
}

/// How far a removal has come in the topic where it has come least far.
async fn least_heard(client: &Client, topics: &[TopicRef]) -> Heard {
    let mut all = Vec::new();
    for topic in topics {
        all.push(Heard::wait(client, topic, Duration::ZERO).await);
    }
    let reach = |heard: &Heard| match heard {
        Heard::NotYet => 0,
        Heard::LeftToMailbox => 1,
        Heard::ByOwnDevice(_) => 2,
        Heard::InMailbox => 3,
        Heard::Unknown => 4,
        Heard::ByMember => 5,
        Heard::NobodyToTell => 6,
    };
    let least = all.into_iter().min_by_key(reach);
    least.unwrap_or(Heard::NobodyToTell)
}

fn resolve<'a>(text: &str, devices: &'a [OwnDeviceView]) -> Result<&'a OwnDeviceView, Failure> {
    find(text, devices, |one| {
        let keys = vec![one.peer_id.to_string(), one.device.to_string()];
        (keys, one.name.clone())
    })
}

/// The device that somebody names by digits of a key, or else by its name. A thief can choose a name, so
/// no name hides the digits of another device.
fn find<'a, T>(
    text: &str,
    devices: &'a [T],
    keys_and_name: impl Fn(&T) -> (Vec<String>, Option<String>),
) -> Result<&'a T, Failure> {
    let wanted = text.trim().to_lowercase();
    let has_digits = |device: &&T| {
        let (keys, _) = keys_and_name(device);
        wanted.len() >= 8 && keys.iter().any(|key| key.starts_with(&wanted))
    };
    let has_name = |device: &&T| {
        let (_, name) = keys_and_name(device);
        name.is_some_and(|name| name.to_lowercase() == wanted)
    };
    let mut meant: Vec<&T> = devices.iter().filter(has_digits).collect();
    if meant.is_empty() {
        meant.extend(devices.iter().filter(has_name));
    }
    let text = text::one_line(text);
    match meant[..] {
        [device] => Ok(device),
        [] => {
            let message = words!(
                "'{text}' is none of your devices",
                "あなたのデバイスに '{text}' はありません"
            );
            Err(Failure::new(Code::NotFound, message).remedy(TalkRemedy::ListDevices))
        }
        _ => {
            let message = words!(
                "'{text}' matches more than one device",
                "'{text}' は複数のデバイスに当てはまります"
            );
            Err(Failure::new(Code::Ambiguous, message).hint(
                "give the digits that `kukuri device list` shows",
                "`kukuri device list` に出る桁を指定してください",
            ))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_come_before_names_and_a_shared_name_means_no_device() {
        let device = |byte: u8, name: &str| {
            let key = format!("{byte:02x}").repeat(32);
            let device = json!({
                "peer_id": key, "device": key, "is_this": false, "since": null, "last_seen": null,
                "topics": [], "lacks": null, "name": name,
            });
            serde_json::from_value::<OwnDeviceView>(device).expect("a device")
        };
        let devices = [
            device(0x3f, "Phone"),
            device(0x4a, "3f3f3f3f"),
            device(0x5b, "nas"),
            device(0x6c, "nas"),
        ];
        for (text, expected) in [
            ("phone", Ok(0x3f)),
            ("3F3F3F3F", Ok(0x3f)),
            ("5b5b5b5b", Ok(0x5b)),
            ("nas", Err(Code::Ambiguous)),
            ("3f", Err(Code::NotFound)),
        ] {
            let found = resolve(text, &devices).map(|device| device.peer_id.0[0]);
            assert_eq!(found.map_err(|failure| failure.code), expected, "{text}");
        }
    }
}
