//! `kukuri topic confirm` and `kukuri topic recreate`
//!
//! Must never print the words of a request, and a ticket only as the answer.

use kukuri_application::views::{AuthorView, JoinedView, RemadeView, TicketView};
use kukuri_domain::{EntryKey, TopicName, TopicRef, UnixMs, limits::INVITATION_MS, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal},
    language::{self, say},
    quoting::argument,
    render, text,
};
use serde_json::json;

use super::{person_among, shown, with_topic};
use crate::{
    args::{ConfirmArgs, ProfileArgs, RecreateArgs},
    commands::waiting,
};

/// `kukuri topic confirm`
pub async fn confirm(args: &ProfileArgs, options: &ConfirmArgs) -> Result<(), Failure> {
    if options.words.is_empty() && !has_terminal() {
        let message = words!(
            "kukuri cannot ask here for the five words",
            "ここでは、照合ワードの入力を受け付けられません"
        );
        return Err(Failure::new(Code::Usage, message).hint(
            "add the words after the person",
            "相手の後ろに照合ワードを続けて指定してください",
        ));
    }
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        let view = client.members(topic).await?;
        let people = view.members.iter().map(|member| member.author.clone());
        let person = person_among(client, people, topic, &options.person)?;
        let who = super::shown_among(&person, &view);
        let words = if options.words.is_empty() {
            ask(say!(
                    "Type the five words only if you know the voice of {who}. A thief can write in their name.\nwords: ",
                    "{who} さん本人の声だと分かる場合だけ、照合ワード 5 つを入力してください。文字のメッセージは、盗んだ人も本人の名前で送れます。\n照合ワード: ",
                    who = who
                ))
                .await?
        } else {
            options.words.join(" ")
        };
        // A node that was started for this command has yet to fetch the request.
        waiting::until_synced(access, console, topic).await;
        let confirmed = client.confirm_key(topic, person.pubkey, &words);
        waiting::announced(console, waiting::comparing_logs(), confirmed).await?;
        let heard = waiting::heard(access, console, topic).await;
        let form = waiting::with_heard(json!({ "confirmed": person }), &heard);
        console.answer(&form, |_| {
            heard.below(say!(
                "{who} has a new key. Their old keys are removed, and all invites are revoked",
                "{who} さんの新しい鍵を確認しました。古い鍵を外し、招待をすべて取り消しました",
                who = who
            ))
        })
    })
    .await
}

/// `kukuri topic recreate`
pub async fn recreate(args: &ProfileArgs, options: &RecreateArgs) -> Result<(), Failure> {
    let name: Option<TopicName> = options.name.as_deref().map(str::parse).transpose()?;
    with_topic(args, &options.topic, async |access, console, old| {
        let client = access.client();
        // A device from a backup has yet to learn of later members and entries.
        waiting::until_synced(access, console, old).await;
        let language = language::current();
        let mut recreated = client.remake(old, name, Some(language)).await?;
        let new = TopicRef::IdPrefix(recreated.topic_id.to_string());
        // The name may mean the new topic by now.
        let old = &recreated.old_topic_id.map_or(old.clone(), |id| TopicRef::IdPrefix(id.to_string()));
        let old_name = client.readable_topic(old).await?.name;
        for who in &options.skip {
            let person = member_of(client, old, &recreated, who).await?;
            recreated = client.skip_member(old, person.pubkey).await?;
        }
        let mut tickets = Vec::new();
        for person in recreated.missing.iter().filter(|_| options.skip.is_empty()) {
            let until = Some(UnixMs(client.now().0 + INVITATION_MS));
            let label = person.pubkey.short();
            let made = client.invite_labelled(&new, true, until, Some(&label));
            tickets.push((person, made.await?));
        }
        if !recreated.doubtful_entries.is_empty() {
            console.remark(&doubtful_entries(&old_name, &recreated.doubtful_entries));
        }
        waiting::until_own_device_has(access, console, new).await;
        if !tickets.is_empty() {
            console.remark(&say!(
                "Send each invite outside kukuri: the thief can open whatever you send in it. Each is for one person, and ends in 14 days.\nKeep your node running while they join: kukuri up",
                "招待は kukuri 以外の方法で送ってください。kukuri で送ったものは、盗んだ人も開けます。どれも一人用で、14 日で期限が切れます。\n相手が参加するまで、ノードを動かしておいてください: kukuri up"
            ));
        }
        let mut form = json!(recreated);
        let listed = tickets.iter();
        let listed = listed.map(|(person, ticket)| json!({ "person": person, "invite": ticket }));
        form["tickets"] = listed.collect();
        console.answer(&form, |_| {
            let tickets = tickets.iter();
            let mut parts = Vec::from_iter(recreated.joined.iter().map(joined));
            parts.extend(tickets.map(|(person, it)| ticket_for(person, it, &recreated)));
            parts.push(format!("#{old_name}: {}", render::recreated(&old_name, &recreated)));
            parts.join("\n\n")
        })
    })
    .await
}

/// Somebody who is missing in the new topic, or was a member of the old one.
async fn member_of(
    client: &Client,
    old: &TopicRef,
    recreated: &RemadeView,
    who: &str,
) -> Result<AuthorView, Failure> {
    let mut people = recreated.missing.clone();
    for member in client.members(old).await?.members {
        if people.iter().all(|it| it.pubkey != member.author.pubkey) {
            people.push(member.author);
        }
    }
    person_among(client, people.into_iter(), old, who)
}

fn ticket_for(person: &AuthorView, ticket: &TicketView, recreated: &RemadeView) -> String {
    let text = say!(
        "for {who} ({key}), with the safety words: {words}\n{ticket}",
        "{who} さん（{key}）宛て。照合ワード: {words}\n{ticket}",
        who = shown(person),
        key = person.pubkey.short(),
        words = render::safety_words(&ticket.words),
        ticket = ticket.ticket
    );
    if !recreated.newcomers.contains(person) {
        return text;
    }
    say!(
        "warning: this device did not know the next person when you reported the theft. They may have joined after your backup, or be the thief; ask by voice\n{text}",
        "警告: 盗難を報告した時点で、このデバイスは次の人を知りませんでした。バックアップの後に参加した人かもしれませんが、盗んだ人のおそれもあります。本人の声で確かめてください\n{text}",
        text = text
    )
}

fn joined(member: &JoinedView) -> String {
    say!(
        "{who} has joined, with the safety words: {words}",
        "{who} さんは参加済みです。照合ワード: {words}",
        who = shown(&member.person),
        words = render::safety_words(&member.words)
    )
}

fn doubtful_entries(old: &TopicName, keys: &[EntryKey]) -> String {
    let keys = Vec::from_iter(keys.iter().map(|key| text::one_line(key.as_str())));
    say!(
        "Changes to these values reached this device after you reported the theft. They may be the thief's, and are not in the new topic. A member's own change comes when they move: {keys}\nTo see it: kukuri kv history {old} KEY",
        "次の値への変更は、盗難の報告より後にこのデバイスに届きました。盗んだ人の変更かもしれないため、新しいトピックには引き継いでいません。メンバー本人による変更は、その人が移動すると届きます: {keys}\n確かめるには: kukuri kv history {old} KEY",
        keys = keys.join(", "),
        old = argument(old)
    )
}
