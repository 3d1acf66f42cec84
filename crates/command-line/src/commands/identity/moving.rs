//! `kukuri identity move`: the keys of a profile go from one store to another.
//!
//! Owns what is said about it. The order that makes it all or nothing is
//! `kukuri_application::keys::move_keys`. A contradictory `keyring.store` does not stop it, since
//! this command is what resolves the contradiction.

use std::sync::Arc;

use kukuri_application::{
    keys::{MoveError, clear_leftovers, move_keys, open_or_create_keys},
    ports::{KeyStore, SecretVault, VaultError},
};
use kukuri_domain::words;
use kukuri_node::{Code, Failure, IdentityFile, config::KeyringStore, identity_file::KeyLocation};
use kukuri_terminal::{console::Console, failure, language::say};
use kukuri_wiring::{Place, Reason, keys};
use serde_json::json;

use super::hold;
use crate::{access::place_of, args::ProfileArgs};

pub(super) async fn run(
    args: &ProfileArgs,
    to: KeyringStore,
    console: Console,
) -> Result<(), Failure> {
    let place = place_of(args)?;
    if !has_keys(&place)? {
        return Err(no_keys(&place));
    }
    let _lock = hold(args, &place).await?;
    // Again, now that nobody else can change it.
    let (file, from) = match key_location(&place)? {
        KeyLocation::Recorded(file) => {
            let from = keys::vault(&place, &file, file.key_store, Reason::Move);
            (file, from)
        }
        KeyLocation::OldFile => record_old(&place).await?,
        KeyLocation::New(_) => return Err(no_keys(&place)),
    };
    if file.key_store == to {
        clear(&place, &file, from.as_ref()).await?;
        return say(console, to, false, &place);
    }
    let into = keys::vault(&place, &file, to, Reason::Move);
    let moved = move_keys(from.as_ref(), into.as_ref(), async || {
        let file = IdentityFile {
            key_store: to,
            ..file.clone()
        };
        file.write(&place.home).map_err(Into::into)
    });
    let moved = moved.await.map_err(|error| keys::of_move(&error))?;
    if let Some(source) = moved.leftover {
        let store = from.kind();
        let left = MoveError::Leftover { store, source };
        let error = say!("error: {message}", "エラー: {message}", message = "");
        let warning = say!("warning: {message}", "警告: {message}", message = "");
        console.remark(&say!(
            "{left}\n\
             kukuri uses the keys in the new store from now on. To remove the old copy, run the same command again.",
            "{left}\n\
             kukuri はこれから新しい場所の鍵を使います。残った古い写しを消すには、同じコマンドをもう一度実行してください。",
            left = failure::shown(&keys::of_move(&left))
                .trim_end()
                .replacen(&error, &warning, 1)
        ));
    }
    say(console, to, true, &place)
}

/// What a profile of an earlier version says from now on: it must be said before a key goes
/// anywhere.
async fn record_old(place: &Place) -> Result<(IdentityFile, Arc<dyn SecretVault>), Failure> {
    let file = IdentityFile::new(KeyringStore::File)?;
    let vault = keys::vault(place, &file, KeyringStore::File, Reason::Move);
    let found = open_or_create_keys(vault.as_ref(), false).await;
    let found = found.map_err(|error| keys::of_setup(vault.kind(), &error))?;
    let file = IdentityFile {
        keys: Some(keys::public_keys(&found)?),
        ..file
    };
    file.write(&place.home)?;
    Ok((file, vault))
}

fn has_keys(place: &Place) -> Result<bool, Failure> {
    Ok(!matches!(key_location(place)?, KeyLocation::New(_)))
}

fn key_location(place: &Place) -> Result<KeyLocation, Failure> {
    let recorded = keys::recorded(place)?.filter(|file| file.keys.is_some());
    let found = KeyLocation::find(recorded, keys::has_sealed_file(place), None);
    Ok(found?)
}

fn no_keys(place: &Place) -> Failure {
    let name = place.home.profile();
    let message = words!(
        "profile \"{name}\" has no keys to move",
        "プロファイル「{name}」には移す鍵がありません"
    );
    Failure::new(Code::NotFound, message).hint(
        "a new profile gets its keys in the store that keyring.store names",
        "新しいプロファイルの鍵は、keyring.store の場所に作られます",
    )
}

/// Removes what an interrupted move left in the store that is not used.
async fn clear(place: &Place, file: &IdentityFile, kept: &dyn SecretVault) -> Result<(), Failure> {
    let other = match file.key_store {
        KeyringStore::Os if keys::has_sealed_file(place) => KeyringStore::File,
        KeyringStore::Os => return Ok(()),
        KeyringStore::File => KeyringStore::Os,
    };
    let other = keys::vault(place, file, other, Reason::Move);
    match clear_leftovers(kept, other.as_ref()).await {
        // Where there is no keyring there is nothing in it.
        Err(MoveError::Leftover {
            store: KeyStore::Os,
            source: VaultError::Unavailable(_),
        }) => Ok(()),
        cleared => cleared.map_err(|error| keys::of_move(&error)),
    }
}

fn say(
    console: Console,
    store: KeyringStore,
    was_moved: bool,
    place: &Place,
) -> Result<(), Failure> {
    if let Some(chosen) = &place.settings.keyring.store
        && chosen.store != store
    {
        console.remark(&say!(
            "keyring.store ({origin}) still says '{store}': remove it, or the next command fails",
            "keyring.store（{origin}）はまだ '{store}' です。削除しないと、次のコマンドは失敗します",
            origin = chosen.origin,
            store = chosen.store.word()
        ));
    }
    if console.is_json {
        return console.json(&json!({ "key_store": store.word(), "moved": was_moved }));
    }
    let where_to = match store {
        KeyringStore::Os => say!("the system's keyring", "システムのキーリング"),
        KeyringStore::File => say!(
            "{home}/vault, encrypted with a passphrase",
            "{home}/vault（パスフレーズで暗号化したファイル）",
            home = place.shown_home()
        ),
    };
    console.text(&if was_moved {
        say!(
            "the keys are in {place} now",
            "鍵を移しました: {place}",
            place = where_to
        )
    } else {
        say!(
            "the keys are in {place} already",
            "鍵はすでにここにあります: {place}",
            place = where_to
        )
    })
}
