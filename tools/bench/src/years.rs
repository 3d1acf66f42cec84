//! A family's ten years: one private topic with many photos and posts, beside a tenth of that.
//!
//! Only the program `kukuri` is measured, so this bench need not be optimised.

use std::{
    cell::Cell,
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt as _,
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::{Context as _, ensure};
use futures_util::future::try_join_all;
use kukuri_application::{
    client::{FileForm, ReadQuery},
    views::{FileState, Standing},
};
use kukuri_domain::{EventId, TopicName};
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report},
    usage::{TICKS_PER_SECOND, cpu_seconds, memory_mb},
};
use kukuri_node::{
    Client, control,
    home::{DEFAULT_PROFILE, Home},
};
use tempfile::TempDir;
use tokio::time::{Instant, sleep, sleep_until};

const POSTS_PER_PHOTO: usize = 10;

/// Small, since the number of files is what is measured.
const PHOTO_BYTES: usize = 16_000;

/// Connections that fill a topic. Each waits for the disk after each post, and they share that wait.
const AT_ONCE: usize = 32;

const SCREEN_POSTS: u32 = 50;
const AFTER_RESTART: Duration = Duration::from_secs(80);
const IDLE: Duration = Duration::from_secs(60);

/// How long anything may take.
const LIMIT: Duration = Duration::from_secs(20 * 60);

/// How much more ten times the job may cost. The rest is left to noise.
const RATIO_MAX: f64 = 15.0;

#[derive(clap::Args)]
pub(crate) struct YearsArgs {
    /// Photos of the larger family, which has ten times as many posts
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(50..))]
    count: u32,
    /// The `kukuri` to measure, in place of the one of this build
    #[arg(long)]
    program: Option<PathBuf>,
}

/// Somebody who has posted everything, a member who has all of it, and a newcomer.
struct Family {
    author: Kukuri,
    member: Kukuri,
    newcomer: Kukuri,
    topic: TopicName,
    folder: TempDir,
    /// Each with its name and its unit.
    figures: Vec<(&'static str, f64, &'static str)>,
    _lan: Lan,
}

pub(crate) async fn measure(args: &YearsArgs) -> anyhow::Result<Report> {
    let counts = [args.count as usize / 10, args.count as usize];
    let mut report = Report::begin(format!(
        "a private topic with {} and with {} photos, and {POSTS_PER_PHOTO} times as many posts",
        counts[0], counts[1]
    ));
    let mut families = Vec::new();
    for photos in counts {
        let mut family = Family::found(args.program.as_deref()).await?;
        family.fill(photos).await?;
        families.push(family);
    }
    let mut restarts = Vec::new();
    for family in &mut families {
        restarts.push(family.restart().await?);
    }
    // Processor time is counted for each process, so both can wait at once.
    let both = families.iter_mut().zip(restarts);
    try_join_all(both.map(|(family, restart)| family.rest(restart))).await?;
    for family in &mut families {
        family.run_commands().await?;
        family.welcome().await?;
    }
    let figures = families[0].figures.iter().zip(&families[1].figures);
    for ((name, few, unit), (_, many, _)) in figures {
        let ratio = many / few;
        report.check(Check::new(
            format!(
                "{name}: {few:.2} and {many:.2} {unit}, {ratio:.1} times (target: at most {RATIO_MAX})"
            ),
            ratio <= RATIO_MAX,
        ));
    }
    Ok(report)
}

impl Family {
    async fn found(program: Option<&Path>) -> anyhow::Result<Self> {
        let lan = Lan::new(3)?;
        let profile = |machine: usize| {
            let mut profile = Kukuri::new(&lan.machines[machine], &[("network.mode", "lan")])?;
            profile.set_program(program);
            anyhow::Ok(profile)
        };
        let mut family = Self {
            author: profile(0)?,
            member: profile(1)?,
            newcomer: profile(2)?,
            topic: fresh_topic(),
            folder: tempfile::tempdir()?,
            figures: Vec::new(),
            _lan: lan,
        };
        family.author.up().await?;
        let author = family.author.client()?;
        author.create_private(family.topic.clone()).await?;
        let ticket = author.invite(&family.topic, true, None).await?.ticket;
        family.member.up().await?;
        let member = family.member.client()?;
        member.accept(&ticket).await?;
        let is_in = || async {
            let standing = member.topic(&family.topic).await?.standing;
            Ok((standing == Some(Standing::In)).then_some(()))
        };
        eventually(LIMIT, is_in).await?;
        Ok(family)
    }

    /// The member is away meanwhile, so that its catching up can be measured.
    async fn fill(&mut self, photos: usize) -> anyhow::Result<()> {
        self.member.stop().await?;
        let began = Instant::now();
        let posts = photos * POSTS_PER_PHOTO;
        let home = Home::locate(Some(self.author.home()), DEFAULT_PROFILE)?;
        let home = &home;
        let next = &Cell::new(0);
        let family = &*self;
        let write = |_| async move {
            let author = control::attach(home).await?.context("the node runs")?;
            while next.get() < posts {
                family.post(&author, next.replace(next.get() + 1)).await?;
            }
            anyhow::Ok(())
        };
        try_join_all((0..AT_ONCE).map(write)).await?;
        self.add_time("posting all", began.elapsed());

        self.member.up().await?;
        let began = Instant::now();
        let member = self.member.client()?;
        while member.topic(&self.topic).await?.posts < posts as u64
            || member.file_usage().await?.files < photos as u64
        {
            ensure!(began.elapsed() < LIMIT, "the member does not get all");
            // Counting the files is work for the node.
            sleep(began.elapsed() / 20).await;
        }
        self.add_time("the member fetches all", began.elapsed());
        Ok(())
    }

