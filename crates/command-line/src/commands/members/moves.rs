//! `kukuri topic move`, and the same question after `kukuri topic accept`.
//!
//! Must never move anybody who has not said yes to a move: a thief can offer one too. Must never forward a message
//! unasked: a bot would run it twice.

use chrono::Local;
use kukuri_application::{
    catalogue::problems::{PostProblem, Problem},
    views::{MoveOfferView, MoveState, TopicView},
};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    failure::in_one_line,
    language::say,
    render::{self, Render},
};
use kukuri_wiring::Access;

use super::with_topic;
use crate::{
    args::{MoveArgs, ProfileArgs},
    commands::{
        sending::{Sending, Sent, wait_of},
        waiting,
    },
};

/// `kukuri topic move`
pub async fn move_topic(args: &ProfileArgs, options: &MoveArgs) -> Result<(), Failure> {
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        if options.undo {
            return console.answer(&client.undo_move(topic).await?, render::moved_back);
        }
        if options.stay {
            return console.answer(&client.stay(topic).await?, render::stayed);
        }
        let view = client.topic(topic).await?;
        let has_moved = view.replaced.is_none() && move_state(&view) == Some(MoveState::Moved);
        let moved = if has_moved {
            if options.forward {
                console.remark(&render::forward_later(&view));
            }
            client.move_topic(topic).await?
        } else {
            let offer = client.move_offer(topic).await?;
            if !options.yes {
                confirm(console, &offer).await?;
            } else if let Some(warning) = render::left_behind(&offer) {
                console.remark(&warning);
            }
            let forwards = options.forward || !options.yes && agrees_to_forward(&offer).await?;
            carry_out(access, console, &offer, forwards).await?
        };
        let render = console.render(client.author());
        console.answer(&moved, |moved| describe(&render, moved))
    })
    .await
}

/// The answer after a move.
pub(super) fn describe(render: &Render<Local>, moved: &TopicView) -> String {
    let lines = [render::moved(moved)].into_iter();
    Vec::from_iter(lines.chain(render.missing_messages(moved))).join("\n")
}

/// Whether the user of `topic accept` has said yes to a move.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Consent {
    /// The question whether to join has named this move too.
    Given,
    Ask,
    /// The command asks nothing, and so only joins.
    NotAsked,
}

/// Offers the move to a topic that was just joined, if it replaces another. Returns the topic after a move.
pub(super) async fn offer_move(
    access: &Access,
    console: Console,
    joined: &TopicView,
    consent: Consent,
) -> Result<Option<TopicView>, Failure> {
    if move_state(joined) != Some(MoveState::Offered) {
        return Ok(None);
    }
    let topic = TopicRef::from(&joined.named());
    let offer = access.client().move_offer(&topic).await?;
    if consent != Consent::Given {
        console.remark(&render::move_offer(&offer));
    } else if let Some(warning) = render::left_behind(&offer) {
        console.remark(&warning);
    }
    if consent == Consent::Given || consent == Consent::Ask && agrees().await? {
        let forwards = agrees_to_forward(&offer).await?;
        return Ok(Some(carry_out(access, console, &offer, forwards).await?));
    }
    console.remark(&render::move_later(&offer));
    Ok(None)
}

/// Moves, and waits until a member has what this device brings along.
async fn carry_out(
    access: &Access,
    console: Console,
    offer: &MoveOfferView,
    forwards: bool,
) -> Result<TopicView, Failure> {
    let new = TopicRef::IdPrefix(offer.topic_id.to_string());
    // The values of this device come along only after a sync there.
    waiting::until_synced(access, console, &new).await;
    let moved = access.client().move_topic(&new).await?;
    if forwards && !offer.messages.is_empty() {
        forward_messages(access, console, offer, &new).await?;
        return Ok(moved);
    }
    if !offer.messages.is_empty() {
        console.remark(&render::forward_later(&moved));
    }
    waiting::until_synced(access, console, &new).await;
    Ok(moved)
}

/// Forwards the offer's messages, oldest first. One that fails does not keep the others back.
async fn forward_messages(
    access: &Access,
    console: Console,
    offer: &MoveOfferView,
    new: &TopicRef,
) -> Result<(), Failure> {
    let client = access.client();
    let old = TopicRef::IdPrefix(offer.old_topic_id.to_string());
    let mut sending = Sending::begin(access, new, wait_of(None, false)).await?;
    let mut posts = Vec::new();
    let mut last_failure = None;
    for message in offer.messages.iter().rev() {
        match client
            .forward(&old, message.id, new, None, false, false)
            .await
        {
            Ok(post) => posts.push(post),
            Err(failure) if is_deleted(&failure) => {}
            Err(failure) => {
                aside(&format!(
                    "{}: {}",
                    message.id.short(),
                    in_one_line(&failure)
                ));
                last_failure = Some(failure);
            }
        }
    }
    console.remark(&render::forwarded(posts.len()));
    if let Some(last) = posts.last_mut() {
        let sent = Sent::Post(last.event.id());
        sending.deliver(console, sent, &mut last.state).await?;
    }
    last_failure.map_or(Ok(()), |failure| {
        Err(failure.hint(
            "you have moved; forward the messages named above with: kukuri forward TOPIC ID TOPIC",
            "移動は済んでいます。上に挙げたメッセージを転送するには: kukuri forward TOPIC ID TOPIC",
        ))
    })
}

fn is_deleted(failure: &Failure) -> bool {
    matches!(
        failure.problem.as_deref(),
        Some(Problem::Post(PostProblem::PostDeleted { .. }))
    )
}

fn move_state(topic: &TopicView) -> Option<MoveState> {
    Some(topic.replaces.as_ref()?.state)
}

async fn confirm(console: Console, offer: &MoveOfferView) -> Result<(), Failure> {
    console.remark(&render::move_offer(offer));
    if !has_terminal() {
        let message = words!(
            "kukuri cannot ask here whether to move",
            "ここでは、移動してよいか確認できません"
        );
        let failure = Failure::new(Code::Usage, message);
        return Err(failure.hint(
            "add --yes if you have compared the safety words",
            "照合ワードを確かめたなら、--yes を付けてください",
        ));
    }
    if agrees().await? {
        return Ok(());
    }
    console.remark(&render::move_later(offer));
    let message = words!("you have not moved", "移動を取りやめました");
    Err(Failure::new(Code::NotConfirmed, message))
}

async fn agrees() -> Result<bool, Failure> {
    Ok(is_yes(
        &ask(say!("Move? [y/N] ", "移動しますか? [y/N] ")).await?,
    ))
}

async fn agrees_to_forward(offer: &MoveOfferView) -> Result<bool, Failure> {
    if offer.messages.is_empty() {
        return Ok(false);
    }
    let question = say!(
        "Forward those messages into the new topic? Whoever has them already sees them twice. [y/N] ",
        "上のメッセージを新しいトピックに転送しますか？ すでに届いている人には二重に表示されます。[y/N] "
    );
    Ok(is_yes(&ask(question).await?))
}
