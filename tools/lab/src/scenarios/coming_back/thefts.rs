//! Stories in which a thief has the keys of a laptop.

use std::fs;

use anyhow::Context as _;
use kukuri_application::{testing::deadline, views::Replacement};
use kukuri_domain::TopicRef;
use kukuri_harness::{node::eventually, program::Kukuri};

use super::{
    Stage,
    steps::{
        Backup, Fate, accept_request, back_up, checklist, comes_into, confirm, found, found_from,
        gets_nothing, is_open, let_in, line, name, pass, restore, run, talk, ticked,
    },
};
use crate::scenarios::{find_limit, tickets::pair};

/// A talk is newer than the backup. Mika's server and Ken know it.
pub(super) async fn newer_talk(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("mika").await?;
    let mut ken = stage.person("ken").await?;
    let mut server = stage.device()?;
    let family = found(&ken, "family").await?;
    let_in(&ken, &laptop, family).await?;
    pair(&laptop, &server).await?;
    server.up().await?;
    comes_into(&server, family).await?;
    let backup = back_up(&laptop).await?;
    let their_talk = talk(&ken, &laptop).await?;
    comes_into(&server, their_talk).await?;
    pass(&server, &ken, their_talk).await?;
    laptop.stop().await?;
    ken.stop().await?;

    let mut mika = stage.device()?;
    restore(&mut mika, &backup, Fate::Stolen).await?;
    ken.up().await?;
    pass(&ken, &mika, family).await?;
    let is_warned = || async {
        let mut places = checklist(&ken).await?.still_in.into_iter();
        Ok(places.find(|place| place.topic_id == their_talk))
    };
    let warning = eventually(find_limit(), is_warned).await;
    let is_warned = warning.is_ok_and(|place| place.peer_id == backup.of);
    stage.check("Ken is warned that the laptop reads the talk", is_warned);

    confirm(&ken, &mika, family).await?;
    let list = checklist(&mika).await?;
    stage.check(
        "the checklist asks for the server",
        !list.unpaired.is_empty(),
    );
    server.stop().await?;
    pair(&mika, &server).await?;
    server.up().await?;
    ticked(&mika, family).await?;
    let open = is_open(&mika, their_talk).await?;
    stage.check("the talk has an open line", open);
    Ok(())
}

/// The thief has the owner key, so Mika moves to a new topic. Baba is away.
pub(super) async fn left_behind(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("mika").await?;
    let mut ken = stage.person("ken").await?;
    let mut baba = stage.person("baba").await?;
    let family = found(&laptop, "family").await?;
    let_in(&laptop, &ken, family).await?;
    let_in(&laptop, &baba, family).await?;
    let backup = back_up(&laptop).await?;
    tokio::try_join!(laptop.stop(), ken.stop(), baba.stop())?;

    let mut mika = stage.device()?;
    restore(&mut mika, &backup, Fate::Stolen).await?;
    ken.up().await?;
    pass(&ken, &mika, family).await?;
    let open = is_open(&mika, family).await?;
    stage.check("the line stays open although Ken has heard", open);
    let family2 = found_from(&mika, "family2", family).await?;
    let sent = mika.client()?.sent_requests().await?;
    let both_wait = sent.len() == 2 && sent.iter().all(|it| it.waits_for_safe_topic);
    stage.check(
        "no invite goes through the topic that the thief reads",
        both_wait,
    );

    let old = TopicRef::IdPrefix(family.to_string());
    let new = mika.client()?.remake(&old, None, None).await?.topic_id;
    // Baba learns of it when she is back.
    baba.up().await?;
    for member in [&ken, &baba] {
        let look = || async { Ok(member.client()?.topic(&old).await?.replaced) };
        eventually(find_limit(), look)
            .await
            .context("no notice arrives")?;
        let ticket = mika
            .client()?
            .invite(&name(&mika, new).await?, true, None)
            .await?
            .ticket;
        member.client()?.accept(&ticket).await?;
        comes_into(member, new).await?;
        let look = || async {
            Ok(member
                .client()?
                .topic(&old)
                .await?
                .replaced
                .and_then(|it| it.new_topic_id))
        };
        eventually(find_limit(), look)
            .await
            .context("no move is offered")?;
        member.client()?.move_topic(&old).await?;
        pass(member, &mika, new).await?;
        // The new topic is safe, so the invite that has waited leaves by itself.
        accept_request(member, family2).await?;
    }
    Ok(())
}

/// Hana restores today's automatic backup. Jun founded a topic and their talk, and she another topic.
pub(super) async fn five_words(stage: &mut Stage) -> anyhow::Result<()> {
    let mut laptop = stage.person("hana").await?;
    let mut jun = stage.person("jun").await?;
    let school = found(&jun, "school").await?;
    let family = found(&laptop, "family").await?;
    let_in(&jun, &laptop, school).await?;
    let_in(&laptop, &jun, family).await?;
    let their_talk = talk(&jun, &laptop).await?;
    let backup = automatic_backup(&laptop).await?;
    tokio::try_join!(laptop.stop(), jun.stop())?;

    let mut hana = stage.device()?;
    restore(&mut hana, &backup, Fate::Stolen).await?;
    jun.up().await?;
    for (topic, what) in [(school, "Jun's topic"), (their_talk, "their talk")] {
        pass(&jun, &hana, topic).await?;
        let open = is_open(&hana, topic).await?;
        stage.check(&format!("{what} is open before the words"), open);
        confirm(&jun, &hana, topic).await?;
        let heard = ticked(&hana, topic).await?;
        let is_jun = heard == [jun.client()?.author()];
        stage.check(&format!("one confirmation ticks {what}"), is_jun);
    }
    for (topic, what) in [(school, "Jun's topic"), (their_talk, "their talk")] {
        let is_out = gets_nothing(&mut laptop, (&jun, &hana), topic).await?;
        stage.check(&format!("the laptop gets no new post of {what}"), is_out);
    }
    let own = line(&hana, family, |_| true).await?;
    let is_remade = matches!(own.replacement, Some(Replacement::Remake { .. }));
    stage.check(
        "her own topic is to be made anew",
        own.is_open() && is_remade,
    );
    Ok(())
}

/// Switches automatic backups on, and waits for the first.
async fn automatic_backup(node: &Kukuri) -> anyhow::Result<Backup> {
    let folder = node.file("backups");
    let passphrase = node.passphrase_file();
    fs::create_dir(&folder)?;
    run(
        node,
        &[
            "backup",
            "--auto",
            &folder,
            "--passphrase-file",
            &passphrase,
        ],
    )
    .await?;
    let look = || async {
        let device = fs::read_dir(&folder)?
            .next()
            .context("no folder was made")??;
        let mut files = fs::read_dir(device.path())?
            .flatten()
            .map(|file| file.path());
        Ok(files.find(|file| file.extension().is_some_and(|end| end == "backup")))
    };
    let file = eventually(deadline(), look).await;
    let file = file.context("no backup was written")?;
    Ok(Backup {
        file: file.to_string_lossy().into_owned(),
        of: node.client()?.peer_id(),
    })
}
