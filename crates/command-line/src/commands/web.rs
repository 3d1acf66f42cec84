//! `kukuri web`
//!
//! Must never leave a code open that nobody waits for, unless `--yes` asked for that.

mod opening;

use std::{path::Path, time::Duration};

use kukuri_application::{
    catalogue::problems::BrowserProblem,
    views::{BrowserOffer, BrowserView, HeardView, OfferState, WebReach},
};
use kukuri_domain::TopicRef;
use kukuri_node::{Client, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    heard,
    language::say,
    qr, render, text,
};
use kukuri_wiring::{Access, Need};
use serde_json::json;
use tokio::time::sleep;

use super::{join_topics, unless_interrupted, waiting, with_client, with_guard, with_node};
use crate::args::{ProfileArgs, WebArgs, WebCommand};

/// How often `web add` asks what has become of its code.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// Runs the command.
pub async fn run(args: &ProfileArgs, options: &WebArgs) -> Result<(), Failure> {
    match &options.command {
        None => serve(args, options.open).await,
        Some(_) if options.open => Err(BrowserProblem::OpenWithCommand.into()),
        Some(WebCommand::Add { name, yes, lan }) => add(args, name.as_deref(), *yes, *lan).await,
        Some(WebCommand::Site { dir }) => site(args, dir),
        Some(WebCommand::List) => list(args).await,
        Some(WebCommand::Rename { browser, name }) => rename(args, browser, name).await,
        Some(WebCommand::Remove {
            browser,
            close_invites,
            ..
        }) => remove(args, browser.as_deref(), *close_invites).await,
    }
}

async fn serve(args: &ProfileArgs, opens: bool) -> Result<(), Failure> {
    with_guard(args, Need::LastingNode, async |access, console, guard| {
        join_topics(access).await?;
        let offer = access
            .client()
            .add_browser(None, WebReach::Machine, false)
            .await?;
        console.remark(&say!(
            "This link signs in one browser as you, within 10 minutes:",
            "このリンクで、10 分以内にブラウザーを 1 つ、あなたとしてサインインできます:"
        ));
        console.answer(&offer, |offer| offer.url.clone())?;
        let has_own_node = access.own_node().is_some();
        if has_own_node {
            console.remark(&say!(
                "the page at {address} works while this command runs; Ctrl-C stops it",
                "{address} のページは、このコマンドが動いている間だけ使えます。Ctrl-C で止まります",
                address = offer.address
            ));
        }
        if opens {
            let opened = tokio::select! {
                opened = opening::open_in_browser(&offer) => opened,
                () = guard.asked() => return Ok(()),
            };
            // The error may repeat the link.
            if opened.is_err() {
                console.remark(&say!(
                    "no browser has opened the link; open it yourself",
                    "ブラウザーでリンクを開けませんでした。リンクを自分で開いてください"
                ));
            }
        }
        if has_own_node {
            guard.asked().await;
        }
        Ok(())
    })
    .await
}

fn site(args: &ProfileArgs, folder: &Path) -> Result<(), Failure> {
    let files = kukuri_wiring::write_site(folder)?;
    let folder = folder.display().to_string();
    let answer = json!({ "folder": folder, "files": files });
    Console::of_process(args.json).answer(&answer, |_| render::site_written(&folder, files))
}

async fn add(
    args: &ProfileArgs,
    name: Option<&str>,
    is_agreed: bool,
    is_lan: bool,
) -> Result<(), Failure> {
    with_guard(args, Need::Note, async |access, console, guard| {
        let client = access.client();
        let reach = if is_lan {
            WebReach::Network
        } else {
            WebReach::Anywhere
        };
        let offer = client.add_browser(name, reach, !is_agreed).await?;
        if !offer.is_anywhere {
            let observed = client.check_web().await?;
            if observed.is_some_and(|observed| observed.has_obstacle(client.now())) {
                console.remark(&render::browsers_kept_out());
            }
        }
        if is_agreed {
            return show(&offer, console);
        }
        let signed_in = async {
            if !has_terminal() {
                return Err(BrowserProblem::NobodyToAsk.into());
            }
            show(&offer, console)?;
            console.remark(&say!(
                "waiting for the browser, for 10 minutes (Ctrl-C ends the code)",
                "ブラウザーを 10 分間待ちます（Ctrl-C でコードを無効にします）"
            ));
            wait_for_browser(client, offer.id).await
        };
        let signed_in = unless_interrupted(guard, signed_in).await;
        let ended = client.answer_browser(offer.id, false).await;
        let browser = signed_in?;
        console.answer(&browser, |browser| {
            say!(
                "\"{name}\" is signed in; to end that: kukuri web remove {id}",
                "「{name}」がサインインしました。やめるには: kukuri web remove {id}",
                name = text::one_line(&browser.name),
                id = browser.id.0
            )
        })?;
        ended
    })
    .await
}

