//! `kukuri demo --internet`: two throw-away nodes try the DHT, the relays and the mailbox servers, for a report.
//!
//! Must never send a packet before the user has read whom it will ask and has agreed, nor touch a profile of the
//! user's beyond reading its configuration.

use std::{convert::Infallible, path::Path, time::Duration};

use kukuri_application::{
    doctor::report::Trial,
    views::{CheckName, CheckResult, CheckView},
};
use kukuri_command_line::unless_interrupted;
use kukuri_domain::{
    EventId, TopicName,
    mailbox::{FileServerUrl, RelayUrl},
    words,
};
use kukuri_node::{
    Client, Code, Failure, Home, Settings,
    client::ReadQuery,
    config::{DhtSettings, PublishAddresses},
    home::DEFAULT_PROFILE,
};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    language::say,
    stopping::StopGuard,
};
use kukuri_wiring::{Place, Running, checks, file_server_list, report::system, start::start};
use tokio::time::{Instant, sleep};

use super::{WAIT_MAX, plan, random_topic, stop_all, temporary_folder};

/// The pause between two looks at the nodes.
const LOOK_EVERY: Duration = Duration::from_millis(20);

/// The pause between two signs of life.
const PROGRESS_EVERY: Duration = Duration::from_secs(10);

/// Runs the trial, and prints its report.
///
/// # Errors
/// [`Code::Network`] after the report if the nodes did not meet or a post was lost; [`Code::Usage`] or [`Code::Refused`] without consent.
pub async fn run(own: Place, is_agreed: bool) -> Result<(), Failure> {
    let settings = settings(&own.settings);
    aside(&announcement(&settings));
    confirm(is_agreed).await?;

    let guard = StopGuard::watch()?;
    let folder = temporary_folder()?;
    let place = Place {
        home: Home::locate(Some(folder.path()), DEFAULT_PROFILE)?,
        settings,
        ..own
    };
    let mut run = Run::default();
    let tried = unless_interrupted(&guard, run.report(&place)).await;
    stop_all(run.nodes).await;
    let (report, is_met) = tried?;
    Console::of_process(false).text(report.trim_end())?;
    if is_met {
        return Ok(());
    }
    let failure = Failure::new(
        Code::Network,
        words!(
            "the two nodes did not reach each other",
            "二つのノードは互いに接続できませんでした"
        ),
    );
    Err(failure.hint(
        "the report says how far they came; please send it to the maintainers",
        "どこまで進んだかは報告に書いてあります。開発者に送ってください",
    ))
}

/// The defaults, with the user's servers. A node publishes only its relay, so the other one must dial it there.
fn settings(own: &Settings) -> Settings {
    let mut settings = Settings::default();
    settings.network.relays = own.network.relays.clone();
    settings.network.ca_file = own.network.ca_file.clone();
    settings.mailbox = own.mailbox.clone();
    settings.network.port_mapping = false;
    settings.network.publish_addresses = PublishAddresses::Relay;
    settings.discovery.mdns_enabled = false;
    settings.discovery.known_peers_enabled = false;
    settings.discovery.dht = DhtSettings {
        enabled: true,
        ..own.discovery.dht.clone()
    };
    settings
}

fn announcement(settings: &Settings) -> String {
    let setup = checks::setup(settings);
    let list = file_server_list(settings);
    let files = list.list_for(&settings.mailbox.suggested).iter();
    let mut files = Vec::from_iter(files.map(FileServerUrl::host)).join(", ");
    if files.is_empty() {
        files = say!("none", "なし");
    }
    say!(
        "Two throw-away nodes will look for each other, usually for less than a minute. They will ask\n\
         \x20 your name server,\n\
         \x20 these nodes of the BitTorrent DHT, and some hundred others that they name: {dht}\n\
         \x20 these relays: {relays}\n\
         \x20 these mailbox servers, each of which gets two test parcels: {servers}\n\
         \x20 these file servers, each of which gets 16 KiB of random bytes: {files}\n\
         All of them see your IP address. None gets a key or a topic of yours.",
        "使い捨ての二つのノードが互いを探します。ふつうは 1 分以内に終わります。次の相手と通信します。\n\
         \x20 お使いのネームサーバー\n\
         \x20 BitTorrent DHT の次のノードと、そこから紹介される数百のノード: {dht}\n\
         \x20 次のリレー: {relays}\n\
         \x20 次のメールボックスのサーバー（テスト用のデータを 2 件ずつ送ります）: {servers}\n\
         \x20 次のファイルサーバー（16 KiB のランダムなデータを送ります）: {files}\n\
         どの相手にも、あなたの IP アドレスが見えます。あなたの鍵やトピックは渡りません。",
        files = files,
        dht = setup.dht_bootstrap.join(", "),
        relays = setup.relay_hosts.join(", "),
        servers = Vec::from_iter(settings.mailbox.suggested.iter().map(RelayUrl::host)).join(", ")
    )
}

