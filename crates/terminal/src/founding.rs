//! The link of a community and the words that announce it, for the chat and the commands alike.

use kukuri_application::views::{AuthorView, TopicView};
use kukuri_domain::topic::TopicLink;
use kukuri_node::{Client, Failure};

use crate::language::say;

/// The link to a topic, with the founder whom the user follows there.
pub fn link_of(topic: &TopicView) -> String {
    let link = TopicLink {
        name: topic.name.clone(),
        founder: topic.founder.as_ref().map(|founder| founder.pubkey),
        post: None,
    };
    link.to_string()
}

/// Makes the user the founder, welcomes these people, and posts the link if that is wanted.
pub async fn found(
    client: &Client,
    topic: &TopicView,
    people: &[AuthorView],
    posts_link: bool,
) -> Result<TopicView, Failure> {
    let keys = people.iter().map(|person| person.pubkey).collect();
    let announcement = posts_link.then(|| {
        say!(
            "I moderate this topic now. Open this link to see only welcomed people:",
            "このトピックのモデレーターになりました。このリンクを開くと、承認された人のメッセージだけが表示されます:"
        )
    });
    let named = topic.named();
    let found = client.found_community(&named, keys, None, announcement.as_deref());
    found.await
}