fn show(offer: &BrowserOffer, console: Console) -> Result<(), Failure> {
    if !console.is_json && !offer.is_local {
        aside(&qr::code(&offer.url)?);
    }
    console.answer(offer, render::browser_offer)
}

async fn wait_for_browser(client: &Client, offer: u32) -> Result<BrowserView, Failure> {
    loop {
        match client.browser_offer(offer).await? {
            OfferState::Waiting => sleep(LOOK_EVERY).await,
            OfferState::Asking { words, agent } => {
                aside(&say!(
                    "A browser asks to sign in. It calls itself {agent}.",
                    "ブラウザーがサインインを求めています。{agent} と名乗っています。",
                    agent = text::one_line(&agent)
                ));
                aside(&format!("\n    {}\n", render::safety_words(&words)));
                if !is_yes(
                    &ask(say!(
                        "Does it show these three words? Allow this browser? [y/N] ",
                        "同じ 3 語が出ていますか？ このブラウザーを許可しますか？ [y/N] "
                    ))
                    .await?,
                ) {
                    let refused = Failure::from(BrowserProblem::SignInRefused);
                    return Err(refused.hint(
                        "for a new code: kukuri web add",
                        "新しいコードを作るには: kukuri web add",
                    ));
                }
                client.answer_browser(offer, true).await?;
            }
            OfferState::SignedIn { browser } => return Ok(browser),
            OfferState::Ended => return Err(BrowserProblem::CodeEnded.into()),
        }
    }
}

async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let list = client.browsers().await?;
        console.answer(&list, |list| render::browsers(list, client.now()))
    })
    .await
}

async fn rename(args: &ProfileArgs, browser: &str, name: &str) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        let browser = access.client().rename_browser(browser, name).await?;
        console.answer(&browser, |browser| {
            say!(
                "the browser {id} is called {name} now",
                "ブラウザー {id} の名前を {name} にしました",
                id = browser.id.0,
                name = text::one_line(&browser.name)
            )
        })
    })
    .await
}

/// Signs out one browser; or all, and ends the codes. Only a node can close their invites.
async fn remove(args: &ProfileArgs, typed: Option<&str>, closes: bool) -> Result<(), Failure> {
    let mut meant = Vec::new();
    with_client(args, Need::Read, async |access, _| {
        meant = browsers_meant(access.client(), typed).await?;
        Ok(())
    })
    .await?;
    let work = async |access: &Access, console: Console| {
        let client = access.client();
        let ended = match typed {
            Some(_) => 0,
            None => client.end_browser_codes().await?,
        };
        let meant = browsers_meant(client, typed).await?;
        let open: usize = meant.iter().map(|browser| browser.open_invites).sum();
        let closes = closes || (open > 0 && has_terminal() && agrees_to_close(open).await?);
        let mut removed = Vec::new();
        for browser in meant {
            removed.push(client.remove_browser(&browser.id.0, closes).await?);
        }
        let (closed, open) = if closes { (open, 0) } else { (0, open) };
        let unheard = match closed {
            0 => Vec::new(),
            _ => still_unheard(access, console).await?,
        };
        let answer = json!({
            "removed": removed, "closed_invites": closed, "ended_codes": ended, "unheard": unheard,
        });
        let mut lines = vec![render::browsers_removed(
            &removed,
            ended,
            closed,
            open,
            unheard.is_empty(),
        )];
        for view in &unheard {
            lines.extend(heard::status_line(client, view).await);
        }
        console.answer(&answer, |_| lines.join("\n"))
    };
    if meant.iter().any(|browser| browser.open_invites > 0) {
        with_node(args, work).await
    } else {
        with_client(args, Need::Note, work).await
    }
}

/// Waits for the members to hear of this device's changes, and returns the topics in which none has.
async fn still_unheard(access: &Access, console: Console) -> Result<Vec<HeardView>, Failure> {
    let unheard = access.client().unheard().await?;
    let topics = unheard.iter();
    let topics = topics.map(|it| TopicRef::IdPrefix(it.topic_id.to_string()));
    waiting::until_heard(access, console, &Vec::from_iter(topics)).await;
    access.client().unheard().await
}

async fn browsers_meant(client: &Client, typed: Option<&str>) -> Result<Vec<BrowserView>, Failure> {
    Ok(match typed {
        Some(typed) => vec![client.browser(typed).await?],
        None => client.browsers().await?.browsers,
    })
}

async fn agrees_to_close(invites: usize) -> Result<bool, Failure> {
    let answer = ask(say!(
        "Open invites that were made in the browser: {count}. Close them too? [Y/n] ",
        "ブラウザーで作った有効な招待が {count} 件あります。これも取り消しますか？ [Y/n] ",
        count = invites
    ))
    .await?;
    Ok(answer.is_empty() || is_yes(&answer))
}
