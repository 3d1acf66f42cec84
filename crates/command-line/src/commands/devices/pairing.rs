//! `kukuri device add` and `kukuri device accept`.
//!
//! Must never show the ticket but where it was asked for, and never end between the two halves of a
//! pairing.

use std::{
    future::pending,
    io::{self, IsTerminal as _},
    path::Path,
    time::Duration,
};

use kukuri_application::{
    backup::Replace,
    catalogue::problems::PairingProblem,
    client::pairing::{Provider, TicketRoute},
    operations::Progress,
    pairing,
    ports::Clock as _,
    profile::ProfileFiles as _,
    views::DeviceKind,
};
use kukuri_domain::{PeerId, TopicName, topic::Visibility};
use kukuri_node::{Client, Failure, platform::SystemClock};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    language::say,
    qr, render,
    stopping::StopGuard,
};
use kukuri_wiring::{Need, start::pairing_link};
use serde_json::json;
use tokio::time::{Instant, sleep};

use crate::{
    access::{hold, place_of},
    args::ProfileArgs,
    commands::{
        backup::{automatic, unused},
        join_topics,
        members::secrets::{new_file, read_ticket, write_new},
        progress::watched,
        waiting::announced,
        with_guard,
    },
};

/// How long a node that ends with its command stays for what members still have to exchange.
const STAYS_FOR: Duration = Duration::from_secs(15);

/// How often it is looked how far it is.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// `kukuri device add`
pub(super) async fn add(
    args: &ProfileArgs,
    kind: DeviceKind,
    has_qr: bool,
    out: Option<&Path>,
) -> Result<(), Failure> {
    let place = place_of(args)?;
    let out = new_file(out)?;
    let route = choose_route(Console::of_process(args.json), has_qr, out.as_deref())?;
    with_guard(args, Need::Node, async |access, console, guard| {
        join_topics(access).await?;
        let client = access.client();
        let link = pairing_link(&place.settings).await?;
        let provider = Provider::start(client.clone(), &place, &link, kind).await?;
        let ticket = provider.ticket();
        let expires_at = provider.expires_at();
        console.remark(&instructions(route));
        if has_qr {
            aside(&qr::code(ticket)?);
        }
        match &out {
            Some(out) => {
                write_new(out, ticket)?;
                console.answer(&json!({ "file": out, "expires_at": expires_at }), |_| {
                    say!(
                        "the pairing code is in {file}",
                        "ペアリングコードを {file} に書きました",
                        file = out.display()
                    )
                })?;
            }
            None => {
                let told = json!({ "ticket": ticket, "expires_at": expires_at });
                console.answer(&told, |_| ticket.to_owned())?;
            }
        }
        console.remark(&say!(
            "waiting for the other device, for 10 minutes (Ctrl-C cancels it)",
            "もう一方のデバイスを 10 分間待っています (Ctrl-C で中止します)"
        ));
        let peer = watched(console, guard, async |progress| {
            tokio::select! {
                added = provider.run(route, progress) => added,
                Err(failure) = ask_about_guest(progress) => Err(failure),
            }
        })
        .await?;
        let is_complete = wait_for_topics(client, peer, console, guard).await?;
        if access.own_node().is_some() {
            let line = say!(
                "waiting until the other device has your topics",
                "もう一方のデバイスがトピックを受け取るのを待っています"
            );
            announced(console, line, wait_until_gone(client, guard)).await;
        }
        let own = client.own_devices().await?.devices;
        let added = own.into_iter().find(|device| device.peer_id == peer);
        let (name, known_kind) = added.map_or((None, None), |device| (device.name, device.kind));
        // Pairing again takes no key away from a full device.
        let kind = known_kind.unwrap_or(kind);
        let told = json!({ "added": peer, "is_complete": is_complete, "name": name, "kind": kind });
        console.answer(&told, |_| render::device_added(peer, name.as_deref(), kind))?;
        say_if_incomplete(is_complete, console);
        if !automatic::is_on(&place) {
            console.advise(&say!(
                "make a new backup, which knows both devices: kukuri backup FILE",
                "両方のデバイスが記録されるよう、バックアップを作り直してください: kukuri backup FILE"
            ));
        }
        Ok(())
    })
    .await
}

/// Works out whether the pairing code will be on a screen. Fails if it will, and nobody could allow the new device.
fn choose_route(
    console: Console,
    has_qr: bool,
    out: Option<&Path>,
) -> Result<TicketRoute, Failure> {
    let shows_text = out.is_none() && console.is_terminal && !console.is_json;
    let shows_qr = has_qr && io::stderr().is_terminal();
    if !shows_text && !shows_qr {
        Ok(TicketRoute::Unseen)
    } else if has_terminal() {
        Ok(TicketRoute::OnScreen)
    } else {
        Err(Failure::from(PairingProblem::NobodyToAllowDevice).hint(
            "write the code into a file: kukuri device add --output FILE",
            "コードをファイルに書き出してください: kukuri device add --output FILE",
        ))
    }
}

fn instructions(route: TicketRoute) -> String {
    let command = "kukuri device accept";
    match route {
        TicketRoute::OnScreen => say!(
            "On your other device, run '{command}' and paste this pairing code. Then come back here to allow that device.",
            "もう一方のデバイスで {command} を実行し、このペアリングコードを貼り付けてください。その後、ここでそのデバイスを許可します。",
            command = command
        ),
        TicketRoute::Unseen => say!(
            "On your other device, run '{command}' and give it this pairing code. The first device that uses it gets your account, so keep it secret.",
            "もう一方のデバイスで {command} を実行し、このペアリングコードを渡してください。最初に使ったデバイスで、あなたのアカウントが使えるようになります。ほかの人には渡さないでください。",
            command = command
        ),
    }
}

