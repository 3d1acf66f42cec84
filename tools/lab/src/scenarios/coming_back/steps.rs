//! What people do in the stories of a loss, and what they wait for.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use kukuri_application::views::{ChecklistLine, ChecklistView, Replacement, Standing};
use kukuri_domain::{AuthorId, PeerId, TopicId, TopicName, TopicRef};
use kukuri_harness::{node::eventually, program::Kukuri, stats::Check};
use tokio::time::Instant;

use crate::scenarios::{find_limit, versions::private::admit};

/// How soon a member answers a call, if it has just started or lost its last neighbour.
const ANSWER_TARGET: Duration = Duration::from_secs(100);

/// A backup, and the device that made it.
pub(crate) struct Backup {
    pub(super) file: String,
    pub(super) of: PeerId,
}

/// What became of a lost device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    Wiped,
    Stolen,
}

/// Runs a command that has to succeed. Returns all that it printed.
pub(crate) async fn run(node: &Kukuri, args: &[&str]) -> anyhow::Result<String> {
    let said = node.run(args).await?;
    ensure!(said.code == Some(0), "{}: {said:?}", args.join(" "));
    Ok(said.out + &said.err)
}

pub(crate) async fn back_up(node: &Kukuri) -> anyhow::Result<Backup> {
    let file = node.file("kukuri.backup");
    let passphrase = node.passphrase_file();
    run(node, &["backup", &file, "--passphrase-file", &passphrase]).await?;
    let of = node.client()?.peer_id();
    Ok(Backup { file, of })
}

/// Restores a backup into an empty profile, removes the device that made it, and starts the node.
pub(crate) async fn restore(node: &mut Kukuri, backup: &Backup, fate: Fate) -> anyhow::Result<()> {
    let lost = backup.of.to_string();
    let passphrase = node.passphrase_file();
    let mut args = vec!["restore", backup.file.as_str(), "--lost", lost.as_str()];
    args.extend(["--passphrase-file", passphrase.as_str()]);
    args.extend((fate == Fate::Wiped).then_some("--wiped"));
    run(node, &args).await?;
    node.up().await.map(drop)
}

pub(crate) async fn found(owner: &Kukuri, name: &str) -> anyhow::Result<TopicId> {
    Ok(owner.client()?.create_private(name.parse()?).await?.id)
}

/// Founds a topic, and invites everybody who is in the topic `from`.
pub(super) async fn found_from(
    owner: &Kukuri,
    new: &str,
    from: TopicId,
) -> anyhow::Result<TopicId> {
    let from = name(owner, from).await?;
    run(owner, &["topic", "create", new, "--from", from.as_str()]).await?;
    Ok(owner.client()?.topic(new.parse::<TopicName>()?).await?.id)
}

pub(crate) async fn let_in(admin: &Kukuri, new: &Kukuri, topic: TopicId) -> anyhow::Result<()> {
    admit(admin, new, &name(admin, topic).await?).await?;
    pass(new, admin, topic).await
}

/// Begins a talk between two people who share a topic.
pub(crate) async fn talk(asker: &Kukuri, asked: &Kukuri) -> anyhow::Result<TopicId> {
    let talk = asker.client()?.talk(asked.client()?.author()).await?.id;
    accept_request(asked, talk).await?;
    pass(asked, asker, talk).await?;
    Ok(talk)
}

/// Waits for a request, accepts it, and waits until the device is in `topic`.
pub(super) async fn accept_request(node: &Kukuri, topic: TopicId) -> anyhow::Result<()> {
    let look = || async { Ok(node.client()?.requests().await?.pop()) };
    let request = eventually(find_limit(), look).await;
    let request = request.context("no request arrives")?;
    node.client()?.accept_request(request.id, None).await?;
    comes_into(node, topic).await
}

pub(super) async fn comes_into(node: &Kukuri, topic: TopicId) -> anyhow::Result<()> {
    let look = || async { Ok(is_in(node, topic).await?.then_some(())) };
    let came = eventually(find_limit(), look).await;
    came.context("a device does not come into a topic")
}

pub(super) async fn is_in(node: &Kukuri, topic: TopicId) -> anyhow::Result<bool> {
    let mut topics = node.client()?.topics().await?.into_iter();
    Ok(topics.any(|view| view.id == topic && view.standing == Some(Standing::In)))
}

/// What a device calls a topic.
pub(crate) async fn name(node: &Kukuri, topic: TopicId) -> anyhow::Result<TopicName> {
    let by_id = TopicRef::IdPrefix(topic.to_string());
    Ok(node.client()?.topic(by_id).await?.name)
}

