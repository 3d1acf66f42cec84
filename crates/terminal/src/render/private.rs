//! The lines about private topics: their members, invites and membership log.
//!
//! Must never show an invite's secret text.

use chrono::TimeZone;
use kukuri_application::views::{
    AuthorView, InviteView, LogEntryView, LogWhat, MemberChange, MemberView, MemberWarning,
    MembersView, Role, TicketPreview, TicketView, TopicView,
};
use kukuri_domain::{TopicName, UnixMs};

use super::{
    Render, counted,
    figures::{duration, table, time_left},
};
use crate::{
    language::say,
    quoting::{argument, name_or_id},
    text,
};

/// `kukuri topic create`
pub fn created(topic: &TopicView) -> String {
    say!(
        "{topic} is a private topic, and you own it\n\
         Only people whom you invite can find it, read it and write in it.\n\
         Members can copy what they read, and their database is not encrypted.",
        "{topic} は非公開トピックで、所有者はあなたです\n\
         見つけて、読んで、書き込めるのは、あなたが招待した人だけです。\n\
         メンバーは読んだものを写せます。メンバーのデータベースは暗号化されません。",
        topic = format!("#{}", topic.name)
    )
}

/// The advice after `kukuri topic create`.
pub fn how_to_invite(topic: &TopicView) -> String {
    say!(
        "invite somebody: kukuri topic invite {name}",
        "招待する: kukuri topic invite {name}",
        name = argument(&topic.name)
    )
}

/// What a profile is told with its first private topic.
pub fn unreviewed() -> String {
    say!(
        "Private topics are new, and nobody outside has reviewed them.",
        "非公開トピックは新しい機能で、外部の人による検証はまだ受けていません。"
    )
}

/// Returns the explanation beside a new invite.
pub fn ticket_intro(ticket: &TicketView, now: UnixMs) -> String {
    let whom = if ticket.once {
        say!(
            "This invite is for one person.",
            "この招待は一人だけのものです。"
        )
    } else {
        say!(
            "Everybody who has this invite can join.",
            "この招待を持つ人は誰でも参加できます。"
        )
    };
    let end = match ticket.expires_at {
        Some(at) => say!(
            "It ends in {time}.",
            "あと {time} で期限が切れます。",
            time = time_left(at.0.saturating_sub(now.0))
        ),
        None => say!("It has no end.", "期限はありません。"),
    };
    let words = say!(
        "Whoever gets this invite should see the same safety words: {words}",
        "すり替えられていなければ、相手にも同じ言葉が見えます: {words}",
        words = super::safety_words(&ticket.words)
    );
    let mut intro = format!("{whom} {end}\n{words}");
    if ticket.is_kept {
        intro.push('\n');
        intro.push_str(&say!(
            "You need not be online together. This device lets them in when it runs after they have accepted.",
            "同時にオンラインになる必要はありません。相手が招待を受けたあと、このデバイスで kukuri を起動すると参加できます。"
        ));
    } else if !ticket.has_meeting_place {
        intro.push('\n');
        intro.push_str(&say!(
            "Only the devices that the invite names can let them in: this one, and members who are connected now.\n\
             To let any member do that, give the invite an end, such as --expires 3650d.",
            "参加を受け付けられるのは、招待に書かれたデバイス（このデバイスと、いま接続中のメンバー）だけです。\n\
             どのメンバーでも受け付けられるようにするには、--expires 3650d のように期限を付けてください。"
        ));
    }
    intro
}

