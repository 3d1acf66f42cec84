//! `kukuri top`: the figures of a running node, live on a terminal, or once for a script.
//!
//! Must never start a node: a new one has nothing to show.

use std::time::Duration;

use kukuri_application::catalogue::problems::NodeRemedy;
use kukuri_domain::words;
use kukuri_node::{Client, Code, Failure, control};
use kukuri_terminal::{
    console::{Console, wants_colours},
    screen::{Key, WholeScreen},
    stopping::StopGuard,
    top::{self, Figures, Look, Sample},
};
use tokio::{
    sync::mpsc,
    task::JoinSet,
    time::{Instant, sleep},
};

use crate::{access::place_of, args::ProfileArgs};

/// How often a node is asked.
const EVERY: Duration = Duration::from_secs(1);

/// A node with many topics takes a while to answer. It is asked so seldom that answering takes at most
/// this part of its time.
const ANSWERING_PART: u32 = 10;

/// Runs the command.
pub async fn run(args: &ProfileArgs, is_once: bool) -> Result<(), Failure> {
    let console = Console::of_process(args.json);
    let place = place_of(args)?;
    let client = control::attach(&place.home).await;
    let client = client.map_err(|error| kukuri_node::failure::in_use(error, &place.home))?;
    let client = client.ok_or_else(Failure::no_node)?;
    if is_once || console.is_json || !console.is_terminal {
        return once(&client, console).await;
    }
    live(&client).await
}

async fn sample(client: &Client) -> Result<Sample, Failure> {
    let asked = async {
        Ok(Sample {
            status: client.status().await?,
            peers: client.all_peers().await?,
        })
    };
    asked.await.map_err(|failure: Failure| match failure.code {
        Code::Closed => {
            let message = words!("the node has ended", "ノードが終了しました");
            Failure::new(Code::Closed, message).remedy(NodeRemedy::RestartNode)
        }
        _ => failure,
    })
}

/// Rates need two samples.
async fn once(client: &Client, console: Console) -> Result<(), Failure> {
    let first = sample(client).await?;
    let begun = Instant::now();
    sleep(EVERY).await;
    let second = sample(client).await?;
    let figures = Figures::of(&second, Some(&first), begun.elapsed());
    console.answer(&figures, top::lines)
}

/// Asks the node again and again. A node that hangs does not hold up the keyboard.
async fn watch(client: Client, samples: mpsc::Sender<(Instant, Result<Sample, Failure>)>) {
    loop {
        let asked_at = Instant::now();
        let sample = sample(&client).await;
        let is_last = sample.is_err();
        if samples.send((asked_at, sample)).await.is_err() || is_last {
            return;
        }
        sleep(EVERY.max(asked_at.elapsed() * ANSWERING_PART)).await;
    }
}

async fn live(client: &Client) -> Result<(), Failure> {
    let failed = |error: std::io::Error| {
        let message = words!(
            "the terminal failed: {error}",
            "ターミナルを操作できません: {error}"
        );
        Failure::new(Code::Unexpected, message)
    };
    let guard = StopGuard::watch()?;
    let mut last = (Instant::now(), sample(client).await?);
    let mut figures = Figures::of(&last.1, None, Duration::ZERO);
    let mut look = Look {
        has_colours: wants_colours(),
        ..Look::default()
    };
    let (sender, mut samples) = mpsc::channel(1);
    let mut task = JoinSet::new();
    task.spawn(watch(client.clone(), sender));
    // From here on the terminal comes back however this ends.
    let mut screen = WholeScreen::open().map_err(failed)?;
    let mut keys = screen.read_keyboard();
    loop {
        screen
            .draw(|frame| top::draw(frame, &figures, &mut look))
            .map_err(failed)?;
        tokio::select! {
            () = guard.asked() => return Err(Failure::interrupted()),
            key = keys.recv() => match key {
                None | Some(Key::End) => return Ok(()),
                Some(key) => look.press(key),
            },
            Some((asked_at, now)) = samples.recv() => {
                let now = now?;
                figures = Figures::of(&now, Some(&last.1), asked_at - last.0);
                last = (asked_at, now);
            }
        }
    }
}
