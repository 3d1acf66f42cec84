//! The browsers that show this node.

use kukuri_application::views::{BrowserOffer, BrowserView, BrowsersView};
use kukuri_domain::UnixMs;

use super::figures::{duration, table};
use crate::{language::say, text};

/// `kukuri web add`
pub fn browser_offer(offer: &BrowserOffer) -> String {
    let mut lines = vec![
        offer.url.clone(),
        say!(
            "Open this link in the browser, or open {address} and type {code}.",
            address = offer.address,
            code = offer.code
        ),
        say!("A browser that you allow reads and writes as you. Show the code to nobody."),
    ];
    if let Some(fingerprint) = &offer.fingerprint {
        lines.push(say!(
            "The browser will warn of the certificate, which this node made itself. Its SHA-256 is:"
        ));
        lines.push(fingerprint.clone());
    }
    if offer.is_local {
        lines.push(say!("Only this machine reaches that address. For a phone, connect to a network, and set web.listen to 0.0.0.0:PORT or leave it out."));
    }
    lines.join("\n")
}

/// `kukuri web list`
pub fn browsers(list: &BrowsersView, now: UnixMs) -> String {
    let port = match &list.address {
        Some(url) => say!("the page is at {url}", url = url),
        None => say!("the port for browsers is closed"),
    };
    if list.browsers.is_empty() {
        let none = say!("no browser is signed in; to sign one in: kukuri web add");
        return format!("{none}\n{port}");
    }
    let row = |browser: &BrowserView| {
        let ago = duration(now.0.saturating_sub(browser.last_used_at.0));
        [
            browser.id.0.clone(),
            text::one_line(&browser.name),
            text::one_line(&browser.agent),
            match browser.is_online {
                true => say!("shows the page now"),
                false if browser.is_signed_out => say!("signed out"),
                false => say!("last used {time} ago", time = ago),
            },
            match browser.has_push {
                true => say!("gets notifications"),
                false => String::new(),
            },
        ]
    };
    let heading = [
        say!("id"),
        say!("name"),
        say!("browser"),
        say!("use"),
        String::new(),
    ];
    let rows = std::iter::once(heading).chain(list.browsers.iter().map(row));
    let mut lines = vec![table(&Vec::from_iter(rows)), String::new()];
    for browser in &list.browsers {
        if browser.is_signed_out && browser.open_invites > 0 {
            lines.push(say!(
                "open invites of a signed-out browser: {count}; to close them: kukuri web remove {id} --close-invites",
                count = browser.open_invites,
                id = browser.id.0
            ));
        }
        lines.extend(newcomers(browser));
    }
    lines.push(port);
    lines.join("\n")
}

/// A line for each person who joined by an invite of this browser.
fn newcomers(browser: &BrowserView) -> impl Iterator<Item = String> {
    browser.newcomers.iter().map(move |newcomer| {
        let name = newcomer.author.name.as_deref().map(text::one_line);
        let key = newcomer.author.pubkey.short();
        say!(
            "{who} joined #{topic} by an invite of \"{name}\"",
            who = name.map_or(key.clone(), |name| format!("{name} {key}")),
            topic = newcomer.topic,
            name = text::one_line(&browser.name)
        )
    })
}

/// The warning of `up` and `web add`.
pub fn browsers_kept_out() -> String {
    say!("warning: something keeps browsers out; to see what: kukuri doctor")
}

/// `kukuri web remove`, with the numbers of the codes that ended, and of the browsers' invites that were closed and
/// that stay open.
pub fn browsers_removed(
    removed: &[BrowserView],
    codes: usize,
    closed: usize,
    open: usize,
) -> String {
    let line = |browser: &BrowserView| {
        say!(
            "\"{name}\" is signed out",
            name = text::one_line(&browser.name)
        )
    };
    let mut lines = Vec::from_iter(removed.iter().map(line));
    if lines.is_empty() {
        lines.push(say!("no browser was signed in"));
    }
    lines.extend(removed.iter().flat_map(newcomers));
    if removed.iter().any(|browser| !browser.newcomers.is_empty()) {
        lines.push(say!(
            "they stay members until you remove them: kukuri topic remove NAME KEY"
        ));
    }
    if codes > 0 {
        lines.push(say!(
            "unused codes that have ended now: {count}",
            count = codes
        ));
    }
    if closed > 0 {
        lines.push(say!(
            "invites that were made there and are closed now: {count}",
            count = closed
        ));
    }
    if open > 0 {
        lines.push(say!("invites that were made there and are still open: {count}; to see them: kukuri topic invites NAME", count = open));
    }
    lines.join("\n")
}
