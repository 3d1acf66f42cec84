//! `POST /api`: the requests of the control socket, and the page's commands beside them.

use std::sync::Arc;

use axum::{body::Body, extract::State, http::HeaderMap, response::Response};
use kukuri_application::{
    browsers::RequestKey,
    catalogue::{Language, causes::Cause, problems::NodeProblem},
    client::redact_deleted,
    ports::Crop,
    views::{BrowserId, BrowserView, PushForm},
};
use kukuri_bridge::{
    AppError,
    draft_files::FileChoice,
    requests::{self, FoundSecret},
    start::{self, AppState},
};
use kukuri_domain::{EventId, FileId, TopicRef};
use kukuri_node::{Failure, control::LINE_BYTES_MAX};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::{
    reply::{Refusal, read_json, reply},
    routes::{Site, random_name},
    session::{Session, node_name},
};

/// A browser's own session.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BrowserSession {
    /// The browser.
    pub browser: BrowserView,
    /// The name of the node's device.
    pub node_name: Option<String>,
    /// The key with which it subscribes to notifications, in base64url.
    pub push_key: String,
    /// The node's version.
    pub version: String,
    /// The origin of the app's host, if phones can use one.
    pub app_url: Option<String>,
    /// The size above which a video should not pass the node's relays unasked.
    pub relay_bytes_max: Option<u64>,
}

#[derive(Deserialize)]
struct RawRequest {
    method: String,
    #[serde(default)]
    params: Value,
    id: Option<String>,
}

