//! `kukuri web`, as types. Parsing and help only.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use kukuri_terminal::language::pick;

use super::after_help::{AfterHelp, Examples, Text};

pub(super) const WEB_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Your node serves the page of the desktop app. The browser holds no key, and works only while the node runs.\n\
         The port is open only while a browser is signed in, a code is open, or web.listen is set.",
        "ノードがデスクトップアプリと同じ画面を配信する。ブラウザーは鍵を持たず、ノードが動いている間だけ使える。\n\
         ポートが開くのは、ブラウザーがサインインしている間、コードが有効な間、web.listen を設定したときだけ。",
    ),
    Text(
        "Without a command, this prints a link for a browser on this machine. If no node runs, it runs one until Ctrl-C.",
        "コマンドを付けなければ、このデバイスのブラウザー用のリンクを表示する。ノードが動いていなければ、Ctrl-C まで動かす。",
    ),
    Examples(&[
        "kukuri web --open",
        "kukuri web add phone",
        "kukuri web list",
        "kukuri web remove phone",
    ]),
]);

const ADD_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "A node must be running. Scan the code with the phone, compare three words, and allow it here. A browser that\n\
         you allow reads and writes as you: show the code to nobody. It works once, for 10 minutes.",
        "ノードが動いている必要がある。スマートフォンでコードを読み取り、3 語を見比べて、ここで許可する。許可したブラウザーは\n\
         あなたとして読み書きできるので、コードは人に見せない。1 回限り、10 分間有効。",
    ),
    Text(
        "With web.app_url, the phone works from anywhere (see kukuri web site --help). Otherwise it must reach this\n\
         machine, as on the same Wi-Fi.",
        "web.app_url を設定してあれば、スマートフォンはどこからでも使える（kukuri web site --help を参照）。なければ、\n\
         同じ Wi-Fi などでこのデバイスに届く必要がある。",
    ),
    Examples(&[
        "kukuri web add phone",
        "kukuri web add laptop --lan",
        "kukuri web add tablet --yes --json",
    ]),
]);

const SITE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Upload the folder to a static host, at an https address of its own that has no path and serves nothing else.\n\
         Name that address in web.app_url. A phone then gets the app there, and reaches your node through a relay,\n\
         encrypted from end to end. Whoever controls the address could read and write as you.",
        "フォルダーを静的ホスティングにアップロードする。アドレスは、パスのない専用の https アドレスにして、ほかのものは置かない。\n\
         そのアドレスを web.app_url に設定する。スマートフォンはそこからアプリを取得し、リレー経由でノードにつながる。通信は\n\
         エンドツーエンドで暗号化される。そのアドレスを管理する人は、あなたとして読み書きできてしまう。",
    ),
    Examples(&["kukuri web site kukuri-site"]),
]);

const LIST_EXAMPLES: AfterHelp =
    AfterHelp(&[Examples(&["kukuri web list", "kukuri web list --json"])]);

const RENAME_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&["kukuri web rename phone kitchen"])]);

const REMOVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The browser loses its access at once, also if no node runs. It never held a key. Invites that it made stay\n\
         open unless you close them; on a terminal, kukuri asks.",
        "ブラウザーはすぐに使えなくなる。ノードが動いていなくてもよい。ブラウザーが鍵を持ったことはない。そのブラウザーで作った招待は、\n\
         閉じない限り有効なまま。ターミナルでは、閉じるかどうかを尋ねる。",
    ),
    Examples(&[
        "kukuri web remove phone",
        "kukuri web remove phone --close-invites",
        "kukuri web remove --all",
    ]),
]);

/// `kukuri web`
#[derive(Debug, Args)]
pub struct WebArgs {
    #[arg(help = pick(
        "Open the link in this machine's browser",
        "リンクをこのデバイスのブラウザーで開く",
    ))]
    #[arg(long)]
    pub open: bool,
    #[command(subcommand)]
    pub command: Option<WebCommand>,
}

/// What `kukuri web` does with the browsers.
#[derive(Debug, Subcommand)]
pub enum WebCommand {
    #[command(about = pick(
        "Sign in a phone or another browser, with a code",
        "コードでスマートフォンなどのブラウザーをサインインさせる",
    ))]
    #[command(after_help = ADD_EXAMPLES)]
    Add {
        #[arg(help = pick(
            "Your name for the browser; by default what it calls itself",
            "ブラウザーに付ける名前。省略するとブラウザーが名乗る名前になる",
        ))]
        name: Option<String>,
        #[arg(help = pick(
            "Let in the first browser that uses the code, and do not wait for it",
            "最初にコードを使ったブラウザーをそのまま許可する。サインインは待たない",
        ))]
        #[arg(long)]
        yes: bool,
        #[arg(help = pick(
            "Make a code for this machine's own address, even if web.app_url is set",
            "web.app_url を設定してあっても、このデバイスのアドレスで使うコードを作る",
        ))]
        #[arg(long)]
        lan: bool,
    },
    #[command(about = pick(
        "Write the files for a static host, with which phones work from anywhere",
        "スマートフォンをどこからでも使うための、静的ホスティング用のファイルを書き出す",
    ))]
    #[command(after_help = SITE_EXAMPLES)]
    Site {
        #[arg(help = pick(
            "A new folder, or the one with the files of an earlier version",
            "新しいフォルダー、または以前のバージョンのファイルがあるフォルダー",
        ))]
        dir: PathBuf,
    },
    #[command(about = pick(
        "List the browsers that are signed in",
        "サインイン中のブラウザーを一覧する",
    ))]
    #[command(after_help = LIST_EXAMPLES)]
    List,
    #[command(about = pick("Give a browser another name", "ブラウザーの名前を変える"))]
    #[command(after_help = RENAME_EXAMPLES)]
    Rename {
        #[arg(help = pick("The browser's name, or its id", "ブラウザーの名前または ID"))]
        browser: String,
        #[arg(help = pick("The new name of the browser", "ブラウザーの新しい名前"))]
        name: String,
    },
    #[command(about = pick(
        "Sign out a browser, for example that of a lost phone",
        "なくしたスマートフォンなどのブラウザーをサインアウトさせる",
    ))]
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove {
        #[arg(help = pick("The browser's name, or its id", "ブラウザーの名前または ID"))]
        #[arg(required_unless_present = "all")]
        browser: Option<String>,
        #[arg(help = pick(
            "Sign out every browser, and end all unused codes",
            "すべてのブラウザーをサインアウトし、未使用のコードも無効にします",
        ))]
        #[arg(long, conflicts_with = "browser")]
        all: bool,
        #[arg(help = pick(
            "Also close the invites that it made",
            "そのブラウザーで作った招待も取り消す",
        ))]
        #[arg(long)]
        close_invites: bool,
    },
}