/// Shows what an invite claims, before the user joins with it.
pub fn ticket(ticket: &TicketPreview, now: UnixMs) -> String {
    let inviter = &ticket.inviter;
    let by = match &inviter.name {
        Some(name) => format!("{} ({})", text::one_line(name), inviter.pubkey.npub()),
        None => say!(
            "the account with the public key {key}\n\
             The invite gives no name. To check who sent it, compare the safety words.",
            "公開鍵が {key} のアカウント\n\
             招待に名前は書かれていません。誰からの招待かは、照合ワードで確かめてください。",
            key = inviter.pubkey.npub()
        ),
    };
    let end = match ticket.expires_at.map(|at| at.0.saturating_sub(now.0)) {
        None => say!("it has no end", "期限なし"),
        Some(0) => say!("it has ended", "期限切れ"),
        Some(left_ms) => say!(
            "it ends in {time}",
            "あと {time} で期限切れ",
            time = time_left(left_ms)
        ),
    };
    say!(
        "invite for the private topic #{topic}\n\
         it says that it is from {by}\n\
         {end}\n\
         safety words: {words}\n\
         To be sure that nobody has replaced the invite, compare these words with the person who sent it.",
        "非公開トピック #{topic} の招待\n\
         招待に書かれた差出人: {by}\n\
         {end}\n\
         照合ワード: {words}\n\
         招待がすり替えられていないことを確かめるには、送った人とこの言葉を照らし合わせてください。",
        topic = with_title(
            ticket.spelling.as_deref().unwrap_or(ticket.topic.as_str()),
            ticket.title.as_deref()
        ),
        by = by,
        end = end,
        words = super::safety_words(&ticket.words)
    )
}

/// The name of the topic in an invite, which commands need, and behind it its title.
pub(super) fn with_title(name: &str, title: Option<&str>) -> String {
    match title {
        Some(title) => text::one_line(&format!("{name} ({title})")),
        None => text::one_line(name),
    }
}

/// What happened to a member, for those who know them by name or key.
pub fn member_changed(author: &AuthorView, change: MemberChange) -> String {
    let name = author.name.as_deref().map(text::one_line);
    changed(&name.unwrap_or_else(|| author.pubkey.short()), change)
}

/// The warning of a device that a member's calling device refuses.
pub fn unknown_to(member: &AuthorView) -> String {
    let name = member.name.as_deref().map(text::one_line);
    say!(
        "{who}'s device does not know you; if this lasts, ask for a new invite",
        "{who} さんのデバイスはあなたを知りません。この状態が続くときは、新しい招待を頼んでください",
        who = name.unwrap_or_else(|| member.pubkey.short())
    )
}

/// The warning of a restored device that no member has found yet.
pub fn unanswered() -> String {
    say!(
        "no member has answered since this device was restored; keep your node running: kukuri up",
        "このデバイスを復元してから、まだどのメンバーも応答していません。ノードを動かし続けてください: kukuri up"
    )
}

/// Why the return of an owner who knows no member is not finished.
pub fn return_waits() -> String {
    say!(
        "Your earlier member keys stay until a member has answered. Removing them now would shut out everybody whom this device does not know.",
        "メンバーが応答するまで、以前のメンバーの鍵は外しません。今外すと、このデバイスが知らない人を全員締め出してしまいます。"
    )
}

fn changed(who: &str, change: MemberChange) -> String {
    match change {
        MemberChange::Came => say!(
            "{who} is a member now",
            "{who} がメンバーになりました",
            who = who
        ),
        MemberChange::Went => say!(
            "{who} is not a member any more",
            "{who} はもうメンバーではありません",
            who = who
        ),
        MemberChange::Admin => say!(
            "{who} is an admin now",
            "{who} が管理者になりました",
            who = who
        ),
    }
}

fn role(role: Role) -> String {
    match role {
        Role::Owner => say!("owner", "所有者"),
        Role::Admin => say!("admin", "管理者"),
        Role::Member => say!("member", "メンバー"),
    }
}

impl<Tz: TimeZone> Render<Tz> {
    /// `kukuri topic members`
    pub fn members(&self, view: &MembersView, now: UnixMs) -> String {
        let ago = |at: UnixMs| duration(now.0.saturating_sub(at.0));
        let mut rows = vec![[
            say!("member", "メンバー"),
            say!("role", "役割"),
            say!("came", "参加した時"),
            say!("devices", "デバイス"),
            say!("last seen", "最後に見えた時"),
        ]];
        rows.extend(view.members.iter().map(|member| {
            let seen = member.devices.iter().filter_map(|device| device.last_seen);
            let is_own = member.author.pubkey == self.own;
            [
                self.who(&member.author),
                role(member.role),
                say!("{time} ago", "{time}前", time = ago(member.since)),
                member.devices.len().to_string(),
                match seen.max() {
                    _ if is_own => say!("now", "今"),
                    Some(at) => say!("{time} ago", "{time}前", time = ago(at)),
                    None => "-".to_owned(),
                },
            ]
        }));
        let none = || "-".to_owned();
        rows.extend(view.left.iter().map(|author| {
            [
                self.who(author),
                if view.locked_out.contains(author) {
                    say!("locked out", "締め出し中")
                } else {
                    say!("has left", "退出済み")
                },
                none(),
                "0".to_owned(),
                none(),
            ]
        }));
        table(&rows)
    }

