//! `kukuri mute`

use kukuri_application::views::AuthorView;
use kukuri_node::Failure;
use kukuri_terminal::{language::say, references::author_of, text};
use kukuri_wiring::Need;
use serde_json::json;

use super::with_client;
use crate::args::ProfileArgs;

/// `kukuri mute`
pub async fn mute(
    args: &ProfileArgs,
    who: Option<&str>,
    forgets_files: bool,
) -> Result<(), Failure> {
    let Some(who) = who else {
        return list(args).await;
    };
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let author = author_of(client, who).await?;
        let changed = client.mute(author.pubkey).await?;
        let mut answer = json!({ "muted": true, "changed": changed });
        let mut lines = vec![if changed {
            say!(
                "{author} is muted",
                "{author} をミュートしました",
                author = named(&author)
            )
        } else {
            say!(
                "{author} was muted already",
                "{author} はすでにミュートしています",
                author = named(&author)
            )
        }];
        if forgets_files {
            let files = client.forget_files_of(author.pubkey).await?;
            answer["forgotten_files"] = json!(files);
            lines.push(say!(
                "files of theirs that are forgotten now: {n}",
                "この人のファイルを {n} 個破棄しました",
                n = files
            ));
        }
        console.answer(&answer, |_| lines.join("\n"))?;
        // The mute has succeeded, so a failure here only loses the hint.
        let usage = client.file_usage().await.unwrap_or_default();
        if !forgets_files && usage.bytes > usage.own_bytes {
            console.advise(&say!(
                "to remove their files from this device too: kukuri mute {key} --forget-files",
                "この人のファイルもこのデバイスから破棄するには: kukuri mute {key} --forget-files",
                key = author.pubkey.short()
            ));
        }
        Ok(())
    })
    .await
}

/// `kukuri mute --undo`
pub async fn unmute(args: &ProfileArgs, who: &str) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        let author = author_of(access.client(), who).await?;
        let changed = access.client().unmute(author.pubkey).await?;
        console.answer(&json!({ "muted": false, "changed": changed }), |_| {
            if changed {
                say!(
                    "you see the messages of {author} again",
                    "{author} をまた表示します",
                    author = named(&author)
                )
            } else {
                say!(
                    "{author} was not muted",
                    "{author} はミュートしていません",
                    author = named(&author)
                )
            }
        })
    })
    .await
}

async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let muted = access.client().muted().await?;
        if console.is_json {
            return console.json(&json!({ "authors": muted }));
        }
        if muted.is_empty() {
            return console.text(&say!("nobody is muted", "ミュートしている人はいません"));
        }
        let lines: Vec<String> = muted.iter().map(named).collect();
        console.text(&lines.join("\n"))
    })
    .await
}

/// The key, and the name where one is known.
fn named(author: &AuthorView) -> String {
    let npub = author.pubkey.npub();
    match &author.name {
        Some(name) => format!("{npub} ({})", text::one_line(name)),
        None => npub,
    }
}
