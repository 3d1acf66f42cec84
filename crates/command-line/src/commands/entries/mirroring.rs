//! `kukuri kv mirror`, `kukuri kv mirrors`

use std::{convert::Infallible, time::Duration};

use kukuri_application::views::{MirrorState, TopicEvent};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{
    Client, Code, Failure,
    client::{
        Attempt, Cursor, Mirror, MirrorPlan, Scope,
        syncing::{Patience, Purpose, When},
    },
    platform,
};
use kukuri_terminal::{
    console::{Console, aside},
    render::mirrors as lines,
};
use kukuri_wiring::mirror::LinkedFolder;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::{KvTopic, exchange, key_of};
use crate::{
    args::{FollowArgs, MirrorArgs, ProfileArgs, SYNC_WAIT_SECS},
    commands::{
        following::{self, Halt, Outlet, Recreation},
        sending::EVENT_WAIT_SECS,
        sync, with_node,
    },
};

/// `kukuri kv mirror`
pub(super) async fn mirror(
    args: &ProfileArgs,
    topic: &str,
    options: MirrorArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let console = Console::of_process(args.json);
    let plan = MirrorPlan {
        key: key_of(&options.key)?,
        trusted: options.trust,
        check: options.check,
        reload: options.reload,
    };
    let link = kukuri_node::home::in_home_folder(&options.link);
    let mut mirror = Mirror::start(LinkedFolder::open(&link)?, plan).await?;
    // The service may start now. The reload may wait for that, so it comes afterwards.
    platform::tell_ready();
    recover(&mut mirror, console).await;
    let ended = if options.once {
        with_node(args, async |access, console| {
            apply_once(&mut mirror, access.client(), console, &topic).await
        })
        .await
    } else {
        let follow = async |client: &Client, outlet: &mut Outlet<Cursor>| {
            follow(&mut mirror, client, outlet, &topic).await
        };
        Box::pin(following::run(args, &FollowArgs::default(), follow)).await
    };
    // Ctrl-C may have come during a check.
    recover(&mut mirror, console).await;
    ended
}

async fn recover(mirror: &mut Mirror<LinkedFolder>, console: Console) {
    if let Err(failure) = mirror.recover().await {
        console.warn(&lines::reason(&failure));
    }
}

async fn follow(
    mirror: &mut Mirror<LinkedFolder>,
    client: &Client,
    outlet: &Outlet<Cursor>,
    named: &TopicRef,
) -> Result<Infallible, Halt> {
    let client = &client.in_scope(Scope::Plain);
    let console = outlet.console;
    // The last node may have ended during a check.
    recover(mirror, console).await;
    let view = client.topic(named).await?;
    let recreation = Recreation::of(client, named, &view, outlet);
    let mut last = Value::Null;
    let tell = |attempt: &Attempt| {
        let form = form_of(attempt);
        let is_news = match attempt {
            Attempt::Unchanged(_) => {
                form["revision"] != last["revision"] || last["error"].is_string()
            }
            _ => form != last,
        };
        // The mirror ends by itself when nobody reads its output.
        if is_news && let Err(failure) = console.answer(&form, |_| lines::attempt(attempt)) {
            aside(&failure.message);
        }
        last = form;
    };
    mirror.follow(client, &(&view.named()).into(), tell).await?;
    recreation.check_move(&TopicEvent::TopicLeft).await?;
    Err(following::topic_left(&view.named()).into())
}

async fn apply_once(
    mirror: &mut Mirror<LinkedFolder>,
    client: &Client,
    console: Console,
    topic: &TopicRef,
) -> Result<(), Failure> {
    let client = &client.in_scope(Scope::Plain);
    sync::before_read(client, console, topic.clone(), None).await?;
    let patience = Duration::from_secs(SYNC_WAIT_SECS);
    let attempt = mirror.apply(client, topic, patience).await?;
    // A report that reaches nobody now goes with the next sync.
    let patience = Patience::of(Some(EVENT_WAIT_SECS), 0);
    let reporting = client.sync_for(Purpose::Events, Some(topic.clone()), patience);
    reporting.await?;
    match attempt {
        Attempt::Refused(_, why) if why.code == Code::Untrusted => Err(why),
        Attempt::Refused(_, why) => Err(Failure {
            code: Code::Refused,
            ..why
        }),
        Attempt::Unwritten | Attempt::Unfetched(_) => {
            let message = words!(
                "no member has given this machine the folder",
                "このマシンには、まだどのメンバーからもフォルダーが届いていません"
            );
            Err(Failure::new(Code::Network, message))
        }
        _ => console.answer(&form_of(&attempt), |_| lines::attempt(&attempt)),
    }
}

fn form_of(attempt: &Attempt) -> Value {
    let (result, revision, error) = match attempt {
        Attempt::Unwritten => ("unwritten", None, None),
        Attempt::Unchanged(revision) => ("unchanged", Some(revision), None),
        Attempt::Applied(revision) => ("applied", Some(revision), None),
        Attempt::Unfetched(revision) => ("unfetched", Some(revision), None),
        Attempt::Refused(revision, why) => ("refused", Some(revision), Some(&why.message)),
    };
    json!({ "result": result, "revision": revision, "error": error })
}

/// `kukuri kv mirrors`
pub(super) async fn mirrors(
    args: &ProfileArgs,
    topic: &str,
    key: &str,
    wait: u64,
) -> Result<(), Failure> {
    let (topic, key): (TopicRef, _) = (topic.parse()?, key_of(key)?);
    with_node(args, async |access, console| {
        let kv = KvTopic::open(access.client(), console, &topic).await?;
        let began = Instant::now();
        let when = exchange::when(access, false, When::IfBehind);
        let patience = Patience::of(Some(wait), 0);
        sync::before_write(kv.client, console, &topic, when, patience).await?;
        let rest = patience.within.saturating_sub(began.elapsed());
        let view = kv.client.wait_for_mirrors(&topic, &key, rest).await?;
        let mut form = json!(view);
        (form["topic"], form["key"]) = (json!(kv.topic.name), json!(key));
        let render = kv.render(view.mirrors.iter().map(|it| &it.author)).await;
        console.answer(&form, |_| render.mirrors(&view, kv.client.now()))?;
        let revision = view.revision.short();
        if view.count(MirrorState::Refused) > 0 {
            let message = words!(
                "a machine has refused revision {revision}",
                "リビジョン {revision} を拒否したマシンがあります"
            );
            return Err(Failure::new(Code::Refused, message));
        }
        if !view.is_settled() {
            let message = words!(
                "the machines have not all confirmed revision {revision}",
                "すべてのマシンがリビジョン {revision} を適用したとは確認できていません"
            );
            return Err(Failure::new(Code::Network, message));
        }
        Ok(())
    })
    .await
}
