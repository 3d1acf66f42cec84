//! The file servers of a mailbox: the question about them, their results, and why a post's files are not there.

use kukuri_application::views::{FileServerView, MailboxFiles, MailboxView};
use kukuri_domain::{UnixMs, mailbox::FileServerUrl};

use super::describe_error;
use crate::{
    language::say,
    render::{devices::join_with_and, figures::duration},
};

/// Appends to a question about a mailbox what its yes means for files, if it covers any `servers`.
pub fn with_file_servers(question: String, servers: &[FileServerUrl]) -> String {
    if servers.is_empty() {
        return question;
    }
    format!("{question}\n{}", file_consent(servers))
}

/// What file servers do, and what they learn.
pub fn file_consent(servers: &[FileServerUrl]) -> String {
    let hosts = Vec::from_iter(servers.iter().map(|url| url.host().to_owned()));
    say!(
        "Photos and files can wait on servers too, encrypted: {servers}.\n\
         Their owners cannot open them. They see your internet address, and each file's size and time.",
        "写真やファイルも、暗号化して次のサーバーに預けられます: {servers}\n\
         運営者は中身を開けませんが、あなたの IP アドレスと、各ファイルの大きさと時刻はわかります。",
        servers = join_with_and(&hosts)
    )
}

/// The question for a user whose mailbox is older than its file servers, with the commands that answer it.
pub(super) fn question(topic: &str, mailbox: &MailboxView) -> Option<String> {
    let servers = mailbox.unanswered_file_servers().iter();
    let urls = Vec::from_iter(servers.map(|it| it.url.clone()));
    (!urls.is_empty()).then(|| {
        let lines = [file_consent(&urls), super::answers(topic)];
        lines.join("\n").replace('\n', "\n  ")
    })
}

/// The lines about file servers on the mailbox's page.
pub(super) fn page(topic: &str, mailbox: &MailboxView, now: UnixMs) -> Vec<String> {
    let Some(files) = mailbox.files.as_ref().filter(|it| !it.servers.is_empty()) else {
        return Vec::new();
    };
    match files.is_accepted {
        None => Vec::from_iter(question(topic, mailbox)),
        Some(false) => vec![say!(
            "you have said no to file servers, so files wait for a meeting; to use them after all: kukuri topic mailbox {topic} --accept",
            "ファイルサーバーは使わない設定のため、ファイルは同時にオンラインになったときに届きます。やはり使うには: kukuri topic mailbox {topic} --accept",
            topic = topic
        )],
        Some(true) => {
            let head = say!("file servers:", "ファイルサーバー:");
            let servers = files.servers.iter();
            let servers = servers.map(|it| format!("  {}  {}", it.url, describe(it, now)));
            Vec::from_iter([head].into_iter().chain(servers))
        }
    }
}

fn describe(server: &FileServerView, now: UnixMs) -> String {
    let ago = |at: UnixMs| duration(now.0.saturating_sub(at.0));
    match (&server.failure, server.worked_at) {
        (Some(failure), _) => say!(
            "failed {time} ago: {why}",
            "{time}前にエラー: {why}",
            time = ago(failure.at),
            why = describe_error(&failure.error)
        ),
        (None, Some(at)) => say!("worked {time} ago", "{time}前に成功", time = ago(at)),
        (None, None) => say!("not used yet", "まだ使っていません"),
    }
}

/// The line while a command waits for file servers.
pub fn waiting_for_file_servers() -> String {
    say!(
        "waiting for the file servers (Ctrl-C leaves, nothing is lost)",
        "ファイルサーバーを待っています（Ctrl-C で終了しても何も失われません）"
    )
}

/// Why a post's files are not in the mailbox. `None` if they are, or if this device uses no file server.
pub fn files_not_deposited(files: MailboxFiles) -> Option<String> {
    let why = match files {
        MailboxFiles::InMailbox | MailboxFiles::Off => return None,
        MailboxFiles::Uploading => say!(
            "the upload has not finished",
            "アップロードが終わっていません"
        ),
        MailboxFiles::TooLarge => say!(
            "together they are larger than 100 MiB",
            "合計が 100 MiB を超えています"
        ),
        MailboxFiles::Paused => say!(
            "the mailbox is paused, or has not been read",
            "メールボックスが一時停止中か、まだ受信できていません"
        ),
        MailboxFiles::NoReader => say!(
            "nobody who lacks them uses your file servers",
            "まだ受け取っていない人の中に、同じファイルサーバーを使う人がいません"
        ),
        MailboxFiles::DailyLimit => say!(
            "they do not fit into today's limit for uploads",
            "今日のアップロードの上限を超えます"
        ),
        MailboxFiles::Failed => say!(
            "no file server has taken them",
            "どのファイルサーバーにも預けられませんでした"
        ),
    };
    Some(say!(
        "the files are not in the mailbox: {why}",
        "ファイルはメールボックスに入っていません: {why}",
        why = why
    ))
}
