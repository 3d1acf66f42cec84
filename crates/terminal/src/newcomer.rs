//! Proposes a new backup after the first newcomer of a private topic.
//!
//! A backup from before then knows no other member, so a device that is restored from it may find nobody.

use kukuri_application::views::{MemberView, Role, Standing, TopicView};
use kukuri_domain::{AuthorId, TopicRef, UnixMs};
use kukuri_node::Client;

use crate::language::say;

/// The proposal, if the user owns the topic and has made no backup since its first newcomer.
pub async fn backup_advice(client: &Client, topic: &TopicView) -> Option<String> {
    if topic.standing != Some(Standing::In) || topic.talk.is_some() {
        return None;
    }
    // It is only advice, so a node that cannot answer gives none.
    let members = client.members(&topic.named()).await.ok()?.members;
    let backup = client.last_backup().await.ok()?;
    let made_at = backup.map(|backup| backup.made_at);
    needs_backup(client.author(), &members, made_at).then(|| {
        say!(
            "#{topic}: no backup of this device knows its members yet; make one: kukuri backup FILE",
            "#{topic}: メンバーを含む、この端末のバックアップがまだありません。作成してください: kukuri backup FILE",
            topic = topic.name
        )
    })
}

/// [`backup_advice`] for the moment at which somebody came: only for the first newcomer.
pub async fn backup_advice_on_arrival(client: &Client, topic: &TopicRef) -> Option<String> {
    // A topic that was left meanwhile needs no advice.
    let members = client.members(topic).await.ok()?.members;
    if members.len() != 2 {
        return None;
    }
    backup_advice(client, &client.topic(topic).await.ok()?).await
}

fn needs_backup(own: AuthorId, members: &[MemberView], backup_at: Option<UnixMs>) -> bool {
    let (own, others): (Vec<_>, Vec<_>) = members
        .iter()
        .partition(|member| member.author.pubkey == own);
    let first_came = others.iter().map(|member| member.since).min();
    own.iter().any(|own| own.role == Role::Owner) && backup_at < first_came
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_owner_needs_a_backup_from_after_the_first_newcomer() {
        let member = |key: u8, role, since| MemberView {
            author: AuthorId([key; 32]).into(),
            role,
            since: UnixMs(since),
            devices: Vec::new(),
        };
        let members = [
            member(1, Role::Owner, 10),
            member(2, Role::Member, 20),
            member(3, Role::Member, 30),
        ];
        for (own, count, backup_at, expected) in [
            (1, 1, None, false),
            (1, 2, None, true),
            (1, 2, Some(15), true),
            (1, 3, Some(25), false),
            (2, 3, None, false),
        ] {
            let found = needs_backup(
                AuthorId([own; 32]),
                &members[..count],
                backup_at.map(UnixMs),
            );
            assert_eq!(found, expected, "{own} of {count}, {backup_at:?}");
        }
    }
}