async fn confirm(is_agreed: bool) -> Result<(), Failure> {
    if is_agreed {
        return Ok(());
    }
    if !has_terminal() {
        let message = words!(
            "kukuri cannot ask here whether to go on",
            "ここでは、続けてよいか確認できません"
        );
        let failure = Failure::new(Code::Usage, message);
        return Err(failure.hint(
            "add --yes if it may ask these servers",
            "これらのサーバーと通信してよければ、--yes を付けてください",
        ));
    }
    let answer = ask(say!("Go on? [y/N] ", "続けますか? [y/N] ")).await?;
    if is_yes(&answer) {
        Ok(())
    } else {
        let message = words!("nobody was asked", "どこにも問い合わせていません");
        Err(Failure::new(Code::Refused, message))
    }
}

#[derive(Default)]
struct Run {
    /// The member, and then the newcomer, as far as they were started.
    nodes: Vec<Running>,
}

impl Run {
    /// Returns the report, and whether every step has worked.
    async fn report(&mut self, place: &Place) -> Result<(String, bool), Failure> {
        aside(&say!(
            "checking the network",
            "ネットワークを検査しています"
        ));
        let checks = checks::network(place).await;
        let mut trial = Trial::default();
        let is_down = |check: &CheckView| {
            matches!(check.name, CheckName::Dht | CheckName::Relay)
                && check.result != CheckResult::Ok
        };
        let mut is_met = false;
        // With one of the two, the steps still measure it.
        if checks.checks.iter().filter(|check| is_down(check)).count() < 2 {
            aside(&say!("starting the nodes", "ノードを起動しています"));
            is_met = tokio::select! {
                played = self.play(place, &mut trial) => played?,
                never = show_progress() => match never {},
            };
        }
        for (name, node) in ["The member", "The newcomer"].into_iter().zip(&self.nodes) {
            trial
                .record_node(name, &node.client(), node.dht_figures())
                .await;
        }
        aside(&say!(
            "testing the mailbox servers",
            "メールボックスのサーバーを試しています"
        ));
        Box::pin(self.try_mailbox_servers(place, &mut trial)).await?;
        let mut lines = system::lines();
        let kind = |configured: &[String]| match configured {
            [] => "public",
            _ => "configured",
        };
        lines.push(format!(
            "DHT: {}; relays: {}",
            kind(&place.settings.discovery.dht.bootstrap),
            kind(&place.settings.network.relays)
        ));
        Ok((trial.write(&lines, &checks), is_met))
    }

    /// They need neither the DHT nor a relay, so they are tried in any case.
    async fn try_mailbox_servers(
        &mut self,
        place: &Place,
        trial: &mut Trial,
    ) -> Result<(), Failure> {
        if self.nodes.is_empty() {
            let plan = plan(&place.home.folder().join("member"), place.settings.clone())?;
            self.nodes.push(Box::pin(start(plan)).await?);
        }
        let unfit = self.nodes[0].client().try_suggested_relays().await?;
        let public = Settings::default().mailbox.suggested;
        for url in &place.settings.mailbox.suggested {
            let error = unfit.iter().find(|it| it.url == *url).map(|it| &it.error);
            trial.record_mailbox_server(public.contains(url).then(|| url.host()), error);
        }
        let public = Settings::default().mailbox.file_servers;
        for tried in self.nodes[0].client().try_file_servers().await? {
            let host = public.contains(&tried.url).then(|| tried.url.host());
            trial.record_file_server(host, tried.error.as_ref());
        }
        Ok(())
    }

