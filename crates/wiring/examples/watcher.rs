//! Prints each change of a topic's entries. It uses the running node of the default profile, or starts one.
//!
//! Run it with `cargo run -p kukuri-wiring --example watcher -- TOPIC`, and end it with Ctrl-C.

use kukuri_wiring::{Client, Failure, TopicName, views::TopicEvent};

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let topic: TopicName = std::env::args()
        .nth(1)
        .ok_or("usage: watcher TOPIC")?
        .parse()?;
    let kukuri = kukuri_wiring::open("default").await?;
    let ended = tokio::select! {
        ended = print_changes(&kukuri, &topic) => ended,
        _ = tokio::signal::ctrl_c() => Ok(()),
    };
    kukuri.close().await?;
    Ok(ended?)
}

async fn print_changes(kukuri: &Client, topic: &TopicName) -> Result<(), Failure> {
    kukuri.join(topic).await?;
    let mut events = kukuri.subscribe(topic).await?;
    println!("watching #{topic}");
    while let Some(event) = events.next().await {
        match event {
            // Others wrote the key and the value, so `{:?}` escapes them.
            TopicEvent::Entry { entry } => println!("{:?} = {:?}", entry.key.as_str(), entry.value),
            TopicEvent::Resync => println!("missed some changes; `Client::entries` lists them all"),
            _ => {}
        }
    }
    Ok(())
}
