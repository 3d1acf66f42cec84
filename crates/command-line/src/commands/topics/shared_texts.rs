//! `kukuri topic title` and `kukuri topic description`

use std::time::Duration;

use kukuri_application::{
    catalogue::problems::TopicProblem, engine::topic_names::is_talk_name, views::TopicView,
};
use kukuri_domain::{EntryKey, TopicRef, shared_text::SharedText};
use kukuri_node::Failure;
use kukuri_terminal::render::shared_texts::setting;
use kukuri_wiring::Need;
use serde_json::{Value, json};

use crate::{
    args::{ProfileArgs, SharedTextArgs},
    commands::{
        sending::{Sending, Sent, with_deposit},
        with_client,
    },
};

pub(super) async fn run(
    args: &ProfileArgs,
    which: SharedText,
    options: &SharedTextArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    // If there is no such topic yet, the usual error would advise beginning it, which would not help.
    if matches!(&topic, TopicRef::Name(name) if is_talk_name(name)) {
        return Err(TopicProblem::TitleOfDirectMessage.into());
    }
    match options.text.as_deref().or(options.undo.then_some("")) {
        Some(text) => set(args, &topic, which, text, Duration::from_secs(options.wait)).await,
        None => show(args, &topic, which).await,
    }
}

async fn show(args: &ProfileArgs, topic: &TopicRef, which: SharedText) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let view = access.client().readable_topic(topic).await?;
        console.answer(&to_json(&view, which), |_| setting(&view, which))
    })
    .await
}

async fn set(
    args: &ProfileArgs,
    topic: &TopicRef,
    which: SharedText,
    text: &str,
    wait: Duration,
) -> Result<(), Failure> {
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        let mut sending = Sending::begin(access, topic, wait).await?;
        let mut sent = match which {
            SharedText::Title => client.set_title(topic, text).await?,
            SharedText::Description => client.set_description(topic, text).await?,
        };
        let mut delivery = None;
        if let Some(sent) = &mut sent {
            let write = Sent::Entry(EntryKey::new(which.key())?, sent.id);
            delivery = Some(sending.deliver(console, write, &mut sent.state).await?.1);
        }
        let view = client.topic(topic).await?;
        let mut answer = to_json(&view, which);
        answer["changed"] = json!(sent.is_some());
        answer["sent"] = json!(sent);
        console.answer(&with_deposit(answer, delivery), |_| {
            let mut lines = vec![setting(&view, which)];
            lines.extend(delivery.map(|delivery| delivery.sentence()));
            lines.join("\n")
        })
    })
    .await
}

fn to_json(view: &TopicView, which: SharedText) -> Value {
    let shared = view.shared_text(which);
    json!({
        "text": shared.map(|it| &it.text),
        "by": shared.map(|it| &it.by),
    })
}
