//! The warnings of a private topic after a lost device: no member has answered, a member does not
//! know this device, or the topic was recreated.

use kukuri_application::views::{MemberWarning, Standing, TopicView};
use kukuri_node::Client;

use crate::{language::say, quoting::name_or_id, references::tell_apart, render, text::with_sign};

/// Returns the topic's warnings after a loss. There are none if this device is not a member, or if
/// the node cannot tell.
pub async fn warnings(client: &Client, topic: &TopicView) -> Vec<MemberWarning> {
    if topic.standing != Some(Standing::In) {
        return Vec::new();
    }
    let members = client.members(&topic.named()).await;
    members.map(|view| view.loss_warnings).unwrap_or_default()
}

/// Returns the lines of `status` and of the chat for the [`warnings`], for a recreated topic, and
/// for a direct message that is lost.
pub async fn lines(client: &Client, topic: &TopicView) -> Vec<String> {
    let mut warnings = warnings(client, topic).await;
    for warning in &mut warnings {
        if let MemberWarning::UnknownTo { member } = warning {
            *member = tell_apart(client, member).await;
        }
    }
    let talk_warning = talk_warning(client, topic).await;
    let lines = warnings.iter().filter_map(|warning| match warning {
        MemberWarning::UnknownTo { member } => Some(render::unknown_to(member)),
        MemberWarning::Unanswered => Some(render::unanswered()),
        MemberWarning::ReturnWaits => Some(return_waits(topic)),
        _ => None,
    });
    let name = with_sign(&topic.name);
    let lines = lines.chain(talk_warning);
    let lines = lines.map(|line| format!("{name}: {line}"));
    lines.chain(render::replaced(topic)).collect()
}

/// The warning for a direct message that the other person may no longer read.
pub async fn talk_warning(client: &Client, topic: &TopicView) -> Option<String> {
    let talk = topic.talk.as_ref()?;
    if talk.has_lost_device {
        return Some(render::talk_lost(&talk.with));
    }
    // If the requests cannot be read, give no warning rather than stop the message.
    let requests = client.requests().await.ok()?;
    let mut restarts = requests.iter().filter(|it| it.anew_words.is_some());
    let is_asked = restarts.any(|request| request.by.pubkey == talk.with.pubkey);
    is_asked.then(|| render::talk_restarts(&talk.with))
}

/// Why a return is not finished, and how an owner who was alone finishes it.
pub fn return_waits(topic: &TopicView) -> String {
    say!(
        "{why}\nIf you are sure that nobody has joined: kukuri topic owner {topic} --return --alone",
        "{why}\n誰も参加していないことが確かなら: kukuri topic owner {topic} --return --alone",
        why = render::return_waits(),
        topic = name_or_id(topic)
    )
}
