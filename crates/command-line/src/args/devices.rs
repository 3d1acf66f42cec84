//! `kukuri device`, as types. Parsing and help only.

use std::path::PathBuf;

use clap::Subcommand;
use kukuri_terminal::language::pick;

use super::after_help::{AfterHelp, Examples, Text};

pub(super) const DEVICE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Your devices share one account: the same name, topics and muted people.",
        "どのデバイスもあなたとして使えます。名前、トピック、ミュートした人は共通です。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri device add",
        "kukuri --profile phone device accept",
        "kukuri device list",
        "kukuri device remove phone",
    ]),
]);

const ADD_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "On the other device, run 'kukuri device accept' and paste the pairing code. Then compare three words, and allow\n\
         the device here. A code that goes into a file, a pipe or JSON gives your account to the first device that uses it.\n\
         It works once, for 10 minutes or until this command ends. Both devices need a common network or the internet.",
        "もう一方のデバイスで kukuri device accept を実行し、コードを貼り付けてください。その後、3 語を比べて、ここで\n\
         そのデバイスを許可します。ファイル、パイプ、JSON に出したコードでは、最初に使ったデバイスが確認なしで追加されます。\n\
         コードはデバイス 1 台のためのもので、10 分後か、このコマンドと共に\n\
         終わります。両方のデバイスに、共通のネットワークかインターネットが必要です。",
    ),
    Text(
        "A full device can invite, remove, add devices and make a complete backup. A limited one reads, writes and\n\
         lets invited people in. On a terminal, kukuri asks; a script gets a limited one.",
        "全機能のデバイスは、招待する、外す、デバイスを追加する、完全なバックアップを作ることができます。制限付きのデバイスは、\n\
         読み書きと、招待された人の受け入れだけができます。ターミナルでは kukuri が尋ね、スクリプトでは制限付きになります。",
    ),
    Examples(&[
        "kukuri device add",
        "kukuri device add --full --qr",
        "kukuri device add --limited --output server.code",
    ]),
]);

const ACCEPT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Make the code on a full device with 'kukuri device add'. The profile here is a new one, or one with the\n\
         same account, which keeps all its data. Stop its node first.",
        "コードは全機能のデバイスで kukuri device add を実行して作ります。ここでは新しいプロファイルか、同じアカウントの\n\
         プロファイルを使います。後者のデータはすべて残ります。先にそのノードを止めてください。",
    ),
    Examples(&[
        "kukuri device accept",
        "kukuri device accept phone.code",
        "kukuri --profile phone device accept phone.code",
    ]),
]);

const LIST_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "After you have removed a device, this also shows the checklist of what is left to do.",
        "デバイスを外した後は、残っている作業のチェックリストも表示します。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri device list",
        "kukuri device list --json",
    ]),
]);

const RENAME_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Only your own devices see the name.",
        "名前が見えるのは自分のデバイスだけです。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri device rename laptop",
        "kukuri device rename phone --device 3f3f3f3f",
    ]),
]);

const REMOVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The device keeps what it has read, and your account key. Somebody who gets into it may also find keys\n\
         of your private topics, so kukuri shows a checklist of what is left to do. Without --wiped, it asks\n\
         whether that is possible; with --yes, it assumes so. The same goes for owner keys, unless the device\n\
         was limited and never reported one.",
        "デバイスには、読んだものとあなたのアカウントの鍵が残ります。中を見られると非公開トピックの鍵も渡るおそれがあるので、\n\
         kukuri は残っている作業のチェックリストを表示します。--wiped がなければ、そのおそれがあるかを尋ねます。\n\
         --yes を付けると、あるものとして扱います。所有者の鍵についても同じですが、鍵を持ったことのない\n\
         制限付きのデバイスでは尋ねません。",
    ),
    Examples(&[
        "kukuri device remove phone",
        "kukuri device remove 3f3f3f3f --yes",
        "kukuri device remove phone --wiped",
    ]),
]);

