//! Plans the runs that are about timers: a family sets them, posts, deletes and stays away, also with wrong clocks.

use rand::{RngExt as _, SeedableRng as _, rngs::StdRng, seq::IndexedRandom as _};

use super::reading::YEAR_MINUTES;
use crate::acts::lines;

const DEVICES: [&str; 4] = ["mika.laptop", "mika.phone", "ken.laptop", "oma.laptop"];

const FOUNDING: &str = "
    mika.laptop create family; mika.laptop invite family 1 many 7
    ken.laptop accept 1; oma.laptop accept 1; mika.laptop pair phone full
    settle; ken.laptop timer family 1";

const EPISODES: u32 = 14;

/// The script of a seed, if it is the one in sixteen that is about timers.
pub(super) fn plan_run(seed: u64) -> Option<Vec<String>> {
    if seed % 16 != 14 {
        return None;
    }
    let mut rng = StdRng::seed_from_u64(seed);
    let mut acts = lines(FOUNDING);
    for file in 1..=EPISODES {
        let it = DEVICES.choose(&mut rng)?;
        let days = [0, 1, 1, 7, 28].choose(&mut rng)?;
        let hours = [5, 25, 25, 170].choose(&mut rng)?;
        acts.extend(lines(&match rng.random_range(0..9) {
            0 => format!("{it} timer family {days}; {it} post family"),
            1 => format!("{it} attach family {file} small"),
            2 => format!("{it} attach family {file} small; wait 1; {it} delete {file}"),
            3 => format!("apart; {it} timer family {days}; {it} post family; sleep {hours}; heal"),
            4 => format!("{it} post family; {it} stop; sleep {hours}"),
            5 => format!("sleep {hours}; settle"),
            6 => format!(
                "{it} stop; {it} clock +{YEAR_MINUTES}; {it} start; wait 3; {it} stop; {it} clock +0; {it} start"
            ),
            _ => format!("{it} read family; {it} post family"),
        }));
    }
    acts.extend(lines("settle; sleep 700; settle"));
    Some(acts)
}
