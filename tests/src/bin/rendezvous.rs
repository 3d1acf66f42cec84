//! The cases of `kukuri_harness::rendezvous` for the tests, which are built without the bench.

use anyhow::ensure;
use clap::Parser;
use kukuri_harness::{
    rendezvous::{RendezvousArgs, measure},
    script::{NodeArgs, serve},
    trace,
};

#[derive(Parser)]
enum Role {
    /// Members find each other on real libtorrent nodes
    Rendezvous(RendezvousArgs),
    /// One such member, driven by lines of JSON
    Node(Box<NodeArgs>),
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    trace::to_stderr();
    match Role::parse() {
        Role::Rendezvous(args) => ensure!(measure(&args).await?, "a target was missed"),
        Role::Node(args) => serve(&args).await?,
    }
    Ok(())
}
