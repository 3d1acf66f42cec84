//! `kukuri profile`

use kukuri_node::Failure;
use kukuri_terminal::{references::author_of, render};
use kukuri_wiring::Need;

use super::with_client;
use crate::args::ProfileArgs;

/// `kukuri profile`
pub async fn profile(args: &ProfileArgs, who: Option<&str>) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let author = match who {
            Some(who) => author_of(client, who).await?.pubkey,
            None => client.author(),
        };
        let person = client.person(author).await?;
        console.answer(&person, |person| {
            render::person(person, author == client.author())
        })
    })
    .await
}