/// `kukuri device`
#[derive(Debug, Subcommand)]
pub enum DeviceCommand {
    #[command(about = pick(
        "Make a pairing code for another device of yours, and wait for that device",
        "自分の別のデバイスのためのペアリングコードを作り、そのデバイスを待つ",
    ))]
    #[command(after_help = ADD_EXAMPLES)]
    Add {
        #[arg(help = pick(
            "Add a full device, which can invite, remove and make a complete backup",
            "全機能のデバイスを追加する。招待する、外す、完全なバックアップを作ることができる",
        ))]
        #[arg(long, conflicts_with = "limited")]
        full: bool,
        #[arg(help = pick(
            "Add a limited device, for example a server",
            "制限付きのデバイスを追加する。サーバーなどに向く",
        ))]
        #[arg(long)]
        limited: bool,
        #[arg(help = pick(
            "Also show the pairing code as a QR code, on standard error",
            "ペアリングコードを QR コードでも標準エラー出力に表示する",
        ))]
        #[arg(long)]
        qr: bool,
        #[arg(help = pick(
            "Write the code into this new file, which only you can read",
            "コードを、自分だけが読める新しいファイルに書く",
        ))]
        #[arg(long = "output", short, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    #[command(about = pick(
        "Pair this device, with a pairing code from another one of yours",
        "自分の別のデバイスのペアリングコードで、このデバイスを追加する",
    ))]
    #[command(after_help = ACCEPT_EXAMPLES)]
    Accept {
        #[arg(help = pick(
            "File with the pairing code; - is standard input; without it, kukuri asks on the terminal",
            "ペアリングコードのファイル。- は標準入力。省略するとターミナルで尋ねる",
        ))]
        from: Option<PathBuf>,
    },
    #[command(about = pick(
        "List your devices with the private topics that they can read",
        "自分のデバイスと、それぞれが読める非公開トピックを一覧にする",
    ))]
    #[command(after_help = LIST_EXAMPLES)]
    List {
        #[arg(help = pick(
            "End this topic's line of the checklist, if it waits only for devices or an admin, or the topic was left",
            "このトピックのチェックリストの項目を終了する（デバイスや管理者だけを待っている項目か、退出済みのトピックの項目）",
        ))]
        #[arg(long, value_name = "TOPIC")]
        end_line: Option<String>,
    },
    #[command(about = pick(
        "Name this device, or another one of yours",
        "このデバイスか、自分の別のデバイスに名前を付ける",
    ))]
    #[command(after_help = RENAME_EXAMPLES)]
    Rename {
        #[arg(help = pick("The new name of the device", "デバイスの新しい名前"))]
        name: String,
        #[arg(help = pick(
            "Another device than this one, by its name or its first 8 digits",
            "対象にする別のデバイス。名前か最初の 8 桁",
        ))]
        #[arg(long)]
        device: Option<String>,
    },
    #[command(about = pick(
        "Remove a device from all private topics for ever",
        "デバイスをすべての非公開トピックから永久に外す",
    ))]
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove {
        #[arg(help = pick(
            "Its name, or at least the first 8 digits that 'kukuri device list' shows",
            "デバイスの名前か、kukuri device list に出る最初の 8 桁以上",
        ))]
        device: String,
        #[arg(help = pick(
            "Nobody can get into the device: it was erased or destroyed",
            "デバイスは消去済みか壊れていて、誰にも中を見られない",
        ))]
        #[arg(long)]
        wiped: bool,
        #[arg(help = pick(
            "Owner keys of your topics were on the device",
            "デバイスにトピックの所有者の鍵があった",
        ))]
        #[arg(long, conflicts_with_all = ["wiped", "no_owner_keys"])]
        owner_keys: bool,
        #[arg(help = pick(
            "No owner key was on the device",
            "デバイスに所有者の鍵はなかった",
        ))]
        #[arg(long)]
        no_owner_keys: bool,
        #[arg(help = pick("Remove the device without a question", "尋ねずにデバイスを外す"))]
        #[arg(long)]
        yes: bool,
    },
}
