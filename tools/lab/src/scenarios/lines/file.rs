//! A file crosses the line, and posts travel with it and against it.

use std::{
    fs,
    ops::ControlFlow,
    time::{Duration, Instant},
};

use anyhow::{Context as _, ensure};
use kukuri_application::{
    client::FileForm,
    views::{FileState, TopicEvent},
};
use kukuri_domain::{FileId, TopicName};
use kukuri_harness::{
    node::{eventually, fresh_topic, next_where},
    program::Kukuri,
    stats::{Check, Report, Trials},
};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::Ends;
use crate::scenarios::{find_limit, post_limit, versions::private::admit};

/// The file is as large as what the line carries in this time.
const FILE_SECONDS: f64 = 8.0;

/// A share of TCP's speed that even a busy machine reaches. A controller that takes each loss for
/// congestion reaches 0.1 on the lossy links.
const SHARE_FLOOR: f64 = 0.3;

/// How long posts are timed on the idle line.
const IDLE_TIME: Duration = Duration::from_secs(2);

/// The pause after a post has arrived.
const POST_PAUSE: Duration = Duration::from_millis(50);

/// How many times longer a post may take beside a file.
const SLOWDOWN_MAX: u32 = 2;

/// Two members of a private topic, one at each end.
pub(super) struct Pair {
    pub(super) sender: Kukuri,
    pub(super) receiver: Kukuri,
    pub(super) topic: TopicName,
}

pub(super) async fn measure(ends: &Ends, report: &mut Report) -> anyhow::Result<()> {
    let line = ends.line;
    let pair = Pair::meet(ends).await?;
    let bytes = (line.mbit * 1e6 / 8.0 * FILE_SECONDS) as usize;
    let file = pair.post_file(bytes).await?;
    let tcp = ends.download(bytes).await?.last_byte;
    let pause = async {
        sleep(IDLE_TIME).await;
        anyhow::Ok(())
    };
    let ((), idle) = pair.chat_during(pause).await?;
    let (took, busy) = pair.chat_during(pair.fetch(file)).await?;

    report.check(ends.compare(&format!("{} MB", bytes / 1_000_000), took, tcp));
    report.check(Check::new(
        format!("{line}: the file has at least {SHARE_FLOOR} of TCP's speed"),
        took.mul_f64(SHARE_FLOOR) <= tcp,
    ));
    for ((way, idle), busy) in ["with", "against"].into_iter().zip(idle).zip(busy) {
        report.trials(&format!("{line}: posts {way} the file, before it"), &idle);
        report.trials(&format!("{line}: posts {way} the file"), &busy);
        let median = |trials: &Trials| trials.percentile(50).context("no post was timed");
        let idle = median(&idle)?;
        let busy = median(&busy)?;
        let times = busy.div_duration_f64(idle);
        let what = format!("{line}: a post {way} the file, {times:.2} times its idle time");
        report.check(Check::time(&what, busy, SLOWDOWN_MAX * idle));
    }
    Ok(())
}

impl Pair {
    pub(super) async fn meet(ends: &Ends) -> anyhow::Result<Self> {
        let mut sender = ends.profile(&ends.far)?;
        let mut receiver = ends.profile(&ends.near.machine)?;
        tokio::try_join!(sender.up(), receiver.up())?;
        let topic = fresh_topic();
        sender.client()?.create_private(topic.clone()).await?;
        admit(&sender, &receiver, &topic).await?;
        receiver.meets(&topic, 1, find_limit()).await?;
        Ok(Self {
            sender,
            receiver,
            topic,
        })
    }

    /// Posts a file of random bytes, and waits until the receiver has the post.
    pub(super) async fn post_file(&self, bytes: usize) -> anyhow::Result<FileId> {
        let folder = tempfile::tempdir()?;
        let path = folder.path().join("noise.bin");
        let mut noise = vec![0; bytes];
        let mut hasher = blake3::Hasher::new();
        hasher.update(&rand::random::<[u8; 16]>());
        hasher.finalize_xof().fill(&mut noise);
        fs::write(&path, noise)?;
        let files = vec![FileForm::new(path.display().to_string())];
        let sender = self.sender.client()?;
        let receiver = self.receiver.client()?;
        let post = sender.publish(&self.topic, "", None, files).await?;
        let file = post.files.first().context("the post has no file")?.id;
        // It fails until the post is there.
        let look = || async { Ok(receiver.file(&self.topic, file).await.ok()) };
        eventually(post_limit(), look).await?;
        Ok(file)
    }

    /// The receiver asks for a file. Returns how long it took until the file was whole.
    pub(super) async fn fetch(&self, file: FileId) -> anyhow::Result<Duration> {
        let client = self.receiver.client()?;
        let started = Instant::now();
        let fetched = client.wait_for_file(&self.topic, file, |_| ControlFlow::Continue(()));
        let fetched = timeout(post_limit(), fetched).await;
        let state = fetched.context("the file does not come")??.state;
        ensure!(state == FileState::Here, "the file is {state:?}");
        Ok(started.elapsed())
    }

    /// Times the sender's posts and the receiver's until `work` ends.
    async fn chat_during<T>(
        &self,
        work: impl Future<Output = anyhow::Result<T>>,
    ) -> anyhow::Result<(T, [Trials; 2])> {
        let done = CancellationToken::new();
        let work = async {
            let _done = done.clone().drop_guard();
            work.await
        };
        let (result, with, against) = tokio::try_join!(
            work,
            self.chat(&self.sender, &self.receiver, &done),
            self.chat(&self.receiver, &self.sender, &done),
        )?;
        Ok((result, [with, against]))
    }

    /// Times one post after the other, from the request until the reader shows it.
    async fn chat(
        &self,
        writer: &Kukuri,
        reader: &Kukuri,
        done: &CancellationToken,
    ) -> anyhow::Result<Trials> {
        let mut events = reader.client()?.subscribe(&self.topic).await?;
        let mut times = Trials::default();
        while !done.is_cancelled() {
            let started = Instant::now();
            let text = format!("number {}", times.len());
            let id = writer.post(&self.topic, &text).await?;
            let shown = next_where(
                &mut events,
                |event| matches!(event, TopicEvent::Post { post, .. } if post.event.id() == id),
            );
            let shown = timeout(post_limit(), shown).await;
            shown.context("a post does not come")??;
            times.push(Ok(started.elapsed()));
            sleep(POST_PAUSE).await;
        }
        Ok(times)
    }
}
