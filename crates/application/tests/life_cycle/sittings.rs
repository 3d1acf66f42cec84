//! Measures how long a post waits among four laptops that are seldom open together, with and without a mailbox.

use std::{collections::BTreeMap, fmt, time::Duration};

use kukuri_application::Client;
use kukuri_domain::{EventId, TopicId, UnixMs};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};
use tokio::time::{Instant, sleep, sleep_until};

use crate::{
    acts::{Device, PEOPLE, RELAYS},
    determinism::run_seeded,
    disk::{Disk, Statements, USUAL_TEXT},
    relays::url_of,
    simulation::by_id,
    world::{World, topic_name},
};

const MINUTE_MS: u64 = 60_000;
const DAY_MINUTES: u64 = 24 * 60;
/// The days at the end in which people only read.
const READING_DAYS: u64 = 2;
/// The time that a post gets for its dot, and a laptop for the posts that wait.
const GRACE_MS: u64 = 10_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Open,
    Post,
    Shut,
}

/// The steps of all people, each with its minute.
type Schedule = Vec<(u64, Device, Step)>;

struct Post {
    id: EventId,
    by: Device,
    at: UnixMs,
    has_dot: bool,
}

/// For each post and each of its readers, the milliseconds until it came.
#[derive(Default)]
struct Waits {
    arrived: Vec<u64>,
    never: usize,
}

/// Its name makes it a part of `release-check life-cycle`.
#[test]
#[ignore = "replays two weeks twice: `cargo xtask release-check life-cycle`"]
fn generated_runs_of_four_laptops_wait_less_with_a_mailbox() {
    let [without, with] = [false, true].map(|has_mailbox| measure(0, 14, has_mailbox));
    println!("without a mailbox: {without}\nwith a mailbox:    {with}");
    assert_eq!(with.never, 0);
    assert!(with.percentile(50) < without.percentile(50));
}

/// Each person sits down once or twice a day between 7:00 and 23:00, for 15 to 90 minutes, and posts once.
fn draw_schedule(seed: u64, days: u64) -> Schedule {
    let mut rng = StdRng::seed_from_u64(seed);
    let mut schedule = Vec::new();
    for day in 0..days + READING_DAYS {
        for device in laptops() {
            let halves = match rng.random_range(0..3) {
                0 => &[7][..],
                1 => &[15],
                _ => &[7, 15],
            };
            for hour in halves {
                let minutes = rng.random_range(15..=90);
                let opens = day * DAY_MINUTES + hour * 60 + rng.random_range(0..8 * 60 - minutes);
                let posts = opens + rng.random_range(1..minutes);
                schedule.push((opens, device, Step::Open));
                schedule.extend((day < days).then_some((posts, device, Step::Post)));
                schedule.push((opens + minutes, device, Step::Shut));
            }
        }
    }
    schedule.sort();
    schedule
}

fn laptops() -> [Device; 4] {
    let name = "laptop";
    PEOPLE.map(|person| Device { person, name })
}

/// With a mailbox, asserts that each post gets the dot and arrives at each reader's next sitting.
fn measure(seed: u64, days: u64, has_mailbox: bool) -> Waits {
    let replay = async move || {
        let mut world = World::new().await;
        let topic = found_family(&mut world, has_mailbox).await;
        let start = Instant::now();
        let mut posts = Vec::new();
        // The ends of each device's sittings, with their beginnings.
        let mut sittings: BTreeMap<(Device, UnixMs), UnixMs> = BTreeMap::new();
        let mut opened = BTreeMap::new();
        for (minute, device, step) in draw_schedule(seed, days) {
            sleep_until(start + Duration::from_millis(minute * MINUTE_MS)).await;
            match step {
                Step::Open => {
                    opened.insert(device, world.now());
                    world.start(device).await;
                }
                Step::Post => posts.push(write_post(&world, device, topic).await),
                Step::Shut => {
                    sittings.insert((device, world.now()), opened[&device]);
                    world.stop(device).await;
                }
            }
        }

        let mut waits = Waits::default();
        for reader in laptops() {
            let profile = &world.machines[&reader].profile;
            let disk = Disk::read(profile, &mut Statements::default()).await;
            for post in posts.iter().filter(|post| post.by != reader) {
                assert_eq!(post.has_dot, has_mailbox, "the dot of {}", post.by);
                let stored = disk.posts[&topic].get(&post.id);
                let waited = stored.map(|stored| stored.received_at.0.saturating_sub(post.at.0));
                if post.has_dot {
                    let mut later = sittings.range((reader, UnixMs(post.at.0 + GRACE_MS))..);
                    let (_, opens) = later.next().expect("everybody reads in the last days");
                    let allowed = opens.0.saturating_sub(post.at.0) + GRACE_MS;
                    assert!(
                        waited.is_some_and(|waited| waited <= allowed),
                        "{reader} waits {waited:?} ms for a post with the dot, and not {allowed}"
                    );
                }
                waits.arrived.extend(waited);
                waits.never += usize::from(waited.is_none());
            }
        }
        waits.arrived.sort_unstable();
        waits
    };
    run_seeded(seed, || {}, replay)
}

/// All four join while they are together, and then shut their laptops.
async fn found_family(world: &mut World, has_mailbox: bool) -> TopicId {
    let pause = || sleep(Duration::from_secs(60));
    let [founder, guests @ ..] = laptops().map(|device| world.client(device).expect("it runs"));
    let topic = founder.create_private(topic_name("family")).await;
    let topic = topic.expect("founded").id;
    let invite = founder.invite(by_id(topic), false, None).await;
    let ticket = invite.expect("invited").ticket;
    for guest in &guests {
        guest.accept(&ticket).await.expect("accepted");
    }
    if has_mailbox {
        let relays = vec![url_of(RELAYS[0]).to_string()];
        let added = founder.add_mailbox_relays(by_id(topic), relays).await;
        added.expect("the relay is fit");
        pause().await;
        for guest in &guests {
            let answered = guest.answer_mailbox(by_id(topic), true, Vec::new()).await;
            answered.expect("the proposal has come");
        }
    }
    pause().await;
    for device in laptops() {
        world.stop(device).await;
    }
    topic
}

async fn write_post(world: &World, by: Device, topic: TopicId) -> Post {
    let client: Client = world.client(by).expect("it is open");
    let at = world.now();
    let post = client.post(by_id(topic), USUAL_TEXT).await;
    let id = post.expect("posted").event.id();
    sleep(Duration::from_millis(GRACE_MS)).await;
    let shown = client.posts(by_id(topic), vec![id]).await.expect("shown");
    let has_dot = shown[0].delivery.is_some_and(|it| it.is_in_mailbox);
    Post {
        id,
        by,
        at,
        has_dot,
    }
}

impl Waits {
    /// Of those that arrived.
    fn percentile(&self, percent: usize) -> u64 {
        self.arrived[(self.arrived.len() - 1) * percent / 100]
    }
}

impl fmt::Display for Waits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (name, percent) in [("median", 50), ("90th percentile", 90), ("worst", 100)] {
            let minutes = self.percentile(percent) / MINUTE_MS;
            write!(f, "{name} {} h {:02} min, ", minutes / 60, minutes % 60)?;
        }
        let all = self.arrived.len() + self.never;
        write!(f, "never {} of {all}", self.never)
    }
}
