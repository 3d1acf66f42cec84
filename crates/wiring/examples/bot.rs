//! A bot that answers each "ping" in a topic, under its own profile `bot`.
//!
//! Run it with `cargo run -p kukuri-wiring --example bot -- TOPIC`, and end it with Ctrl-C.

use kukuri_wiring::{Client, Failure, TopicName, client::Followed};

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let topic: TopicName = std::env::args().nth(1).ok_or("usage: bot TOPIC")?.parse()?;
    let kukuri = kukuri_wiring::open("bot").await?;
    let ended = tokio::select! {
        ended = answer_pings(&kukuri, &topic) => ended,
        _ = tokio::signal::ctrl_c() => Ok(()),
    };
    kukuri.close().await?;
    Ok(ended?)
}

async fn answer_pings(kukuri: &Client, topic: &TopicName) -> Result<(), Failure> {
    kukuri.join(topic).await?;
    // With a saved cursor in place of `None`, it would also get what it has missed.
    let mut feed = kukuri.follow_posts(topic, None).await?;
    println!("listening in #{topic}");
    while let Some(item) = feed.next_item().await? {
        if let Followed::Post(post, ..) = item
            && post.text() == "ping"
        {
            kukuri.reply(topic, post.event.id(), "pong").await?;
        }
    }
    Ok(())
}
