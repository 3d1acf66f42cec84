//! `kukuri topic link`, and joining by what the user typed: a name or a link.

use kukuri_application::{catalogue::problems::TopicProblem, views::TopicView};
use kukuri_domain::{
    TopicName, TopicRef,
    roster::{LINK_SCHEME, SecretKind},
    topic::{TopicLink, Visibility},
};
use kukuri_node::{Client, Failure};
use kukuri_terminal::{
    console::{Console, aside},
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

    /// Joins the topic. With `yes` it follows a link's founder without asking.
    pub async fn join(
        &self,
        client: &Client,
        console: Console,
        is_public: bool,
        yes: bool,
    ) -> Result<TopicView, Failure> {
        let view = match self {
            Self::Link(link) => {
                let view = client.join_link(&link.to_string(), is_public).await?;
                match link.founder {
                    Some(founder) => offer_founder(client, console, &view, founder, yes).await?,
                    None => view,
                }
            }
            Self::Name(topic, text) => {
                // Earlier versions joined such a text as a name, and a script may still name that topic.
                if is_meant_as_link(text) && !is_public && client.topic(topic).await.is_err() {
                    return Err(TopicProblem::DamagedLink.into());
                }
                client.join_topic(topic, is_public, Some(*text)).await?
            }
        };
        if view.visibility == Visibility::Public {
            for warning in list_title_warnings(client.topics().await, &view.name) {
                console.warn(&warning);
            }
        }
        Ok(view)
    }
}

/// Returns a warning for each private topic that the user sees under the name of the `public` one. They may have meant
/// that topic, but a title or a nickname finds none.
///
/// The topic is joined by now, so a list that cannot be read is a warning too, and does not fail the command.
fn list_title_warnings(topics: Result<Vec<TopicView>, Failure>, public: &TopicName) -> Vec<String> {
    let topics = match topics {
        Ok(topics) => topics,
        Err(failure) => {
            return vec![render::names::titles_not_compared(
                public,
                &failure.in_one_line(),
            )];
        }
    };
    let mut warnings = Vec::new();
    for topic in &topics {
        let shared = topic.shared_title.iter().map(|title| &title.text);
        let mut titles = shared.chain(&topic.title).chain(&topic.original_title);
        if topic.visibility == Visibility::Private
            && topic.name != *public
            && titles.any(|title| title.parse::<TopicName>().is_ok_and(|name| name == *public))
        {
            warnings.push(render::names::only_a_title(public, &topic.name));
        }
    }
    warnings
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_of_topics_that_cannot_be_read_is_a_warning() {
        let public: TopicName = "family".parse().expect("a name");
        let warnings =
            list_title_warnings(Err(Failure::unexpected("unreadable")), &public).concat();
        assert!(
            warnings.contains("#family") && warnings.contains("unreadable"),
            "{warnings}"
        );
    }
}