/// One device posts, and the other one has to get it.
pub(crate) async fn pass(from: &Kukuri, to: &Kukuri, topic: TopicId) -> anyhow::Result<()> {
    let post = from.post(&name(from, topic).await?, "hello").await?;
    let there = name(to, topic).await?;
    let heard = to.hears(&there, &[post], find_limit()).await;
    heard.map(drop).context("a post does not arrive")
}

/// Whether a call was answered in time.
pub(super) fn in_time(what: &str, since: Instant) -> Check {
    Check::time(what, since.elapsed(), ANSWER_TARGET)
}

pub(super) async fn checklist(node: &Kukuri) -> anyhow::Result<ChecklistView> {
    Ok(node.client()?.own_devices().await?.checklist)
}

/// Waits until the checklist has a line for `topic` that is as wanted.
pub(super) async fn line(
    node: &Kukuri,
    topic: TopicId,
    is_wanted: impl Fn(&ChecklistLine) -> bool,
) -> anyhow::Result<ChecklistLine> {
    let look = || async {
        let list = checklist(node).await?;
        let mut lines = list.all_lines();
        let found = lines.find(|line| line.topic_id == topic && is_wanted(line));
        Ok(found.cloned())
    };
    match eventually(find_limit(), look).await {
        Ok(line) => Ok(line),
        Err(error) => Err(error.context(run(node, &["device", "list"]).await?)),
    }
}

/// Whether the checklist has a line for `topic` that is not ticked.
pub(super) async fn is_open(node: &Kukuri, topic: TopicId) -> anyhow::Result<bool> {
    Ok(line(node, topic, |_| true).await?.is_open())
}

/// Waits until the line of `topic` is ticked, and returns who has heard.
///
/// After a theft, the line of a young topic names every member, and the user vouches for them.
pub(crate) async fn ticked(node: &Kukuri, topic: TopicId) -> anyhow::Result<Vec<AuthorId>> {
    if let Some(code) = line(node, topic, |_| true).await?.all_clear {
        let by_id = TopicRef::IdPrefix(topic.to_string());
        node.client()?.give_all_clear(by_id, &code).await?;
    }
    let is_done = |line: &ChecklistLine| !line.is_open() && line.unheard.is_empty();
    let heard = line(node, topic, is_done).await?.heard;
    Ok(heard.iter().map(|person| person.pubkey).collect())
}

/// The admin types the words of the member's line, as soon as the request has arrived.
pub(crate) async fn confirm(admin: &Kukuri, member: &Kukuri, topic: TopicId) -> anyhow::Result<()> {
    let asked = line(member, topic, |line| line.replacement.is_some()).await?;
    let Some(Replacement::Phone { words, .. }) = asked.replacement else {
        anyhow::bail!("the line has no words: {asked:?}");
    };
    let look = || async {
        let mut requests = admin.client()?.key_requests().await?.into_iter();
        Ok(requests.find(|request| request.topic_id == topic))
    };
    let request = eventually(find_limit(), look).await;
    let request = request.context("the admin sees no request")?;
    let client = admin.client()?;
    let person = request.person.pubkey;
    client.confirm_key(&request.topic, person, &words).await?;
    Ok(())
}

/// Starts the lost device after `writer` has posted, and says whether it stays without that post and a
/// later one. It has to hear of its removal, or it might only have found nobody.
pub(crate) async fn gets_nothing(
    lost: &mut Kukuri,
    (writer, reader): (&Kukuri, &Kukuri),
    topic: TopicId,
) -> anyhow::Result<bool> {
    let at_writer = name(writer, topic).await?;
    let earlier = writer.post(&at_writer, "a secret").await?;
    if !lost.is_up() {
        lost.up().await?;
    }
    let lost = &*lost;
    let at_lost = name(lost, topic).await?;
    let is_decided = || async {
        let has_it = lost.holds(&at_lost, &[earlier]).await?;
        Ok((has_it || !is_in(lost, topic).await?).then_some(()))
    };
    let decided = eventually(find_limit(), is_decided).await;
    decided.context("the lost device meets nobody")?;
    let later = writer.post(&at_writer, "another secret").await?;
    let at_reader = name(reader, topic).await?;
    let both = [earlier, later];
    reader.hears(&at_reader, &both, find_limit()).await?;
    let posts = lost.client()?.posts(&at_lost, both.to_vec()).await?;
    Ok(posts.is_empty())
}
