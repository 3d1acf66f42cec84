//! The browsers that show this node.

use kukuri_application::views::{BrowserOffer, BrowserView, BrowsersView};
use kukuri_domain::UnixMs;

use super::{
    figures::{duration, table},
    mailbox::changed_by_browser,
};
use crate::{
    language::{chosen, say},
    text,
};

/// `kukuri web add`
pub fn browser_offer(offer: &BrowserOffer) -> String {
    let mut lines = vec![
        offer.url.clone(),
        if offer.is_anywhere {
            say!(
                "Open this link on the phone. It works from anywhere.\nThe app comes from {address}. Whoever controls that address could read and write as you.",
                "このリンクをスマートフォンで開いてください。どこからでも使えます。\nアプリは {address} から配信されます。このアドレスを管理する人は、あなたとして読み書きできてしまいます。",
                address = offer.address
            )
        } else {
            say!(
                "Open this link in the browser, or open {address} and type {code}.",
                "このリンクをブラウザーで開くか、{address} を開いて {code} と入力してください。",
                address = offer.address,
                code = offer.code
            )
        },
        say!(
            "A browser that you allow reads and writes as you. Show the code to nobody.",
            "許可したブラウザーは、あなたとして読み書きできます。コードは人に見せないでください。"
        ),
    ];
    if !offer.other_addresses.is_empty() {
        lines.push(say!(
            "If the phone does not reach that address, try: {others}",
            "スマートフォンからこのアドレスに届かないときは、次を試してください: {others}",
            others = offer.other_addresses.join("  ")
        ));
    }
    if let Some(fingerprint) = &offer.fingerprint {
        lines.push(say!(
            "The browser will warn of the certificate, which this node made itself. Its SHA-256 is:",
            "証明書はこのノードが自分で作ったものなので、ブラウザーが警告を出します。SHA-256 は次のとおりです:"
        ));
        lines.push(fingerprint.clone());
        lines.push(say!(
            "This way gives no notifications. For those, and for use away from home: kukuri web site --help",
            "この方法では通知が届きません。通知を受け取ったり外出先で使ったりするには: kukuri web site --help"
        ));
    }
    if offer.is_local {
        lines.push(say!(
            "Only this machine reaches that address. For a phone, connect to a network, and set web.listen to 0.0.0.0:PORT or leave it out.",
            "このアドレスには、このデバイスからしか届きません。スマートフォンから使うには、ネットワークにつなぎ、web.listen を 0.0.0.0:PORT にするか設定を外してください。"
        ));
    }
    if let Some(why) = &offer.why_not_anywhere {
        lines.push(say!(
            "Could not make a code that works from anywhere: {why}",
            "どこからでも使えるコードは作れませんでした: {why}",
            why = text::one_line(&chosen(why.clone()))
        ));
    }
    lines.join("\n")
}

/// `kukuri web site`
pub fn site_written(folder: &str, files: usize) -> String {
    say!(
        "wrote {files} files to {folder}\n\
         1. Upload them to a static host, at an https address without a path. It must serve nothing else.\n\
         2. Set web.app_url to that address, and restart kukuri.\n\
         3. Check it with kukuri doctor, and sign in a phone with kukuri web add.\n\
         Whoever controls that address could read and write as you. Never give it up while a phone uses it.",
        "{folder} に {files} 個のファイルを書き出しました\n\
         1. パスのない https アドレスの静的ホスティングにアップロードします。そこにはほかのものを置かないでください。\n\
         2. web.app_url にそのアドレスを設定して、kukuri を起動し直します。\n\
         3. kukuri doctor で確認し、kukuri web add でスマートフォンをサインインさせます。\n\
         このアドレスを管理する人は、あなたとして読み書きできてしまいます。スマートフォンが使っている間は手放さないでください。",
        files = files,
        folder = text::one_line(folder)
    )
}

/// `kukuri web list`
pub fn browsers(list: &BrowsersView, now: UnixMs) -> String {
    let port = list
        .address
        .as_ref()
        .map(|url| say!("the page is at {url}", "ページのアドレス: {url}", url = url));
    let host = list.app_url.as_ref().map(|url| {
        say!(
            "from anywhere, the app is at {url}",
            "どこからでも使うアプリのアドレス: {url}",
            url = url
        )
    });
    let port = match (port, host) {
        (Some(port), Some(host)) => format!("{port}\n{host}"),
        (Some(line), None) | (None, Some(line)) => line,
        (None, None) => say!(
            "the port for browsers is closed",
            "ブラウザー用のポートは閉じています"
        ),
    };
    if list.browsers.is_empty() {
        let none = say!(
            "no browser is signed in; to sign one in: kukuri web add",
            "サインイン中のブラウザーはありません。サインインさせるには: kukuri web add"
        );
        return format!("{none}\n{port}");
    }
    let row = |browser: &BrowserView| {
        let ago = duration(now.0.saturating_sub(browser.last_used_at.0));
        [
            browser.id.0.clone(),
            text::one_line(&browser.name),
            if browser.is_anywhere {
                say!(
                    "{agent}, anywhere",
                    "{agent}、どこからでも",
                    agent = text::one_line(&browser.agent)
                )
            } else {
                text::one_line(&browser.agent)
            },
            if browser.is_online {
                say!("shows the page now", "いま表示中")
            } else if browser.is_signed_out {
                say!("signed out", "サインアウト済み")
            } else {
                say!("last used {time} ago", "最後の利用は {time} 前", time = ago)
            },
            if push_error(browser).is_some() {
                say!("notifications fail", "通知に失敗")
            } else if browser.has_push {
                say!("gets notifications", "通知あり")
            } else {
                String::new()
            },
        ]
    };
    let heading = [
        say!("id", "識別子"),
        say!("name", "名前"),
        say!("browser", "ブラウザー"),
        say!("use", "利用"),
        String::new(),
    ];
    let rows = std::iter::once(heading).chain(list.browsers.iter().map(row));
    let mut lines = vec![table(&Vec::from_iter(rows)), String::new()];
    for browser in &list.browsers {
        if browser.is_signed_out && browser.open_invites > 0 {
            lines.push(say!(
                "open invites of a signed-out browser: {count}; to close them: kukuri web remove {id} --close-invites",
                "サインアウト済みのブラウザーの有効な招待: {count} 件。取り消すには: kukuri web remove {id} --close-invites",
                count = browser.open_invites,
                id = browser.id.0
            ));
        }
        if let Some((at, error)) = push_error(browser) {
            lines.push(say!(
                "the last notification to \"{name}\" failed {time} ago: {error}; for help: kukuri doctor",
                "「{name}」への最後の通知（{time} 前）を送れませんでした: {error}。対処するには: kukuri doctor",
                name = text::one_line(&browser.name),
                time = duration(now.0.saturating_sub(at.0)),
                error = text::one_line(error)
            ));
        }
        lines.extend(newcomers(browser));
        lines.extend(open_in_left(browser));
        if browser.is_signed_out {
            lines.extend(mailbox_changes(browser));
        }
    }
    lines.push(port);
    lines.join("\n")
}

