//! `kukuri talk`, and the requests of others.
//!
//! Must never say that somebody was asked before the request is on the disk.

use std::time::Duration;

use kukuri_application::{
    catalogue::problems::{Problem, TalkProblem, TalkRemedy},
    views::{AuthorView, RequestView, SentRequestView, Standing, TopicEvent, TopicView},
};
use kukuri_domain::{EventId, EventRef, TopicId, TopicName, TopicRef, words};
use kukuri_node::{Client, Code, Failure, client::NodeEvents};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    coming_back,
    console::Console,
    language::say,
    references::{author_of, parse_id},
    render,
};
use kukuri_wiring::Access;
use tokio::time::{Instant, timeout_at};

use super::{waiting, with_node};
use crate::args::ProfileArgs;

/// How long a command waits to be let in. The node goes on asking whenever it runs.
const LET_IN_WITHIN: Duration = Duration::from_secs(10);

/// `kukuri talk`
pub async fn talk(
    args: &ProfileArgs,
    who: &str,
    is_agreed: bool,
    mut through_public: bool,
) -> Result<(), Failure> {
    with_requests(args, async |access, console| {
        let client = access.client();
        let person = person_of(client, who).await?;
        if !is_agreed {
            confirm_new_talk(client, console, &person).await?;
        }
        let mut events = client.subscribe_all().await?;
        let open = async |through_public| client.talk_with(person.pubkey, through_public).await;
        let talk = ask_before_public(&mut through_public, &open).await?;
        let mut talk = wait_for_others(access, console, talk, &mut events).await?;
        // A device that this person has lost may have answered the request already.
        if talk.talk.as_ref().is_some_and(|talk| talk.is_over) {
            console.remark(&say!(
                "Their request no longer works, so kukuri begins a new direct message.",
                "相手のリクエストはもう使えないため、新しいダイレクトメッセージを始めます。"
            ));
            let new = ask_before_public(&mut through_public, &open).await?;
            talk = wait_for_others(access, console, new, &mut events).await?;
        }
        show(client, console, &talk).await
    })
    .await
}

/// Calls `send`, and again with the user's yes if its request can only go through a public topic after a theft.
pub(super) async fn ask_before_public<T>(
    through_public: &mut bool,
    send: impl AsyncFn(bool) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let needs_yes = Problem::from(TalkProblem::OnlyPublicAfterTheft);
    let refusal = match send(*through_public).await {
        Err(failure) if failure.problem.as_deref() == Some(&needs_yes) && has_terminal() => failure,
        sent => return sent,
    };
    let question = say!(
        "The request would go through a public topic, where whoever has the stolen device can open it and come in.\nSend it all the same? [y/N] ",
        "リクエストは公開トピックを通ることになり、盗まれたデバイスを持つ人が開いて入り込むおそれがあります。\nそれでも送りますか？ [y/N] "
    );
    *through_public = is_yes(&ask(question).await?);
    if *through_public {
        send(true).await
    } else {
        Err(refusal)
    }
}

/// The requests that wait for a topic which no thief reads: all, or those that invite to one topic.
pub(super) async fn list_waiting(client: &Client, to: Option<TopicId>) -> Vec<SentRequestView> {
    // This only adds remarks to a command that has done its work.
    let mut sent = client.sent_requests().await.unwrap_or_default();
    sent.retain(|it| it.waits_for_safe_topic && to.is_none_or(|id| id == it.topic_id));
    sent
}

/// Asks first if `talk` would accept a request to begin anew, or give up a talk that one meeting may mend: the user
/// may only mean to open the old talk.
async fn confirm_new_talk(
    client: &Client,
    console: Console,
    person: &AuthorView,
) -> Result<(), Failure> {
    let requests = client.requests().await?.into_iter();
    let mut theirs = requests.filter(|request| request.by.pubkey == person.pubkey);
    let warning = match theirs.find_map(|request| request.anew_words) {
        Some(words) => console.render(client.author()).begins_anew(person, &words),
        None if has_lost_device(client, person).await? => render::talk_lost(person),
        None => return Ok(()),
    };
    if !has_terminal() {
        console.remark(&warning);
        return Ok(());
    }
    if is_yes(
        &ask(format!(
            "{warning}\n{}",
            say!(
                "Restart the direct message? [y/N] ",
                "新しく始めますか？ [y/N] "
            )
        ))
        .await?,
    ) {
        Ok(())
    } else {
        let message = words!(
            "you keep the old direct message",
            "これまでのダイレクトメッセージをそのまま残します"
        );
        Err(Failure::new(Code::NotConfirmed, message))
    }
}

/// Whether the person has lost the devices of each talk with them.
async fn has_lost_device(client: &Client, person: &AuthorView) -> Result<bool, Failure> {
    let topics = client.topics().await?;
    let talks = topics.iter().filter_map(|topic| topic.talk.as_ref());
    let theirs = Vec::from_iter(talks.filter(|talk| talk.with.pubkey == person.pubkey));
    Ok(!theirs.is_empty() && theirs.iter().all(|talk| talk.has_lost_device))
}