    /// A member waits in a topic, and a newcomer who knows only its name comes. Each step is timed from the start
    /// of its node. Returns whether all have worked.
    async fn play(&mut self, place: &Place, trial: &mut Trial) -> Result<bool, Failure> {
        let topic = random_topic()?;
        let folder = place.home.folder();
        let began = Instant::now();
        let member = self.start(&folder.join("member"), place, &topic).await?;
        // While somebody listens, a topic looks for members in the foreground, as it does in a chat.
        let _member_listens = member.subscribe(&topic).await?;
        let question = member.post(&topic, "is anybody there?").await?.event.id();
        let knows_dht = async || Ok(member.status().await?.discovery.dht.bootstrapped);
        let has_relay = async || Ok(member.status().await?.discovery.relay.connected);
        let has_put = async || {
            Ok(self.nodes[0]
                .dht_figures()
                .puts
                .counts
                .iter()
                .any(|n| *n > 0))
        };
        let (dht, relay, put) = tokio::try_join!(
            wait(began, knows_dht),
            wait(began, has_relay),
            wait(began, has_put)
        )?;
        trial.record_step("the member knows nodes of the DHT", dht);
        trial.record_step("the member is connected to a relay", relay);
        trial.record_step("the member's first put into the DHT has ended", put);
        if dht.is_err() || relay.is_err() {
            return Ok(false);
        }

        let began = Instant::now();
        let newcomer = self.start(&folder.join("newcomer"), place, &topic).await?;
        let _newcomer_listens = newcomer.subscribe(&topic).await?;
        let has_met = async || Ok(!newcomer.peers(&topic).await?.is_empty());
        let met = wait(began, has_met).await?;
        trial.record_step("the newcomer has met the member by DHT and relay", met);
        if met.is_err() {
            return Ok(false);
        }
        let read = wait(began, async || has(&newcomer, &topic, question).await).await?;
        trial.record_step("the newcomer has the member's message", read);
        let answer = newcomer.post(&topic, "yes").await?.event.id();
        let answered = wait(began, async || has(&member, &topic, answer).await).await?;
        trial.record_step("the member has the newcomer's answer", answered);
        Ok(read.is_ok() && answered.is_ok())
    }

    async fn start(
        &mut self,
        folder: &Path,
        place: &Place,
        topic: &TopicName,
    ) -> Result<Client, Failure> {
        let node = Box::pin(start(plan(folder, place.settings.clone())?)).await?;
        let client = node.client();
        self.nodes.push(node);
        client.join(topic).await?;
        Ok(client)
    }
}

/// Says every few seconds that the trial goes on. A step that fails takes [`WAIT_MAX`].
async fn show_progress() -> Infallible {
    let began = Instant::now();
    loop {
        sleep(PROGRESS_EVERY).await;
        aside(&say!(
            "still trying after {secs} s; a step is given up after {most} s",
            "{secs} 秒たちました。まだ試しています（一つの段階は {most} 秒で打ち切ります）",
            secs = began.elapsed().as_secs(),
            most = WAIT_MAX.as_secs()
        ));
    }
}

/// How long after `began` a step was done, or with the inner `Err` when the wait for it ended.
async fn wait(
    began: Instant,
    is_done: impl AsyncFn() -> Result<bool, Failure>,
) -> Result<Result<Duration, Duration>, Failure> {
    let end = Instant::now() + WAIT_MAX;
    while !is_done().await? {
        if Instant::now() >= end {
            return Ok(Err(began.elapsed()));
        }
        sleep(LOOK_EVERY).await;
    }
    Ok(Ok(began.elapsed()))
}

async fn has(client: &Client, topic: &TopicName, id: EventId) -> Result<bool, Failure> {
    let posts = client.read(ReadQuery::newest(topic, 2)).await?.posts;
    Ok(posts.iter().any(|post| post.event.id() == id))
}