/// Waits until the pairing asks about the device that has used the code, and passes on the user's answer.
async fn ask_about_guest(progress: &Progress) -> Result<(), Failure> {
    let words = progress.wait_for_words().await;
    aside(&say!(
        "A device has used the code, and asks for your account.\n\n    {words}\n\n\
         kukuri 0.5.0 shows no words. With that version, allow it only if you have just entered the code.",
        "コードを使ったデバイスが、あなたのアカウントを求めています。\n\n    {words}\n\n\
         kukuri 0.5.0 には 3 語が出ません。その場合は、今コードを入力したところであるときだけ許可してください。",
        words = render::safety_words(&words)
    ));
    let question = say!(
        "Does your other device show these three words? Allow it? [y/N] ",
        "もう一方のデバイスにも同じ 3 語が出ていますか？ 許可しますか？ [y/N] "
    );
    if is_yes(&ask(question).await?) {
        progress.allow();
    } else {
        progress.cancel();
    }
    Ok(())
}

/// Prints the three words about which the other device may ask. It never ends.
async fn show_words<T>(console: Console, progress: &Progress) -> T {
    let words = progress.wait_for_words().await;
    console.remark(&say!(
        "if your other device asks, allow this one there. Its three words are: {words}",
        "もう一方のデバイスで確認が出たら、このデバイスを許可してください。3 語は次のとおりです: {words}",
        words = render::safety_words(&words)
    ));
    pending().await
}

/// `kukuri device accept`
pub(super) async fn accept(args: &ProfileArgs, from: Option<&Path>) -> Result<(), Failure> {
    let place = place_of(args)?;
    // Before anybody types something.
    pairing::check_pairable(&place, Replace::Never).await?;
    let text = read_ticket(from, &say!("pairing code", "ペアリングコード"))?;
    let link = pairing_link(&place.settings).await?;
    let clock = SystemClock::start();
    let ticket = pairing::parse_ticket(&text, &link, clock.now().unix)?;
    let checked = pairing::check_ticket(&place, Replace::Never, &ticket).await;
    unused::or_set_aside(&place, checked).await?;
    let was_used = place.state()?.author.is_some();
    let lock = hold(args, &place).await?;
    let console = Console::of_process(args.json);
    console.remark(&say!(
        "looking for your other device",
        "もう一方のデバイスを探しています"
    ));
    let guard = StopGuard::watch()?;
    watched(console, &guard, async |progress| {
        tokio::select! {
            paired = pairing::accept(&place, Replace::Never, &link, &ticket, &clock, progress) => paired,
            never = show_words(console, progress) => never,
        }
    })
    .await?;
    drop((lock, guard));
    with_guard(args, Need::Node, async |access, console, guard| {
        join_topics(access).await?;
        let client = access.client();
        let is_complete = wait_for_topics(client, client.peer_id(), console, guard).await?;
        if access.own_node().is_some() {
            let line = say!(
                "fetching the messages of your private topics",
                "非公開トピックのメッセージを取得しています"
            );
            announced(console, line, wait_for_posts(client, guard)).await?;
        }
        let author = client.profile_of(client.author()).await?.author;
        let topics = client.topics().await?.len();
        let told = json!({ "author": author, "topics": topics, "is_complete": is_complete });
        console.answer(&told, |_| render::paired(&author, topics))?;
        if was_used && client.own_devices().await?.checklist.reported_on.is_some() {
            console.remark(&render::browsers_after_theft());
        }
        say_if_incomplete(is_complete, console);
        Ok(())
    })
    .await
}

fn say_if_incomplete(is_complete: bool, console: Console) {
    if !is_complete {
        console.remark(&say!(
            "its topics follow while the nodes of both devices run: kukuri up",
            "トピックは、両方のデバイスのノードが動いている間に届きます: kukuri up"
        ));
    }
}

/// Waits until a device has all topics. Returns whether it has.
async fn wait_for_topics(
    client: &Client,
    peer: PeerId,
    console: Console,
    guard: &StopGuard,
) -> Result<bool, Failure> {
    watched(console, guard, async |progress| {
        kukuri_application::client::pairing::wait_for_topics(client, peer, progress).await
    })
    .await
}

/// Waits until the private topics have their secrets, which only members can tell.
async fn wait_for_posts(client: &Client, guard: &StopGuard) -> Result<(), Failure> {
    let until = Instant::now() + STAYS_FOR;
    while Instant::now() < until {
        let topics = client.topics().await?;
        let mut private = topics
            .iter()
            .filter(|topic| topic.visibility == Visibility::Private);
        if private.all(|topic| topic.complete_with > Some(0)) {
            break;
        }
        tokio::select! {
            () = sleep(LOOK_EVERY) => {}
            () = guard.asked() => break,
        }
    }
    Ok(())
}

/// Waits until the other device, whose command does the same, has what it needs.
async fn wait_until_gone(client: &Client, guard: &StopGuard) {
    let until = Instant::now() + STAYS_FOR;
    let has_neighbour = async || {
        let shared = client.topic(TopicName::of_devices()).await;
        shared.is_ok_and(|topic| topic.neighbours > 0)
    };
    while Instant::now() < until && has_neighbour().await {
        tokio::select! {
            () = sleep(LOOK_EVERY) => {}
            () = guard.asked() => break,
        }
    }
}
