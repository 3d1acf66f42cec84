//! `kukuri topic move`, and the same question after `kukuri topic accept`.
//!
//! Must never move anybody who has not said yes to a move: a thief can offer one too.

use kukuri_application::views::{MoveOfferView, MoveState, TopicView};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    language::say,
    render,
};

use super::with_topic;
use crate::args::{MoveArgs, ProfileArgs};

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
        if !has_moved {
            let offer = client.move_offer(topic).await?;
            if !options.yes {
                confirm(console, &offer).await?;
            } else if let Some(warning) = render::left_behind(&offer) {
                console.remark(&warning);
            }
        }
        console.answer(&client.move_topic(topic).await?, render::moved)
    })
    .await
}

/// Offers the move to a topic that was just joined, if it replaces another. Returns the topic after a move.
pub(super) async fn offer_move(
    client: &Client,
    console: Console,
    joined: &TopicView,
    may_ask: bool,
) -> Result<Option<TopicView>, Failure> {
    if move_state(joined) != Some(MoveState::Offered) {
        return Ok(None);
    }
    let topic = TopicRef::from(&joined.named());
    let offer = client.move_offer(&topic).await?;
    console.remark(&render::move_offer(&offer));
    if may_ask && agrees().await? {
        return Ok(Some(client.move_topic(&topic).await?));
    }
    console.remark(&render::move_later(&offer));
    Ok(None)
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
