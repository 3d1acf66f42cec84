//! One machine of a fleet. It joins a topic by a shared secret, and prints the configuration that one person writes.
//!
//! Run it on every machine with `cargo run -p kukuri-wiring --example fleet -- TOPIC SECRET_FILE WRITER`, where WRITER
//! is a public key. It ends with Ctrl-C, or with an error if anybody else writes a key below `config/`.

use std::path::Path;

use kukuri_wiring::{
    AuthorId, Client, Failure, TopicName,
    client::{EntryWatch, Trusted, Watched},
    secret_file::read_secret,
};

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let arguments = Vec::from_iter(std::env::args().skip(1));
    let [topic, file, writer] = arguments.as_slice() else {
        return Err("usage: fleet TOPIC SECRET_FILE WRITER".into());
    };
    let topic: TopicName = topic.parse()?;
    let secret = read_secret(Path::new(file), |warning| eprintln!("{}", warning.en))?;
    let writer = AuthorId::parse(writer)?;
    let kukuri = kukuri_wiring::open("default").await?;
    let ended = tokio::select! {
        ended = follow_configuration(&kukuri, &topic, &secret, writer) => ended,
        _ = tokio::signal::ctrl_c() => Ok(()),
    };
    kukuri.close().await?;
    Ok(ended?)
}

async fn follow_configuration(
    kukuri: &Client,
    topic: &TopicName,
    secret: &str,
    writer: AuthorId,
) -> Result<(), Failure> {
    // Nobody else has to be online, and joining again changes nothing.
    let joined = kukuri.join_with_secret(topic, secret).await?.named();
    println!("joined #{joined} ({})", joined.id.short());
    let mut watch = EntryWatch::new("config/".to_owned());
    let mut changes = kukuri.watch_entries(&joined, &mut watch).await?;
    changes.trust_only(&[Trusted::Person(writer)]).await?;
    while let Some(item) = changes.next_item().await? {
        if let Watched::Change(entry, _) = item {
            println!("{:?} = {:?}", entry.key.as_str(), entry.value);
        }
    }
    Ok(())
}
