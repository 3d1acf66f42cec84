//! What the demo measured, and whether a post was lost.
//!
//! Must never judge a time: it depends on the machine, and on what else runs there.

use std::{collections::BTreeSet, io::Write as _, time::Duration};

use kukuri_domain::{EventId, words};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{language::say, text::padded};

use super::measure::{Delivery, Meeting};

/// The figures, and the outcome.
#[derive(Debug, PartialEq, Eq)]
pub struct Report {
    /// Each figure after its label.
    rows: Vec<(String, String)>,
    /// Whether every node holds every post.
    is_complete: bool,
}

impl Report {
    /// `sets` are the posts in each node's database, and `posts` is the number of those that were written.
    pub fn new(
        meetings: &[Meeting],
        deliveries: &[Delivery],
        sets: &[(&'static str, BTreeSet<EventId>)],
        posts: usize,
    ) -> Self {
        let time = |time: Option<Duration>| time.map_or_else(|| say!("none", "なし"), ms);
        let counts: Vec<String> = sets
            .iter()
            .map(|(name, set)| format!("{name} {}", set.len()))
            .collect();
        let is_complete = sets.iter().all(|(_, set)| set.len() == posts)
            && sets.windows(2).all(|pair| pair[0].1 == pair[1].1);
        let rows = vec![
            (
                say!(
                    "every node found a member within",
                    "全ノードがメンバーを見つけるまで"
                ),
                time(slowest_first_meeting(meetings)),
            ),
            (
                say!(
                    "half of the messages arrived within",
                    "メッセージの半分が届くまで"
                ),
                time(percentile(deliveries, 50)),
            ),
            (
                say!(
                    "99 % of the messages arrived within",
                    "メッセージの 99 % が届くまで"
                ),
                time(percentile(deliveries, 99)),
            ),
            (
                say!("messages on each node", "各ノードのメッセージ"),
                counts.join(", "),
            ),
            (
                say!(
                    "all nodes hold all messages",
                    "全ノードにすべてのメッセージがある"
                ),
                if is_complete {
                    say!("yes", "はい")
                } else {
                    say!("no", "いいえ")
                },
            ),
        ];
        Self { rows, is_complete }
    }

    /// Prints the table.
    pub fn print(&self) {
        line("");
        for (label, figure) in &self.rows {
            line(&format!("{}  {figure}", padded(label, 34)));
        }
        line("");
    }

    /// Whether the demo has worked.
    ///
    /// # Errors
    /// [`Failure`] if a node lacks a post.
    pub fn verdict(&self) -> Result<(), Failure> {
        if self.is_complete {
            return Ok(());
        }
        let failure = Failure::new(
            Code::Unexpected,
            words!(
                "a message did not reach every node",
                "一部のノードに届かなかったメッセージがあります"
            ),
        );
        Err(failure.hint(
            "please send this output to the maintainers",
            "この出力を開発者に送ってください",
        ))
    }
}

/// The longest time that a node needed from its join to its first member.
fn slowest_first_meeting(meetings: &[Meeting]) -> Option<Duration> {
    let first = |who| {
        let own = meetings.iter().filter(|meeting| meeting.who == who);
        own.map(|meeting| meeting.after).min()
    };
    let firsts = meetings.iter().filter_map(|meeting| first(meeting.who));
    firsts.max()
}

/// The smallest measured time that at least `percent` of all do not exceed.
fn percentile(deliveries: &[Delivery], percent: usize) -> Option<Duration> {
    let mut all: Vec<Duration> = deliveries.iter().map(|delivery| delivery.took).collect();
    all.sort();
    let rank = (all.len() * percent).div_ceil(100);
    all.get(rank.saturating_sub(1)).copied()
}

/// A duration as "3.2 ms", from a second on as "1.23 s".
pub fn ms(duration: Duration) -> String {
    if duration >= Duration::from_secs(1) {
        say!(
            "{n} s",
            "{n} 秒",
            n = format!("{:.2}", duration.as_secs_f64())
        )
    } else {
        let ms = format!("{:.1}", duration.as_secs_f64() * 1_000.0);
        say!("{n} ms", "{n} ミリ秒", n = ms)
    }
}

/// Prints a line.
pub fn line(text: &str) {
    // A reader that has gone away does not end the demo: its exit code is still of use.
    let _ = writeln!(std::io::stdout().lock(), "{text}");
}

#[cfg(test)]
mod tests {
    use kukuri_domain::peer::FoundBy;

    use super::*;

    fn deliveries(ms: &[u64]) -> Vec<Delivery> {
        ms.iter()
            .map(|ms| Delivery {
                took: Duration::from_millis(*ms),
            })
            .collect()
    }

    fn meeting(who: &'static str, after_ms: u64) -> Meeting {
        Meeting {
            who,
            whom: "x",
            found_by: FoundBy::Dht,
            after: Duration::from_millis(after_ms),
        }
    }

    fn sets(posts: [&[u8]; 2]) -> Vec<(&'static str, BTreeSet<EventId>)> {
        let set = |posts: &[u8]| posts.iter().map(|n| EventId([*n; 32])).collect();
        vec![("aoi", set(posts[0])), ("taro", set(posts[1]))]
    }

    #[test]
    fn percentiles_are_measured_values() {
        let millis = |ms| Some(Duration::from_millis(ms));
        let all = deliveries(&(1..=200).rev().collect::<Vec<_>>());
        assert_eq!(percentile(&all, 50), millis(100));
        assert_eq!(percentile(&all, 99), millis(198));
        assert_eq!(percentile(&deliveries(&[7]), 99), millis(7));
        assert_eq!(percentile(&[], 99), None);
    }

    #[test]
    fn the_slowest_first_meeting_counts() {
        let meetings = [meeting("a", 300), meeting("a", 9_000), meeting("b", 400)];
        let slowest = slowest_first_meeting(&meetings);
        assert_eq!(slowest, Some(Duration::from_millis(400)));
    }

    #[test]
    fn long_or_missing_times_are_no_failure() {
        let complete = sets([&[1, 2], &[1, 2]]);
        for times in [&[26, 26][..], &[100_000, 100_000], &[]] {
            let report = Report::new(&[meeting("a", 100_000)], &deliveries(times), &complete, 2);
            assert_eq!(report.verdict(), Ok(()), "{times:?}");
        }
    }

    #[test]
    fn a_lost_post_is_a_failure() {
        let cases: [[&[u8]; 2]; 3] = [[&[1, 2], &[1]], [&[1], &[1]], [&[1, 2], &[1, 3]]];
        for held in cases {
            let report = Report::new(&[meeting("a", 1)], &deliveries(&[1, 1]), &sets(held), 2);
            assert!(report.verdict().is_err(), "{held:?}");
        }
    }
}
