//! `kukuri identity`: who this profile is, and the ways of its keys in and out.
//!
//! Owns the questions before a key leaves the profile in the clear or is replaced. Must never take
//! a secret as an argument, which other programs can read, and never echo one. Commands that open
//! the vault hold the profile's lock; `show` reads the profile's own file and holds nothing.

mod exporting;
mod importing;
mod moving;
mod naming;

use kukuri_application::{keys::open_or_create_keys, ports::KeyStore};
use kukuri_domain::AuthorId;
use kukuri_node::{Failure, PublicKeys};
use kukuri_terminal::{asking, console::Console, failure::in_one_line, language::say, text};
use kukuri_wiring::{
    Access, Need, Place,
    keys::{self, ProfileVault},
};
use serde::Serialize;

use crate::{
    access::{hold, place_of},
    args::{IdentityArgs, IdentityCommand, ProfileArgs},
    commands::files::photos,
};

/// Runs the command.
///
/// # Errors
/// [`Failure`] with its exit code.
pub async fn run(args: &ProfileArgs, options: &IdentityArgs) -> Result<(), Failure> {
    let console = Console::of_process(args.json);
    match &options.command {
        IdentityCommand::Show => show(args, console).await,
        IdentityCommand::Name(options) => naming::run(args, options).await,
        IdentityCommand::Photo(options) => photos::run(args, None, options).await,
        IdentityCommand::Export(options) => exporting::run(args, options, console).await,
        IdentityCommand::Import(options) => importing::run(args, options, console).await,
        IdentityCommand::Move { to } => moving::run(args, to.kind(), console).await,
    }
}

/// Who a profile is. The form of `identity show --json` is fixed.
#[derive(Debug, Serialize)]
struct Shown {
    pubkey: AuthorId,
    npub: String,
    /// What they call themselves, where the database knows it.
    name: Option<String>,
    device: String,
    peer_id: String,
    key_store: KeyStore,
}

impl Shown {
    fn new(keys: &PublicKeys, store: KeyStore) -> Self {
        Self {
            pubkey: keys.author,
            npub: keys.author.npub(),
            name: None,
            device: keys.device.to_string(),
            peer_id: keys.peer_id.to_string(),
            key_store: store,
        }
    }

    fn in_words(&self, place: &Place) -> String {
        let keys = match self.key_store {
            KeyStore::Os => say!("in the system's keyring", "システムのキーリング"),
            KeyStore::File => say!(
                "in {home}/vault, encrypted with a passphrase",
                "{home}/vault（パスフレーズで暗号化したファイル）",
                home = place.shown_home()
            ),
            KeyStore::Memory => say!("in memory", "メモリー"),
        };
        let name = match &self.name {
            Some(name) => say!(
                "name     {name}\n",
                "名前      {name}\n",
                name = text::one_line(name)
            ),
            None => String::new(),
        };
        name + &say!(
            "you are  {npub}\npubkey   {pubkey}\ndevice   {device}\npeer id  {peer}\nkeys     {keys}",
            "あなた    {npub}\n公開鍵    {pubkey}\nデバイス  {device}\nノード ID {peer}\n鍵の場所  {keys}",
            npub = self.npub,
            pubkey = self.pubkey,
            device = self.device,
            peer = self.peer_id,
            keys = keys
        )
    }
}

async fn show(args: &ProfileArgs, console: Console) -> Result<(), Failure> {
    let place = place_of(args)?;
    let recorded = keys::recorded(&place)?;
    let mut shown = match recorded.as_ref().and_then(|file| Some((file, file.keys?))) {
        Some((file, public)) => Shown::new(&public, file.key_store.kind()),
        None => show_unrecorded(&place).await?,
    };
    shown.name = own_name(&place, shown.pubkey, console).await;
    console.answer(&shown, |shown| shown.in_words(&place))
}

/// Who one is stands in the profile; a database that cannot be read costs no more than the name.
async fn own_name(place: &Place, author: AuthorId, console: Console) -> Option<String> {
    if !place.home.database().exists() {
        return None;
    }
    match name_of(place, author).await {
        Ok(name) => name,
        Err(failure) => {
            let why = in_one_line(&failure);
            console.remark(&say!(
                "kukuri could not read the name: {why}",
                "名前を読めませんでした: {why}",
                why = why
            ));
            None
        }
    }
}

async fn name_of(place: &Place, author: AuthorId) -> Result<Option<String>, Failure> {
    let access = Access::open(place, Need::Read, &|_, _| Ok(())).await?;
    let profile = access.client().profile_of(author).await;
    access.close().await?;
    Ok(profile?.author.name)
}

/// A profile of an earlier version: its vault knows, and is only read.
async fn show_unrecorded(place: &Place) -> Result<Shown, Failure> {
    let ProfileVault { vault, .. } = keys::existing(place)?;
    let found = open_or_create_keys(vault.as_ref(), false).await;
    let found = found.map_err(|error| keys::of_setup(vault.kind(), &error))?;
    Ok(Shown::new(&keys::public_keys(&found)?, vault.kind()))
}

/// Whether somebody typed the whole word.
async fn is_confirmed(question: String) -> Result<bool, Failure> {
    let ask = say!("Type yes to go on: ", "続けるには yes と入力してください: ");
    let answer = asking::ask(format!("{question}\n{ask}")).await?;
    Ok(answer.eq_ignore_ascii_case("yes"))
}

/// Runs what takes a second of a core, such as opening a sealed key.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Failure> {
    let done = tokio::task::spawn_blocking(work).await;
    done.map_err(Failure::unexpected)
}
