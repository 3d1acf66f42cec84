//! Stories in which a device is gone, and nobody can get into it.

use futures_util::future::try_join_all;
use kukuri_application::views::LogWhat;
use kukuri_domain::TopicId;
use kukuri_harness::{node::eventually, program::Kukuri};
use tokio::time::Instant;

use super::{
    Stage,
    steps::{
        Fate, accept_request, back_up, comes_into, found, found_from, gets_nothing, in_time, is_in,
        is_open, let_in, name, pass, restore, run, talk, ticked,
    },
};
use crate::scenarios::{find_limit, tickets::pair};

/// Mika's backup is older than every member.
pub(super) async fn old_backup(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("mika").await?;
    let mut ken = stage.person("ken").await?;
    let family = found(&laptop, "family").await?;
    let backup = back_up(&laptop).await?;
    let_in(&laptop, &ken, family).await?;
    tokio::try_join!(laptop.stop(), ken.stop())?;

    let mut mika = stage.device()?;
    restore(&mut mika, &backup, Fate::Wiped).await?;
    let open = is_open(&mika, family).await?;
    stage.check("the line is open while Ken is away", open);
    let since = Instant::now();
    ken.up().await?;
    pass(&ken, &mika, family).await?;
    stage.checks.push(in_time("Mika has Ken's post", since));
    let heard = ticked(&mika, family).await?;
    stage.check("the tick names Ken", heard == [ken.client()?.author()]);
    let is_out = gets_nothing(&mut laptop, (&ken, &mika), family).await?;
    stage.check("the laptop gets no new post", is_out);
    Ok(())
}

/// Her server is newer than the backup. It runs all the time.
pub(super) async fn newer_device(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("mika").await?;
    let mut server = stage.device()?;
    let notes = found(&laptop, "notes").await?;
    let backup = back_up(&laptop).await?;
    pair(&laptop, &server).await?;
    server.up().await?;
    comes_into(&server, notes).await?;
    pass(&laptop, &server, notes).await?;
    laptop.stop().await?;

    let since = Instant::now();
    let mut mika = stage.device()?;
    restore(&mut mika, &backup, Fate::Wiped).await?;
    pass(&server, &mika, notes).await?;
    stage
        .checks
        .push(in_time("Mika has the server's post", since));
    let is_out = gets_nothing(&mut laptop, (&server, &mika), notes).await?;
    stage.check("the laptop gets no new post", is_out);
    let open = is_open(&mika, notes).await?;
    stage.check("her own server ticks no line", open);
    Ok(())
}

/// The disk with both profiles dies. Each backup names only devices that are gone.
pub(super) async fn everybody(stage: &mut Stage) -> anyhow::Result<()> {
    let mut old_mika = stage.person("mika").await?;
    let mut old_ken = stage.person("ken").await?;
    let family = found(&old_mika, "family").await?;
    let_in(&old_mika, &old_ken, family).await?;
    let their_talk = talk(&old_mika, &old_ken).await?;
    let backups = tokio::try_join!(back_up(&old_mika), back_up(&old_ken))?;
    old_mika.kill();
    old_ken.kill();

    let mut mika = stage.device()?;
    let mut ken = stage.device()?;
    tokio::try_join!(
        restore(&mut mika, &backups.0, Fate::Wiped),
        restore(&mut ken, &backups.1, Fate::Wiped)
    )?;
    let since = Instant::now();
    for topic in [family, their_talk] {
        tokio::try_join!(pass(&mika, &ken, topic), pass(&ken, &mika, topic))?;
    }
    stage
        .checks
        .push(in_time("the topic and the talk work", since));
    for topic in [family, their_talk] {
        let heard = tokio::try_join!(ticked(&mika, topic), ticked(&ken, topic))?;
        let others = (vec![ken.client()?.author()], vec![mika.client()?.author()]);
        stage.check("each tick names the other person", heard == others);
    }
    Ok(())
}

/// Mika returns with the owner key on a log that names nobody, while the family is away.
pub(super) async fn early_return(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("mika").await?;
    let mut others = [stage.person("ken").await?, stage.person("baba").await?];
    let family = found(&laptop, "family").await?;
    let backup = back_up(&laptop).await?;
    for member in &others {
        let_in(&laptop, member, family).await?;
    }
    pass(&others[1], &others[0], family).await?;
    laptop.stop().await?;
    try_join_all(others.iter_mut().map(Kukuri::stop)).await?;

    let mut mika = stage.device()?;
    restore(&mut mika, &backup, Fate::Wiped).await?;
    run(&mika, &["topic", "owner", "family", "--return"]).await?;
    let is_early = has_removal(&mika, family).await?;
    stage.check("the old key stays while nobody has answered", !is_early);
    try_join_all(others.iter_mut().map(Kukuri::up)).await?;
    for member in &others {
        let look = || async { Ok(has_removal(member, family).await?.then_some(())) };
        eventually(find_limit(), look).await?;
        let stays = is_in(member, family).await?;
        stage.check("a member who has seen the old key go is still in", stays);
        pass(member, &mika, family).await?;
    }
    let is_out = gets_nothing(&mut laptop, (&others[0], &others[1]), family).await?;
    stage.check("the laptop gets no new post", is_out);
    Ok(())
}

async fn has_removal(node: &Kukuri, topic: TopicId) -> anyhow::Result<bool> {
    let log = node
        .client()?
        .topic_log(name(node, topic).await?)
        .await?
        .log;
    Ok(log
        .iter()
        .any(|line| matches!(line.what, LogWhat::Removed { .. })))
}

/// Nobody is online when Mika restores, and invites everybody to a new topic. Baba comes 45 days later.
pub(super) async fn long_absence(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("mika").await?;
    let mut baba = stage.person("baba").await?;
    let family = found(&laptop, "family").await?;
    let_in(&laptop, &baba, family).await?;
    let backup = back_up(&laptop).await?;
    tokio::try_join!(laptop.stop(), baba.stop())?;

    let mut mika = stage.device()?;
    restore(&mut mika, &backup, Fate::Wiped).await?;
    let family2 = found_from(&mika, "family2", family).await?;
    mika.stop().await?;
    for node in [&mut mika, &mut baba, &mut laptop] {
        node.set_clock("+45d");
    }
    mika.up().await?;
    let open = is_open(&mika, family).await?;
    stage.check("the line is open after 45 days alone", open);

    let since = Instant::now();
    baba.up().await?;
    pass(&mika, &baba, family).await?;
    stage.checks.push(in_time("Baba has Mika's post", since));
    let heard = ticked(&mika, family).await?;
    stage.check("the tick names Baba", heard == [baba.client()?.author()]);
    accept_request(&baba, family2).await?;
    stage.check("Baba has come by her invite", is_in(&baba, family2).await?);
    let is_out = gets_nothing(&mut laptop, (&baba, &mika), family).await?;
    stage.check("the laptop gets no new post", is_out);
    Ok(())
}