    /// What the members should look into.
    pub fn member_warning(&self, warning: &MemberWarning) -> String {
        match warning {
            MemberWarning::OverQuota { member } => say!(
                "{who} has made too many changes to the member list. Removing them stops this.",
                "{who} がメンバーの記録を上限より多く変更しました。メンバーから外すと止まります。",
                who = self.who(member)
            ),
            MemberWarning::InviteReused { members } => {
                let names: Vec<String> = members.iter().map(|who| self.who(who)).collect();
                say!(
                    "Several people joined with an invite for one person: {names}. Remove anyone you did not invite.",
                    "一人用の招待で複数の人が参加しました（{names}）。心当たりのない人は外してください。",
                    names = names.join(", ")
                )
            }
            MemberWarning::Stranger { peer_id } => say!(
                "The device {device} is not a member, but found where this topic meets. kukuri then changes the secret.",
                "メンバーではないデバイス {device} が、このトピックの接続先を見つけました。この場合、kukuri は秘密を替えます。",
                device = peer_id.short()
            ),
            MemberWarning::UnknownTo { member } => unknown_to(&self.seen.tell_apart(member)),
            MemberWarning::Unanswered => unanswered(),
            MemberWarning::ReturnWaits => return_waits(),
        }
    }

    /// Returns advice for a user whose device has the owner key, once the topic has other members.
    pub fn advice_for_owner(
        &self,
        topic: &TopicName,
        members: &[MemberView],
        is_backed_up: bool,
    ) -> Vec<String> {
        let mut others = members
            .iter()
            .filter(|member| member.author.pubkey != self.own);
        if others.clone().next().is_none() {
            return Vec::new();
        }
        let mut advice = vec![say!(
            "Without this device nobody can name admins. Keep the owner key in a file elsewhere: kukuri topic owner {topic} --output owner.key",
            "このデバイスがないと、誰も管理者を決められません。所有者の鍵をファイルに移し、別の場所に置いてください: kukuri topic owner {topic} --output owner.key",
            topic = argument(topic)
        )];
        if !is_backed_up {
            advice.push(say!(
                "A backup brings your keys back if this device breaks: kukuri backup --auto FOLDER",
                "このデバイスが壊れても、バックアップがあれば鍵を戻せます: kukuri backup --auto FOLDER"
            ));
        }
        if others.all(|member| member.role == Role::Member) {
            advice.push(say!(
                "Only you can invite and remove people. Name a second admin: kukuri topic admin add {topic} PERSON",
                "人を招待したり外したりできるのは、あなただけです。二人目の管理者を決めてください: kukuri topic admin add {topic} 人",
                topic = argument(topic)
            ));
        }
        advice
    }

    /// `kukuri topic invites`
    pub fn invites(&self, invites: &[InviteView], now: UnixMs) -> String {
        if invites.is_empty() {
            return say!("no invite is open", "有効な招待はありません");
        }
        let mut rows = vec![[
            say!("invite", "招待"),
            say!("by", "書いた人"),
            say!("for", "対象"),
            say!("ends", "期限"),
            say!("used by", "使った人"),
            say!("label", "ラベル"),
            say!("safety words", "照合ワード"),
        ]];
        rows.extend(invites.iter().map(|invite| {
            let used_by: Vec<String> = invite.used_by.iter().map(|who| self.who(who)).collect();
            [
                invite.id.short(),
                self.who(&invite.by),
                if let Some(person) = &invite.to {
                    self.who(person)
                } else if invite.once {
                    say!("one person", "一人")
                } else {
                    say!("everybody with the invite", "招待を持つ全員")
                },
                match invite.expires_at {
                    Some(at) if at <= now => say!("has ended", "期限切れ"),
                    _ if invite.is_closed => say!("closed", "終了"),
                    Some(at) => say!(
                        "in {time}",
                        "あと {time}",
                        time = time_left(at.0.saturating_sub(now.0))
                    ),
                    None => say!("never", "なし"),
                },
                if used_by.is_empty() {
                    "-".to_owned()
                } else {
                    used_by.join(", ")
                },
                invite
                    .label
                    .as_deref()
                    .map_or_else(|| "-".to_owned(), text::one_line),
                invite.words.clone().unwrap_or_else(|| "-".to_owned()),
            ]
        }));
        table(&rows)
    }

