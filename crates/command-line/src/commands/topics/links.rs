//! `kukuri topic link`, and joining by what the user typed: a name or a link.

use kukuri_application::{
    catalogue::{
        Problem, Remedy,
        problems::{TopicProblem, TopicRemedy},
    },
    views::TopicView,
};
use kukuri_domain::{
    TopicRef,
    roster::{LINK_SCHEME, SecretKind},
    topic::{TopicLink, Visibility},
};
use kukuri_node::{Client, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    language::chosen,
    qr,
    references::post_ref,
    render,
};
use kukuri_wiring::Need;
use serde_json::json;

use crate::{
    args::ProfileArgs,
    commands::{community::offer_founder, with_client},
};

/// The argument of `join` and `topic join`.
pub enum Target<'a> {
    /// A name, and how it was spelled.
    Name(TopicRef, &'a str),
    /// A link to a public topic.
    Link(TopicLink),
}

impl<'a> Target<'a> {
    /// Reads the argument.
    pub fn parse(text: &'a str) -> Result<Self, Failure> {
        if let Ok(link) = text.parse() {
            return Ok(Self::Link(link));
        }
        match text.parse() {
            Ok(topic) => Ok(Self::Name(topic, text)),
            Err(_) if is_meant_as_link(text) => Err(TopicProblem::DamagedLink.into()),
            Err(error) => Err(error.into()),
        }
    }

    /// Joins the topic. With `yes` it asks neither whether a public topic is meant, nor whether to follow a link's
    /// founder.
    pub async fn join(
        &self,
        client: &Client,
        console: Console,
        is_public: bool,
        yes: bool,
    ) -> Result<TopicView, Failure> {
        match self {
            Self::Link(link) => {
                let view = client.join_link(&link.to_string(), is_public).await?;
                match link.founder {
                    Some(founder) => offer_founder(client, console, &view, founder, yes).await,
                    None => Ok(view),
                }
            }
            Self::Name(topic, text) => {
                // A profile may have a topic whose name begins like a link, which stays usable.
                if is_meant_as_link(text) && !is_public && client.topic(topic).await.is_err() {
                    return Err(TopicProblem::DamagedLink.into());
                }
                if !is_public && !yes {
                    confirm_public(client, topic).await?;
                }
                client.join_topic(topic, is_public, Some(*text)).await
            }
        }
    }
}

/// Asks before a typed name joins a public topic, if the user may have meant a private one. Without a terminal it
/// refuses, because standard input then has the messages and not the answer.
async fn confirm_public(client: &Client, topic: &TopicRef) -> Result<(), Failure> {
    let Err(failure) = client.check_join(topic).await else {
        return Ok(());
    };
    if let Some(Problem::Topic(TopicProblem::UnconfirmedPublicTopic { topic })) =
        failure.problem.as_deref()
        && has_terminal()
    {
        let remedy = failure.remedy.as_deref();
        let doubt =
            remedy.filter(|it| matches!(it, Remedy::Topic(TopicRemedy::UseOwnTopic { .. })));
        let doubt = doubt.map(|remedy| chosen(remedy.words()));
        if is_yes(&ask(render::names::join_public(topic, doubt)).await?) {
            return Ok(());
        }
    }
    Err(failure)
}

/// Whether a text has the start of a link and no invite in it.
fn is_meant_as_link(text: &str) -> bool {
    let start = text.trim_start().to_ascii_lowercase();
    let has_start = start.starts_with(LINK_SCHEME) || TopicLink::is_begun_in(text);
    has_start && SecretKind::in_text(text).is_none()
}

/// `kukuri topic link`
pub async fn link(
    args: &ProfileArgs,
    topic: &str,
    post: Option<&str>,
    has_qr: bool,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let post = post.map(post_ref).transpose()?;
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let view = client.topic(&topic).await?;
        if view.visibility == Visibility::Private {
            return Err(TopicProblem::NoLink { topic: view.name }.into());
        }
        let post = match post {
            Some(post) => Some(post.found(client, &topic, None).await?.event.id()),
            None => None,
        };
        let link = TopicLink {
            name: view.name,
            founder: view.founder.map(|founder| founder.pubkey),
            post,
        };
        let link = link.to_string();
        if has_qr {
            aside(&qr::code(&link)?);
        }
        console.answer(&json!({ "link": link }), |_| link.clone())
    })
    .await
}
