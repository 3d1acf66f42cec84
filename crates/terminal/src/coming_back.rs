//! What a private topic still lacks after a loss: an answer, a member who knows this device, or a move.

use kukuri_application::views::{MemberWarning, Standing, TopicView};
use kukuri_node::Client;

use crate::{language::say, quoting::name_or_id, render, text::with_sign};

/// The topic's warnings after a loss. None if this device is not in, or the node cannot tell.
pub async fn warnings(client: &Client, topic: &TopicView) -> Vec<MemberWarning> {
    if topic.standing != Some(Standing::In) {
        return Vec::new();
    }
    let members = client.members(&topic.named()).await;
    members.map(|view| view.loss_warnings).unwrap_or_default()
}

/// The lines of `status` and of the chat for the [`warnings`], and for a topic that is replaced or a talk that is lost.
pub async fn lines(client: &Client, topic: &TopicView) -> Vec<String> {
    let warnings = warnings(client, topic).await;
    let lines = warnings.iter().filter_map(|warning| match warning {
        MemberWarning::UnknownTo { member } => Some(render::unknown_to(member)),
        MemberWarning::Unanswered => Some(render::unanswered()),
        MemberWarning::ReturnWaits => Some(return_waits(topic)),
        _ => None,
    });
    let name = with_sign(&topic.name);
    let lost = topic.talk.as_ref().filter(|talk| talk.has_lost_device);
    let lines = lines.chain(lost.map(|talk| render::talk_lost(&talk.with)));
    let lines = lines.map(|line| format!("{name}: {line}"));
    lines.chain(render::replaced(topic)).collect()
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