/// When and why the last notification of a browser failed.
fn push_error(browser: &BrowserView) -> Option<(UnixMs, &str)> {
    let last = browser.last_push.as_ref()?;
    Some((last.at, last.error.as_deref()?))
}

/// A line for each person who joined by an invite of this browser.
fn newcomers(browser: &BrowserView) -> impl Iterator<Item = String> {
    browser.newcomers.iter().map(move |newcomer| {
        let name = newcomer.author.name.as_deref().map(text::one_line);
        let key = newcomer.author.pubkey.short();
        say!(
            "{who} joined #{topic} by an invite of \"{name}\"",
            "{who} が「{name}」の招待で #{topic} に参加しました",
            who = name.map_or(key.clone(), |name| format!("{name} {key}")),
            topic = newcomer.topic,
            name = text::one_line(&browser.name)
        )
    })
}

/// A line for each topic in which this device cannot close an invite of this browser.
fn open_in_left(browser: &BrowserView) -> impl Iterator<Item = String> {
    browser.open_in_left.iter().map(move |topic| {
        say!(
            "warning: \"{name}\" made an invite to #{topic}, which you are no longer in. This device cannot close it, or see who has used it since. Tell an admin there",
            "警告: 「{name}」で #{topic} への招待が作られましたが、あなたはもうそのトピックにいません。このデバイスでは取り消すことも、その後だれが使ったかを知ることもできません。管理者に伝えてください",
            name = text::one_line(&browser.name),
            topic = topic
        )
    })
}

/// What this browser has changed of each mailbox.
fn mailbox_changes(browser: &BrowserView) -> impl Iterator<Item = String> {
    let changes = browser.mailboxes.iter();
    changes.map(move |change| changed_by_browser(&browser.name, &browser.id.0, change))
}

/// The warning of `up` and `web add`.
pub fn browsers_kept_out() -> String {
    say!(
        "warning: something keeps browsers out; to see what: kukuri doctor",
        "警告: ブラウザーが接続できない状態です。原因を調べるには: kukuri doctor"
    )
}

/// `kukuri web remove`, with the numbers of the codes that ended, and of the browsers' invites that were closed and
/// that stay open.
pub fn browsers_removed(
    removed: &[BrowserView],
    codes: usize,
    closed: usize,
    open: usize,
    is_heard: bool,
) -> String {
    let line = |browser: &BrowserView| {
        say!(
            "\"{name}\" is signed out",
            "「{name}」をサインアウトさせました",
            name = text::one_line(&browser.name)
        )
    };
    let mut lines = Vec::from_iter(removed.iter().map(line));
    if lines.is_empty() {
        lines.push(say!(
            "no browser was signed in",
            "サインイン中のブラウザーはありませんでした"
        ));
    }
    lines.extend(removed.iter().flat_map(newcomers));
    if removed.iter().any(|browser| !browser.newcomers.is_empty()) {
        lines.push(say!(
            "they stay members until you remove them: kukuri topic remove NAME KEY",
            "外すまではメンバーのままです。外すには: kukuri topic remove NAME KEY"
        ));
    }
    lines.extend(removed.iter().flat_map(open_in_left));
    lines.extend(removed.iter().flat_map(mailbox_changes));
    if codes > 0 {
        lines.push(say!(
            "unused codes that have ended now: {count}",
            "無効にした未使用のコード: {count} 件",
            count = codes
        ));
    }
    if closed > 0 {
        lines.push(if is_heard {
            say!(
                "invites that were made there and are closed now: {count}",
                "そこで作った招待を {count} 件取り消しました",
                count = closed
            )
        } else {
            say!(
                "invites that were made there and are closed on this device: {count}; members who have not heard of it still let people in",
                "そこで作った招待を、このデバイスで {count} 件取り消しました。まだ知らないメンバーは、その招待で人を入れてしまいます",
                count = closed
            )
        });
    }
    if open > 0 {
        lines.push(say!(
            "invites that were made there and are still open: {count}; to see them: kukuri topic invites NAME",
            "そこで作った招待が {count} 件、有効なまま残っています。確認するには: kukuri topic invites NAME",
            count = open
        ));
    }
    lines.join("\n")
}
