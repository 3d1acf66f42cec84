//! Prints each change of a topic's entries. It uses the running node of the default profile, or starts one.
//!
//! Run it with `cargo run -p kukuri-wiring --example watcher -- TOPIC`, and end it with Ctrl-C.

use kukuri_wiring::{
    Client, Failure, TopicName,
    client::{EntryWatch, Watched},
};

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
    let mut watch = EntryWatch::default();
    kukuri.skip_present_entries(topic, &mut watch).await?;
    let mut changes = kukuri.watch_entries(topic, &mut watch).await?;
    while let Some(item) = changes.next_item().await? {
        match item {
            // Others wrote the key and the value, so `{:?}` escapes them.
            Watched::Change(entry, _) => println!("{:?} = {:?}", entry.key.as_str(), entry.value),
            Watched::CaughtUp => println!("watching #{topic}"),
            Watched::Event(_) => {}
        }
    }
    Ok(())
}
