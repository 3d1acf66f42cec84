//! `kukuri backup --auto`.
//!
//! The command opens the vault and makes the first backup itself, so that it works without a node, and
//! with a vault whose passphrase is typed. A running node is only told to read the settings again.

use std::path::Path;

use kukuri_application::{
    catalogue::problems::UserFileProblem, keys::of_passphrase, operations::Progress,
    ports::VaultError,
};
use kukuri_domain::words;
use kukuri_node::{Failure, control};
use kukuri_terminal::{console::Console, language::say, render, stopping::StopGuard, text};
use kukuri_wiring::{Place, Reason, archive::auto_backups};
use serde_json::json;

use crate::{commands::progress::watched, person::passphrase_from};

/// `kukuri backup --auto FOLDER`
pub(super) async fn switch_on(
    place: &Place,
    console: Console,
    folder: &Path,
    passphrase_file: Option<&Path>,
) -> Result<(), Failure> {
    let Some(parent) = folder.to_str() else {
        let file = folder.display().to_string();
        return Err(UserFileProblem::FileNameNotText { file }.into());
    };
    let source = passphrase_from(console, passphrase_file, folder, Reason::Backup);
    let passphrase = move || -> Result<_, Failure> {
        let failed = |error: VaultError| {
            of_passphrase(
                &error,
                words!(
                    "the backups need a passphrase",
                    "バックアップにはパスフレーズが必要です"
                ),
            )
        };
        let passphrase = source.for_replacing().map_err(failed)?;
        let refusal = source.check_text(&passphrase).map_err(failed).err();
        Ok((passphrase.into_bytes(), refusal))
    };
    let backups = auto_backups(place);
    let guard = StopGuard::watch()?;
    let switching = async |_: &Progress| backups.switch_on(parent, passphrase).await;
    let unlocked = watched(console, &guard, switching).await?;
    for remark in render::backup_folder_remarks(&backups.view_after(&unlocked)) {
        console.remark(&remark);
    }
    let node = tell_node(place).await;
    let making = watched(console, &guard, async |progress| {
        backups.make(&unlocked, progress).await
    });
    let made = making.await.map_err(|failure| {
        failure.detail(say!(
            "automatic backups are on, and a running node tries again",
            "自動バックアップは有効です。ノードが動いていれば再試行します"
        ))
    })?;
    let view = backups.view_after(&unlocked);
    console.answer(&json!({ "auto": view, "backup": made }), |_| {
        let mut lines = vec![
            say!(
                "automatic backups are on; they go to {folder}",
                "自動バックアップをオンにしました。保存先は {folder} です",
                folder = text::one_line(&view.folder)
            ),
            render::backup(&made),
        ];
        lines.extend(render::backup_files(made.files.as_ref()));
        lines.join("\n")
    })?;
    if let Some(warning) = render::missing_keys(&made.missing_keys) {
        console.remark(&warning);
    }
    console.remark(&match node {
        Node::Told => say!(
            "Your node makes one every day, and keeps the newest seven.",
            "ノードが毎日 1 つ作り、新しいほうから 7 つを残します。"
        ),
        Node::Absent => say!(
            "While your node runs, it makes one every day, and keeps the newest seven. Start it: kukuri up",
            "ノードが動いている間は毎日 1 つ作り、新しいほうから 7 つを残します。起動するには: kukuri up"
        ),
        Node::NotTold => say!(
            "Restart your node: the one that runs has not taken the new setting.",
            "動いているノードに新しい設定が伝わりませんでした。ノードを再起動してください。"
        ),
    });
    console.remark(&say!(
        "Keep the passphrase apart from this device: without it nobody can open the backups.",
        "パスフレーズはこのデバイスとは別の場所に保管してください。これがないと誰もバックアップを開けません。"
    ));
    Ok(())
}

/// `kukuri backup --auto --undo`
pub(super) async fn switch_off(place: &Place, console: Console) -> Result<(), Failure> {
    let backups = auto_backups(place);
    let switching = async |_: &Progress| backups.switch_off().await;
    let folder = watched(console, &StopGuard::watch()?, switching).await?;
    // A node that is not told finds the settings gone before its next backup.
    tell_node(place).await;
    console.answer(
        &json!({ "auto": null, "folder": folder }),
        |_| match &folder {
            Some(folder) => say!(
                "automatic backups are off; those in {folder} stay",
                "自動バックアップをオフにしました。{folder} にあるものは残ります",
                folder = text::one_line(folder)
            ),
            None => say!("automatic backups are off", "自動バックアップはオフです"),
        },
    )
}

/// Whether a running node knows the new settings.
enum Node {
    Told,
    Absent,
    /// It does not answer, or the request failed.
    NotTold,
}

async fn tell_node(place: &Place) -> Node {
    match control::attach(&place.home).await {
        Ok(None) => Node::Absent,
        Ok(Some(client)) => match client.reload_auto_backups().await {
            _ if client.is_brief() => Node::Absent,
            Ok(()) => Node::Told,
            Err(_) => Node::NotTold,
        },
        Err(_) => Node::NotTold,
    }
}

/// Whether reminders to make a backup are needless.
pub(crate) fn is_on(place: &Place) -> bool {
    matches!(auto_backups(place).view(), Ok(Some(_)))
}