macro_rules! commands {
    ($($name:literal $variant:ident { $($field:ident: $type:ty),* })*) => {
        #[derive(Deserialize)]
        #[serde(tag = "method", content = "params")]
        enum Command {
            $(#[serde(rename = $name)] $variant { $($field: $type),* },)*
        }

        /// The methods that a browser has beside the request table. The window has most of them too.
        pub const COMMANDS: &[&str] = &[$($name),*];
    };
}

commands! {
    "check_cause" CheckCause { shown: Option<Cause> }
    "confirm_events" ConfirmEvents { last_id: String }
    "detach" Detach { n: u64 }
    "download" Download { topic: TopicRef, file: FileId, name: Option<String> }
    "find_secret" FindSecret { text: String }
    "finish_first_start" FinishFirstStart { name: String, topics: Vec<String> }
    "get_peer_count" PeerCount { topic: Option<TopicRef> }
    "init_dht_discovery" WaitForDht {}
    "init_p2p" State {}
    "notifies" Notifies { topic: TopicRef, post: EventId }
    "play" Play { topic: TopicRef, file: FileId }
    "post_files" PostFiles { topic: TopicRef, text: String, reply_to: Option<EventId>, files: Vec<FileChoice>, timer_ms: Option<u64> }
    "rotate_topic_secret" Rotate { topic: TopicRef }
    "session" Session {}
    "set_photo" SetPhoto { topic: Option<TopicRef>, n: u64, crop: Crop }
    "set_push" SetPush { subscription: Option<PushForm> }
    "sign_out" SignOut {}
    "take_notices" TakeNotices { language: Language, with_text: bool }
    "test_push" TestPush {}
}

impl Command {
    fn topic(&self) -> Option<&TopicRef> {
        use Command::*;
        match self {
            Download { topic, .. } | PostFiles { topic, .. } | Rotate { topic } => Some(topic),
            Notifies { topic, .. } | Play { topic, .. } => Some(topic),
            PeerCount { topic } | SetPhoto { topic, .. } => topic.as_ref(),
            CheckCause { .. } | Detach { .. } | FindSecret { .. } | FinishFirstStart { .. } => None,
            WaitForDht {} | State {} | Session {} | SetPush { .. } | SignOut {} => None,
            ConfirmEvents { .. } | TakeNotices { .. } | TestPush {} => None,
        }
    }
}

pub(crate) async fn call(
    State(site): State<Arc<Site>>,
    _: Session,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Refusal> {
    let call: RawRequest = read_json(body, LINE_BYTES_MAX).await?;
    let Session(browser) = Session::of(&site, &headers).await?;
    let shared = site.clone();
    let answer = site.finish(async move { dispatch(&shared, &browser, call).await });
    Ok(reply(
        answer.await.map_err(AppError::from).flatten(),
        &headers,
    ))
}

async fn dispatch(site: &Site, browser: &BrowserId, call: RawRequest) -> Result<Value, AppError> {
    let RawRequest { method, params, id } = call;
    let params = if params.is_null() { json!({}) } else { params };
    let key = id.map(|id| RequestKey::new(browser.clone(), id));
    let key = key.transpose()?;
    if !COMMANDS.contains(&method.as_str()) {
        let request = requests::parse(&method, params)?;
        return Ok(site.client.call_for(browser, key.as_ref(), request).await?);
    }
    let command = serde_json::from_value(json!({ "method": method, "params": params }));
    let command: Command = command.map_err(|error| {
        let cause = error.to_string();
        AppError::of(NodeProblem::InvalidRequest { cause })
    })?;
    if let Some(topic) = command.topic() {
        site.client.refuse_devices_topic(topic).await?;
    }
    Box::pin(run(site, browser, key, command)).await
}

async fn run(
    site: &Site,
    browser: &BrowserId,
    key: Option<RequestKey>,
    command: Command,
) -> Result<Value, AppError> {
    let client = &site.client;
    let drafts = site.uploads.of(browser);
    Ok(match command {
        Command::CheckCause { shown } => json!(client.root_cause(shown).await?),
        Command::ConfirmEvents { last_id } => {
            let has_seen_all = site.news.ends_at(&last_id).await;
            json!(client.confirm_page(browser, has_seen_all).await?)
        }
        Command::Detach { n } => {
            drafts.detach(n);
            Value::Null
        }
        Command::Download { topic, file, name } => {
            json!(
                site.downloads
                    .offer(client, browser, topic, file, name)
                    .await?
            )
        }
        Command::FindSecret { text } => json!(FoundSecret::in_text(&text)),
        Command::FinishFirstStart { name, topics } => {
            start::begin(client, &name, &topics).await?;
            json!(state(site).await?)
        }
        Command::PeerCount { topic } => json!(client.peers_of(topic).await?.len()),
        Command::WaitForDht {} => json!(start::wait_for_dht(client).await?),
        Command::State {} => json!(state(site).await?),
        Command::Notifies { topic, post } => {
            let client = client.in_scope(kukuri_node::client::Scope::Circle);
            let views = client.notifications(topic, vec![post]).await?;
            json!(views.iter().any(|view| !view.is_old))
        }
        Command::Play { topic, file } => {
            json!(
                site.downloads
                    .offer_to_play(client, browser, topic, file)
                    .await?
            )
        }
        Command::PostFiles {
            topic,
            text,
            reply_to,
            files,
            timer_ms,
        } => {
            let key = key.map_or_else(|| RequestKey::new(browser.clone(), random_name()), Ok)?;
            let publish = |files| client.post_once(&key, &topic, &text, reply_to, files, timer_ms);
            match drafts.post_by(files, publish).await {
                Ok(post) => post,
                // The first try of a repeated request has used the files up.
                Err(error) => {
                    let mut post = json!(client.posted(&key).await?.ok_or(error)?);
                    redact_deleted(&mut post);
                    post
                }
            }
        }
        Command::Rotate { topic } => json!(client.rotate(topic).await?),
        Command::Session {} => json!(session(site, browser).await?),
        Command::SetPhoto { topic, n, crop } => {
            json!(drafts.set_photo(client, topic, n, crop).await?)
        }
        Command::SetPush { subscription } => json!(client.set_push(browser, subscription).await?),
        Command::SignOut {} => json!(client.sign_out(browser).await?),
        Command::TakeNotices {
            language,
            with_text,
        } => json!(client.take_notices(browser, language, with_text).await?),
        Command::TestPush {} => json!(client.test_push(browser).await?),
    })
}

async fn state(site: &Site) -> Result<AppState, Failure> {
    let status = site.client.status().await?;
    Ok(if start::is_unused(&status) {
        AppState::FirstStart {
            author: status.author,
            key_store: status.key_store,
            suggested: site.config.suggested_topics.clone(),
        }
    } else {
        AppState::Ready {
            status: Box::new(status),
            attached_to: None,
            topic: None,
        }
    })
}

async fn session(site: &Site, browser: &BrowserId) -> Result<BrowserSession, Failure> {
    Ok(BrowserSession {
        browser: site.client.browser(&browser.0).await?,
        node_name: node_name(site).await,
        push_key: site.client.push_key()?,
        version: site.client.profile().version.clone(),
        app_url: site.client.browsers().await?.app_url,
        relay_bytes_max: site.config.relay_bytes_max,
    })
}
