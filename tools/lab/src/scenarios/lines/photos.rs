//! A hundred photos cross the line, and one file of their size.

use std::time::{Duration, Instant};

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_domain::FileId;
use kukuri_harness::{
    node::eventually,
    stats::{Check, Report},
};

use super::{Ends, file::Pair};
use crate::scenarios::post_limit;

const PHOTOS: usize = 100;

/// A little more than one piece, which takes the most requests for its size.
const PHOTO_BYTES: usize = 300_000;

/// Photos that are posted at once.
const POSTING_MAX: usize = 8;

/// How many times longer the photos may take.
const SLOWDOWN_MAX: f64 = 1.5;

pub(super) async fn measure(ends: &Ends, report: &mut Report) -> anyhow::Result<()> {
    let one = fetch(ends, 1, PHOTOS * PHOTO_BYTES).await?;
    let many = fetch(ends, PHOTOS, PHOTO_BYTES).await?;
    let line = ends.line;
    let times = many.div_duration_f64(one);
    let what = format!("{line}: {PHOTOS} photos, {times:.2} times as long as one file");
    report.check(Check::time(&what, many, one.mul_f64(SLOWDOWN_MAX)));
    Ok(())
}

/// How long a new pair takes to fetch so many files in the background.
async fn fetch(ends: &Ends, count: usize, bytes: usize) -> anyhow::Result<Duration> {
    let pair = Pair::meet(ends).await?;
    let posts = stream::iter(0..count).map(|_| pair.post_file(bytes));
    let files: Vec<FileId> = posts.buffered(POSTING_MAX).try_collect().await?;
    let client = pair.receiver.client()?;
    let started = Instant::now();
    client.keep_topic_files(&pair.topic, true).await?;
    // Asking about a file would cost a round trip to its holder.
    let look = || async {
        let here = client.file_usage().await?.files;
        Ok((here >= files.len() as u64).then_some(()))
    };
    eventually(post_limit(), look).await?;
    Ok(started.elapsed())
}
