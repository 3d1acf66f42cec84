//! `kukuri topic timer`

use std::time::Duration;

use kukuri_application::views::TopicView;
use kukuri_domain::{EntryKey, TopicRef, timer::TIMER_KEY};
use kukuri_node::Failure;
use kukuri_terminal::{language::say, render::timer};
use kukuri_wiring::Need;
use serde_json::{Value, json};

use crate::{
    args::{ProfileArgs, TimerArgs},
    commands::{
        sending::{Sending, Sent, with_deposit},
        with_client,
    },
};

pub(super) async fn run(args: &ProfileArgs, options: &TimerArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    match options.time {
        Some(time) => set(args, &topic, time.ms(), Duration::from_secs(options.wait)).await,
        None if options.trust_clock => trust_clock(args, &topic).await,
        None => show(args, &topic, options.dismiss).await,
    }
}

async fn show(args: &ProfileArgs, topic: &TopicRef, dismisses: bool) -> Result<(), Failure> {
    let need = if dismisses { Need::Note } else { Need::Read };
    with_client(args, need, async |access, console| {
        let client = access.client();
        let mut view = client.readable_topic(topic).await?;
        if dismisses {
            let change = view.timer_change.take().map(|change| change.revision);
            let unconfirmed = std::mem::take(&mut view.expired_unconfirmed);
            client
                .dismiss_timer_notices(topic, change, unconfirmed)
                .await?;
        }
        console.answer(&to_json(&view), |_| {
            [vec![timer::setting(&view)], timer::notices(&view)]
                .concat()
                .join("\n")
        })
    })
    .await
}

async fn trust_clock(args: &ProfileArgs, topic: &TopicRef) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        access.client().trust_clock(topic).await?;
        console.answer(&json!({ "is_clock_trusted": true }), |_| {
            say!(
                "for a week, this device's clock decides in this topic; now send your message again",
                "このトピックでは 1 週間、このデバイスの時計に従います。メッセージを送り直してください"
            )
        })
    })
    .await
}

async fn set(
    args: &ProfileArgs,
    topic: &TopicRef,
    duration_ms: u64,
    wait: Duration,
) -> Result<(), Failure> {
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        let mut sending = Sending::begin(access, topic, wait).await?;
        let mut sent = client.set_timer(topic, duration_ms).await?;
        let mut delivery = None;
        if let Some(sent) = &mut sent {
            let write = Sent::Entry(EntryKey::new(TIMER_KEY)?, sent.id);
            delivery = Some(sending.deliver(console, write, &mut sent.state).await?.1);
        }
        let view = client.topic(topic).await?;
        let mut answer = to_json(&view);
        answer["changed"] = json!(sent.is_some());
        answer["sent"] = json!(sent);
        console.answer(&with_deposit(answer, delivery), |_| {
            let mut lines = vec![timer::setting(&view)];
            lines.extend(view.timer.as_ref().map(|_| timer::risks()));
            let is_notes = view
                .talk
                .as_ref()
                .is_some_and(|talk| talk.with.pubkey == client.author());
            if !is_notes {
                lines.extend(delivery.map(|delivery| delivery.sentence()));
            }
            lines.join("\n")
        })
    })
    .await
}

fn to_json(view: &TopicView) -> Value {
    json!({
        "timer": view.timer,
        "timer_change": view.timer_change,
        "expired_unconfirmed": view.expired_unconfirmed,
    })
}
