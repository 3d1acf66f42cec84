//! Founding and following a community, and naming its people, for the chat and the commands alike.

use kukuri_application::views::{AuthorView, NamedTopic, TopicView};
use kukuri_domain::{AuthorId, TopicRef, circle::CircleRole, topic::TopicLink};
use kukuri_node::{Client, Code, Failure};

use crate::{language::say, references::author_of, render::community as lines};

/// The link to a topic, with the founder whom the user follows there.
pub fn link_of(topic: &TopicView) -> String {
    let link = TopicLink {
        name: topic.name.clone(),
        founder: topic.founder.as_ref().map(|founder| founder.pubkey),
        post: None,
    };
    link.to_string()
}

/// Makes the user the founder, approves these people, and posts the link if `posts_link` is set.
/// With `inherits`, the earlier founder's page and hidden people stay.
pub async fn found(
    client: &Client,
    topic: &TopicView,
    people: &[AuthorView],
    inherits: bool,
    posts_link: bool,
) -> Result<TopicView, Failure> {
    let keys = people.iter().map(|person| person.pubkey).collect();
    let announcement = posts_link.then(|| {
        say!(
            "I moderate this topic now. Open this link to see only approved people:",
            "このトピックのモデレーターになりました。このリンクを開くと、承認された人のメッセージだけが表示されます:"
        )
    });
    let named = topic.named();
    let found = client.found_community(&named, keys, None, announcement.as_deref(), inherits);
    found.await
}

/// What following this founder means, and who else says that they have founded the topic.
pub async fn question(
    client: &Client,
    topic: &TopicView,
    founder: AuthorId,
) -> Result<String, Failure> {
    let author = client.profile_of(founder).await?.author;
    let before = topic.founder.as_ref();
    let mut text = lines::consequences(&topic.name, &author, before, client.author());
    let founders = client.founders(&topic.named()).await?;
    let mut keys = founders.iter().map(|it| it.author.pubkey);
    if keys.any(|key| key != founder && Some(key) != before.map(|it| it.pubkey)) {
        text.push('\n');
        text += &lines::founders(&topic.name, &founders, client.now());
    }
    Ok(text)
}

/// Returns a line for each founder who has approved the user, in a topic where the user follows
/// nobody.
pub async fn offers(client: &Client, topic: &NamedTopic) -> Vec<String> {
    // An offer is only a hint, and is in the inbox too.
    let founders = client.founders(topic).await.unwrap_or_default();
    let offered = founders.iter().filter(|founder| founder.is_offered);
    offered
        .map(|founder| lines::offer(&topic.name, &founder.author))
        .collect()
}

/// Finds the person whom a moderator has named. If the name fits several, the failure lists each
/// one's role in this topic.
pub async fn person_in(
    client: &Client,
    topic: impl Into<TopicRef>,
    who: &str,
) -> Result<AuthorView, Failure> {
    let mut failure = match author_of(client, who).await {
        Err(failure) if failure.code == Code::Ambiguous => failure,
        found => return found,
    };
    let topic = topic.into();
    let mut remarks = Vec::new();
    for member in client.circle_members(&topic).await? {
        remarks.push((member.author.pubkey, lines::role(member.role)));
    }
    for one in client.newcomers(&topic, u32::MAX).await? {
        let role = lines::role(CircleRole::Newcomer);
        let remark = format!("{role}: {}", lines::excerpt(&one.last_post.line()));
        remarks.push((one.author.pubkey, remark));
    }
    for hidden in client.hidden(&topic).await? {
        if let (Some(author), None) = (hidden.author, hidden.post) {
            remarks.push((author.pubkey, lines::role(CircleRole::Hidden)));
        }
    }
    for line in &mut failure.details {
        if let Some((key, remark)) = remarks.iter().find(|(key, _)| line.ends_with(&key.npub())) {
            *line = format!("{}  {remark}", key.short());
        }
    }
    Err(failure)
}