/// `kukuri topic accept --request`
pub async fn accept(
    args: &ProfileArgs,
    request: &str,
    local_name: Option<TopicName>,
) -> Result<(), Failure> {
    let request = parse_id(request)?;
    with_requests(args, async |access, console| {
        let client = access.client();
        let request = one_of(&client.requests().await?, request)?;
        let mut events = client.subscribe_all().await?;
        let topic = client.accept_request(request, local_name).await?;
        let topic = wait_for_others(access, console, topic, &mut events).await?;
        show(client, console, &topic).await
    })
    .await
}

/// `kukuri inbox --not-now`
pub async fn decline(args: &ProfileArgs, request: &str) -> Result<(), Failure> {
    let request = parse_id(request)?;
    with_requests(args, async |access, console| {
        let client = access.client();
        let requests = client.requests().await?;
        let id = one_of(&requests, request)?;
        client.decline_request(id).await?;
        let render = console.render(client.author());
        let declined = requests.iter().find(|request| request.id == id);
        let told = serde_json::json!({ "declined": id });
        console.answer(&told, |_| {
            declined.map_or_else(String::new, |request| render.declined(request))
        })
    })
    .await
}

/// Does something about requests, by a node that is in its topics.
async fn with_requests<F>(args: &ProfileArgs, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(&Access, Console) -> Result<(), Failure>,
{
    with_node(args, async |access, console| {
        waiting::until_anybody_is_connected(access, console).await;
        work(access, console).await
    })
    .await
}

/// Waits until others have heard of a topic, or have answered this device.
async fn wait_for_others(
    access: &Access,
    console: Console,
    topic: TopicView,
    events: &mut NodeEvents,
) -> Result<TopicView, Failure> {
    let id = TopicRef::IdPrefix(topic.id.to_string());
    if topic.standing == Some(Standing::Waiting) {
        let let_in = wait_to_be_let_in(access.client(), &id, topic, events);
        return waiting::announced(console, waiting::asking_to_be_let_in(), let_in).await;
    }
    if access.own_node().is_some() {
        let person = topic.talk.as_ref().map(|talk| talk.with.pubkey);
        if list_waiting(access.client(), Some(topic.id))
            .await
            .is_empty()
        {
            waiting::until_held(access.client(), console, &topic.name, person, events).await;
        }
        waiting::until_own_device_has(access, console, id).await;
    }
    Ok(topic)
}

/// Prints what came about, or fails if this device was refused.
async fn show(client: &Client, console: Console, topic: &TopicView) -> Result<(), Failure> {
    if let Some(failure) = topic.standing.and_then(Failure::of_standing) {
        return Err(failure);
    }
    let render = console.render(client.author());
    let warnings = coming_back::warnings(client, topic).await;
    let waiting = list_waiting(client, Some(topic.id)).await;
    console.answer(topic, |topic| render.talk(topic, &warnings, &waiting))
}

async fn wait_to_be_let_in(
    client: &Client,
    id: &TopicRef,
    mut topic: TopicView,
    events: &mut NodeEvents,
) -> Result<TopicView, Failure> {
    let deadline = Instant::now() + LET_IN_WITHIN;
    while topic.standing == Some(Standing::Waiting) {
        let changed = async {
            while let Some(event) = events.next().await {
                if matches!(
                    event.event,
                    TopicEvent::Standing { .. } | TopicEvent::Resync
                ) {
                    break;
                }
            }
        };
        let is_late = timeout_at(deadline, changed).await.is_err();
        topic = client.topic(id).await?;
        if is_late {
            break;
        }
    }
    Ok(topic)
}

/// Somebody who asks, or any author.
async fn person_of(client: &Client, who: &str) -> Result<AuthorView, Failure> {
    let digits = who.trim().to_ascii_lowercase();
    if digits.len() >= 8 {
        let requests = client.requests().await?.into_iter();
        let mut by = requests.map(|request| request.by);
        if let Some(by) = by.find(|by| by.pubkey.to_string().starts_with(&digits)) {
            return Ok(by);
        }
    }
    // The talk is called so.
    author_of(client, who.trim().trim_start_matches('@')).await
}

/// The request that is meant.
fn one_of(requests: &[RequestView], meant: EventRef) -> Result<EventId, Failure> {
    let mut found = requests.iter().map(|request| request.id);
    let found = found.find(|id| meant.ids().contains(id));
    found.ok_or_else(|| {
        let message = words!(
            "there is no request {meant}",
            "リクエスト {meant} はありません"
        );
        Failure::new(Code::NotFound, message).remedy(TalkRemedy::OpenInbox)
    })
}
