//! The arguments of `kukuri kv mirror`, `mirrors` and `revert`.

use std::path::PathBuf;

use clap::Args;
use kukuri_application::client::{Earlier, Trusted};
use kukuri_domain::UnixMs;
use kukuri_terminal::{input::parse_time, language::pick};

use super::{
    after_help::{AfterHelp, Examples, Text},
    entries::trusted,
};

/// What is mirrored, and where.
#[derive(Debug, Clone, Args)]
pub struct MirrorArgs {
    #[arg(help = pick(
        "The key that 'kv put --dir' writes",
        "'kv put --dir' で書き込むキー",
    ))]
    pub key: String,
    #[arg(help = pick(
        "The symbolic link through which your service reads the folder",
        "サービスがフォルダーを読むときに使うシンボリックリンク",
    ))]
    pub link: PathBuf,
    #[arg(help = pick(
        "Apply only what WHO has written: admins, or a public key; may be repeated",
        "WHO が書いたものだけを適用する。WHO は admins か公開鍵。繰り返し指定できる",
    ))]
    #[arg(long, value_name = "WHO", value_parser = trusted, required = true)]
    pub trust: Vec<Trusted>,
    #[arg(help = pick(
        "Run this in the shell after switching the link, and switch back if it fails",
        "リンクを切り替えたあと、これをシェルで実行する。失敗すれば元に戻す",
    ))]
    #[arg(long, value_name = "CMD")]
    pub check: Option<String>,
    #[arg(help = pick(
        "Run this in the shell after the check; if it fails, switch back and run it again",
        "チェックのあと、これをシェルで実行する。失敗すれば元に戻し、もう一度実行する",
    ))]
    #[arg(long, value_name = "CMD")]
    pub reload: Option<String>,
    #[arg(help = pick(
        "Sync, apply and exit: with 5 if no member answers or the archive does not come, with 9 if it is refused",
        "同期して適用し、終了する。メンバーが応答しないかアーカイブが届かなければ終了コード 5、拒否すれば 9",
    ))]
    #[arg(long)]
    pub once: bool,
}

/// The revision or the time that `kv revert` is given.
pub(super) fn earlier(text: &str) -> Result<Earlier, &'static str> {
    let at = parse_time(text).map(|at| UnixMs(u64::try_from(at.timestamp_millis()).unwrap_or(0)));
    let revision = text.parse().ok().map(Earlier::Revision);
    revision.or(at.map(Earlier::At)).ok_or_else(|| {
        pick(
            "expected at least 8 digits of a revision, or a time such as 2026-11-21T09:00:00Z",
            "リビジョンの先頭 8 桁以上か、2026-11-21T09:00:00Z のような時刻を指定してください",
        )
    })
}

pub(super) const MIRROR_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri unpacks each new revision into a folder beside LINK, lays hosts/NAME/ over the rest, where NAME is\n\
         this account's name, and switches LINK to it. Each command gets 60 seconds. A revision that is refused\n\
         changes nothing, and the mirror goes on. At its start, it points LINK at the last good revision.",
        "kukuri は新しいリビジョンを LINK の隣のフォルダーに展開し、hosts/NAME/（NAME はこのアカウントの名前）を\n\
         その上に重ねてから、LINK を切り替える。各コマンドの制限時間は 60 秒。拒否したリビジョンは何も変えず、\n\
         ミラーは動き続ける。起動時には、LINK を最後に成功したリビジョンに戻す。",
    ),
    Examples(&[
        "kukuri kv mirror lab site /etc/nginx/fleet --trust admins --check 'nginx -t' --reload 'nginx -s reload'",
    ]),
]);

pub(super) const MIRRORS_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "A machine is current, behind (it lacks the archive), refused, or silent (it has said nothing about this\n\
         revision). The exit code is 9 if one has refused, and 5 if one is not current in time.",
        "マシンの状態は、最新、遅れ（アーカイブが未着）、拒否、応答なし（このリビジョンについて報告がない）の\n\
         いずれか。拒否したマシンがあれば終了コードは 9、時間内に最新にならないマシンがあれば 5 になる。",
    ),
    Examples(&["kukuri kv mirrors lab site --wait 30"]),
]);

pub(super) const REVERT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The earlier value is written in your name, as a new revision that does not expire. 'history' lists the\n\
         revisions. A time names the value that the key had then, and only one that you wrote.",
        "以前の値を、自分の名前で、期限のない新しいリビジョンとして書き込む。リビジョンの一覧は history で見られる。\n\
         時刻を指定すると、その時点の値に戻す。ただし自分が書いた値に限る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv get lobby config/colour --revision > good",
        "kukuri kv put lobby config/colour pink",
        "kukuri kv revert lobby config/colour \"$(cat good)\"",
    ]),
]);