    /// `kukuri topic log`
    pub fn membership_log(&self, log: &[LogEntryView]) -> String {
        // Leave out the founder's own `Join` and `Admin`, which are only part of founding the
        // topic.
        let is_founding = |entry: &&LogEntryView| match &entry.what {
            _ if entry.by_owner_key => false,
            LogWhat::Joined { invite, .. } => invite.is_none(),
            LogWhat::NamedAdmin { member } => *member == entry.by,
            _ => false,
        };
        let lines = log.iter().filter(|entry| !is_founding(entry)).map(|entry| {
            let at = match self.local(entry.at) {
                Some(at) => at.naive_local().format("%Y-%m-%d %H:%M").to_string(),
                None => "-".to_owned(),
            };
            let mut told = self.told(entry);
            if let Some(device) = entry.device {
                told = say!(
                    "{what} (device {device})",
                    "{what}（デバイス {device}）",
                    what = told,
                    device = device.short()
                );
            }
            let is_refused = matches!(
                entry.what,
                LogWhat::Joined {
                    is_refused: true,
                    ..
                }
            );
            if entry.is_void && !is_refused {
                told = say!("does not count: {what}", "無効: {what}", what = told);
            }
            format!("{}  {at}  {told}", entry.id.short())
        });
        lines.collect::<Vec<_>>().join("\n")
    }

    fn told(&self, entry: &LogEntryView) -> String {
        let who = match entry.device {
            None if entry.by_owner_key => say!("the owner key", "所有者の鍵を持つ人"),
            _ => self.someone(entry.by.as_ref()),
        };
        match &entry.what {
            LogWhat::Founded => say!(
                "{who} founded the topic",
                "{who} がトピックを作りました",
                who = who
            ),
            LogWhat::NamedAdmin { member } => say!(
                "{who} made {member} an admin",
                "{who} が {member} を管理者にしました",
                who = who,
                member = self.someone(member.as_ref())
            ),
            LogWhat::Removed { member } => say!(
                "{who} removed {member}",
                "{who} が {member} を外しました",
                who = who,
                member = self.someone(member.as_ref())
            ),
            LogWhat::Invited { once: true, .. } => {
                say!(
                    "{who} made an invite for one person",
                    "{who} が一人用の招待を作りました",
                    who = who
                )
            }
            LogWhat::Invited { .. } => say!(
                "{who} made an invite",
                "{who} が招待を作りました",
                who = who
            ),
            LogWhat::Withdrew { invite: None, .. } => say!(
                "{who} revoked all invites",
                "{who} がすべての招待を取り消しました",
                who = who
            ),
            LogWhat::Withdrew {
                invite: Some(invite),
                is_used: true,
            } => say!(
                "the invite {invite} is used up",
                "招待 {invite} は使用済みになりました",
                invite = invite.short()
            ),
            LogWhat::Withdrew {
                invite: Some(invite),
                ..
            } => say!(
                "{who} revoked the invite {invite}",
                "{who} が招待 {invite} を取り消しました",
                who = who,
                invite = invite.short()
            ),
            LogWhat::Joined {
                is_refused: true, ..
            } => say!(
                "{who} tried to join, and was refused",
                "{who} が参加しようとしましたが、断られました",
                who = who
            ),
            LogWhat::Joined {
                invite: Some(invite),
                ..
            } => say!(
                "{who} joined by the invite {invite}",
                "{who} が招待 {invite} で参加しました",
                who = who,
                invite = invite.short()
            ),
            LogWhat::Joined { invite: None, .. } => {
                say!(
                    "{who} joined by the owner key",
                    "{who} が所有者の鍵で参加しました",
                    who = who
                )
            }
            LogWhat::AddedDevice { peer_id } => say!(
                "{who} added the device {device}",
                "{who} がデバイス {device} を加えました",
                who = who,
                device = peer_id.short()
            ),
            LogWhat::PutOutDevice { peer_id } => say!(
                "{who} removed the device {device}",
                "{who} がデバイス {device} を外しました",
                who = who,
                device = peer_id.map_or_else(|| "-".to_owned(), |peer| peer.short())
            ),
            LogWhat::NewSecret => say!(
                "{who} gave the topic a new secret",
                "{who} がトピックに新しい秘密を作りました",
                who = who
            ),
        }
    }