    async fn post(&self, author: &Client, number: usize) -> anyhow::Result<()> {
        let text = format!("Post {number}: we were at the lake, and will be home for dinner.");
        let path = self.path(&format!("photo-{number}"));
        if !number.is_multiple_of(POSTS_PER_PHOTO) {
            author.post(&self.topic, &text).await?;
            return Ok(());
        }
        let mut bytes = vec![0; PHOTO_BYTES];
        bytes[..text.len()].copy_from_slice(text.as_bytes());
        fs::write(&path, bytes)?;
        let files = vec![FileForm::new(&path)];
        author.publish(&self.topic, &text, None, files).await?;
        Ok(fs::remove_file(path)?)
    }

    /// Restarts the author's node. Returns when, and the member's processor time until then.
    async fn restart(&mut self) -> anyhow::Result<(Instant, f64)> {
        self.author.stop().await?;
        let restart = (Instant::now(), cpu_seconds(self.member.pid()?)?);
        self.author.up().await?;
        self.screen(&self.author).await?;
        self.add_time("start, until the first screen", restart.0.elapsed());
        Ok(restart)
    }

    async fn rest(&mut self, (restarted, before): (Instant, f64)) -> anyhow::Result<()> {
        let author = self.author.pid()?;
        let member = self.member.pid()?;
        sleep_until(restarted + AFTER_RESTART).await;
        let busy = (cpu_seconds(author)?, cpu_seconds(member)?);
        self.add_cpu("processor time in the 80 s after a restart", busy.0);
        self.add_cpu("the member's meanwhile", busy.1 - before);
        sleep(IDLE).await;
        self.add_cpu(
            "processor time in the next minute",
            cpu_seconds(author)? - busy.0,
        );
        self.add_cpu("the member's meanwhile", cpu_seconds(member)? - busy.1);
        self.add("idle memory", memory_mb(author, "VmRSS")?, "MB");
        self.add("the member's", memory_mb(member, "VmRSS")?, "MB");
        let peers = self.author.client()?.peers(&self.topic).await?;
        ensure!(!peers.is_empty(), "the two have not met after the restart");
        Ok(())
    }

    async fn run_commands(&mut self) -> anyhow::Result<()> {
        let topic = self.topic.to_string();
        let backup = self.path("backup");
        let passphrase = self.path("passphrase");
        fs::write(&passphrase, "a passphrase for ten years\n")?;
        fs::set_permissions(&passphrase, Permissions::from_mode(0o600))?;
        for (name, args) in [
            ("file list", &["file", "list", &topic][..]),
            (
                "backup",
                &["backup", &backup, "--passphrase-file", &passphrase],
            ),
        ] {
            let began = Instant::now();
            let ended = self.author.command(args)?.output().await?;
            let said = String::from_utf8_lossy(&ended.stderr);
            ensure!(ended.status.success(), "{name} fails: {said}");
            self.add_time(name, began.elapsed());
        }
        self.add("its size", fs::metadata(&backup)?.len() as f64 / 1e6, "MB");
        Ok(())
    }

    /// From a ticket until the newcomer sees what the author sees, and then the photos in it.
    async fn welcome(&mut self) -> anyhow::Result<()> {
        self.newcomer.up().await?;
        let author = self.author.client()?;
        let newcomer = self.newcomer.client()?;
        let ticket = author.invite(&self.topic, true, None).await?.ticket;
        let screen = self.screen(&self.author).await?;
        let posts = author.posts(&self.topic, screen.clone()).await?;
        let photos = Vec::from_iter(posts.iter().flat_map(|post| &post.files).map(|it| it.id));

        let began = Instant::now();
        newcomer.accept(&ticket).await?;
        let has_posts =
            || async { Ok((self.screen(&self.newcomer).await? == screen).then_some(())) };
        let came = eventually(LIMIT, has_posts).await;
        came.context("the newcomer lacks the newest posts")?;
        let until_posts = began.elapsed();
        let has_photos = || async {
            let files = newcomer.look_at_files(&self.topic, photos.clone()).await?;
            let mut states = files.iter().map(|file| file.availability.state);
            Ok(states.all(|state| state == FileState::Here).then_some(()))
        };
        let came = eventually(LIMIT, has_photos).await;
        came.context("the newcomer lacks the newest photos")?;
        let until_photos = began.elapsed();
        self.newcomer.kill();
        self.add_time("a newcomer's first screen", until_posts);
        self.add_time("with its photos", until_photos);
        Ok(())
    }

    async fn screen(&self, node: &Kukuri) -> anyhow::Result<Vec<EventId>> {
        let query = ReadQuery::newest(&self.topic, SCREEN_POSTS);
        let posts = node.client()?.read(query).await?.posts;
        Ok(posts.iter().map(|post| post.event.id()).collect())
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).display().to_string()
    }

    fn add_time(&mut self, name: &'static str, took: Duration) {
        self.add(name, took.as_secs_f64(), "s");
    }

    /// Less than a tick counts as one, so that it has a ratio.
    fn add_cpu(&mut self, name: &'static str, seconds: f64) {
        self.add(name, seconds.max(1.0 / TICKS_PER_SECOND), "s");
    }

    fn add(&mut self, name: &'static str, value: f64, unit: &'static str) {
        eprintln!("{name}: {value:.2} {unit}");
        self.figures.push((name, value, unit));
    }
}