    /// What happened to a member, for the chat.
    pub fn member_changed(&self, author: &AuthorView, change: MemberChange) -> String {
        changed(&self.who(author), change)
    }

    /// What a newcomer is told.
    pub fn entered(&self, topic: &TopicView, members: &[MemberView]) -> String {
        say!(
            "you are in #{topic}, with {members}; chat: kukuri join {argument}",
            "#{topic} に参加しました（{members}）。チャット: kukuri join {argument}",
            topic = topic.name,
            argument = name_or_id(topic),
            members = counted::other_members(members.len().saturating_sub(1) as u64)
        )
    }

    fn someone(&self, author: Option<&AuthorView>) -> String {
        author.map_or_else(|| say!("somebody", "誰か"), |author| self.who(author))
    }

    fn who(&self, author: &AuthorView) -> String {
        self.name_within(author, super::PERSON_COLUMNS)
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{AuthorId, EventId, PeerId};

    use super::*;
    use crate::console::Console;

    const INVITE: EventId = EventId([0x3f; 32]);

    fn render() -> Render<chrono::Local> {
        Console::of_process(true).render(AuthorId([1; 32]))
    }

    fn ken() -> AuthorView {
        AuthorView {
            pubkey: AuthorId([2; 32]),
            name: Some("ken".to_owned()),
        }
    }

    #[test]
    fn an_invite_without_a_name_says_what_its_key_is() {
        let preview = TicketPreview {
            relays: Vec::new(),
            is_kept: false,
            is_cut: false,
            topic: "family".parse().expect("a name"),
            spelling: None,
            title: Some("The Satos".to_owned()),
            inviter: ken().pubkey.into(),
            once: true,
            expires_at: None,
            words: "one two three four five".to_owned(),
            replaces: None,
        };
        let shown = ticket(&preview, UnixMs(0));
        assert!(shown.contains("#family (The Satos)"), "{shown}");
        let key = ken().pubkey.npub();
        let expected =
            format!("from the account with the public key {key}\nThe invite gives no name.");
        assert!(shown.contains(&expected), "{shown}");
    }

    #[test]
    fn the_log_says_only_what_a_statement_proves() {
        let invite = Some(INVITE);
        let joined = |is_refused| LogWhat::Joined { invite, is_refused };
        let withdrew = |is_used| LogWhat::Withdrew { invite, is_used };
        for (what, expected) in [
            (
                joined(false),
                "ken joined by the invite 3f3f3f3f (device 7e7e7e7e)",
            ),
            (
                joined(true),
                "ken tried to join, and was refused (device 7e7e7e7e)",
            ),
            (withdrew(false), "ken revoked the invite 3f3f3f3f"),
            (withdrew(true), "the invite 3f3f3f3f is used up"),
            (
                LogWhat::NewSecret,
                "ken gave the topic a new secret (device 7e7e7e7e)",
            ),
        ] {
            let shown = render().membership_log(&[LogEntryView {
                id: EventId([9; 32]),
                at: UnixMs(0),
                by: Some(ken()),
                device: expected.contains("(device").then_some(PeerId([0x7e; 32])),
                by_owner_key: false,
                is_void: false,
                what,
            }]);
            assert!(shown.ends_with(&format!("  {expected}")), "{shown}");
        }
    }

    #[test]
    fn a_closed_invite_shows_its_label_as_text_and_who_used_it() {
        let invite = InviteView {
            is_kept: false,
            id: INVITE,
            by: AuthorId([1; 32]).into(),
            at: UnixMs(0),
            once: true,
            expires_at: None,
            used_by: vec![ken()],
            to: None,
            label: Some("for\u{1b}[2J Ken".to_owned()),
            words: None,
            is_closed: true,
        };
        let shown = render().invites(&[invite], UnixMs(1));
        for part in ["closed", "ken", "for\\x1b[2J Ken"] {
            assert!(shown.contains(part), "{shown}");
        }
        assert!(!shown.contains("never"), "{shown}");
    }
}
