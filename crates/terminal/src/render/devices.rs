//! The devices of the person whose profile this is.

use kukuri_application::views::{
    AuthorView, ChecklistLine, Cure, DeviceKind, DeviceRemovedView, DisputeView, LineState,
    NamedMember, OpenInvites, OwnDeviceView, OwnDevicesView, StillInView,
};
use kukuri_domain::{PeerId, TopicId, UnixMs};

use super::{
    backups::named,
    figures::{duration, table},
};
use crate::{heard::Heard, language::say, quoting::argument, text};

/// A device by its name and digits. The name alone proves nothing, since the device chooses it.
pub fn device_name(peer: PeerId, name: Option<&str>) -> String {
    match name {
        Some(name) => format!("{} ({})", text::one_line(name), peer.short()),
        None => peer.short(),
    }
}

/// `kukuri device list`
pub fn own_devices(own: &OwnDevicesView, now: UnixMs) -> String {
    let mut parts = Vec::new();
    if own.is_removed || own.checklist.is_locked_out {
        parts.push(this_is_removed(own));
    } else if own.devices.is_empty() {
        parts.push(say!(
            "you are in no private topic, so no device of yours is known to others",
            "非公開トピックに入っていないので、ほかの人はあなたのデバイスを知りません"
        ));
    }
    if !own.devices.is_empty() {
        parts.push(device_table(&own.devices, now));
    }
    parts.extend(closed_sync(own));
    parts.extend(checklist(own));
    parts.extend(own.checklist.still_in.iter().map(still_in));
    parts.extend(own.checklist.disputes.iter().map(dispute));
    parts.join("\n\n")
}

/// The warning of `kukuri status`, while a removal leaves something to do.
pub fn checklist_warning(own: &OwnDevicesView) -> Option<String> {
    if own.is_removed || own.checklist.is_locked_out {
        return Some(this_is_removed(own));
    }
    own.checklist.warns().then(|| {
        say!(
            "the checklist for a removed device is not done: kukuri device list",
            "外したデバイスのチェックリストが終わっていません: kukuri device list"
        )
    })
}

/// The warning of a device that another member removed, and that can still read a topic.
pub fn still_in(view: &StillInView) -> String {
    say!(
        "#{topic}: {person} removed the device {device} in #{other}, but it can still read here. Tell them, and write nothing secret until it is removed here too. After a restore, it may be enough to run kukuri at the same time as they do",
        "#{topic}: {person} が #{other} で外したデバイス {device} は、ここをまだ読めます。本人に伝え、ここでも外されるまで秘密のことは書かないでください。復元した後なら、本人と同時に kukuri を動かすだけで済むこともあります",
        topic = view.topic,
        person = person_name(&view.person),
        device = view.peer_id.short(),
        other = view.removed_in
    )
}

/// Returns the warning about two devices that removed each other, with the command that ends it.
pub fn dispute(view: &DisputeView) -> String {
    let devices = view.devices.iter().map(|peer| {
        say!(
            "the device {device}",
            "デバイス {device}",
            device = peer.short()
        )
    });
    let arrivals = Vec::from_iter(devices.chain(list_names(&view.people)));
    let person = person_name(&view.person);
    let advice = if view.is_own {
        say!(
            "These were your devices. If you do not know what came in, tell an admin by voice, and write nothing secret.",
            "この 2 台はあなたのデバイスです。加わったものに心当たりがなければ、管理者に電話か対面で伝え、秘密のことは書かないでください。"
        )
    } else {
        say!(
            "Ask {person} by voice whether that is right, and write nothing secret until then. If not, an admin must remove {person} and anybody unknown, and invite {person} again.",
            "心当たりがあるか本人（{person}）に電話か対面で確かめ、それまでは秘密のことを書かないでください。心当たりがなければ、管理者が本人と知らない人を外し、本人を招待し直す必要があります。",
            person = person
        )
    };
    let warning = say!(
        "#{topic}: two devices of {person} each removed a device without knowing of the other's removal. Only one of them knew that these came in: {arrivals}",
        "#{topic}: {person} の 2 台のデバイスが、行き違いでそれぞれデバイスを外しました。その片方しか知らないうちに加わったもの: {arrivals}",
        topic = view.topic,
        person = person,
        arrivals = arrivals.join(", ")
    );
    [warning, advice, all_clear(view.topic_id, &view.code)].join("\n")
}

/// The command that ends a warning.
fn all_clear(topic: TopicId, code: &str) -> String {
    say!(
        "If all is well: kukuri topic members id:{id} --all-clear {code}",
        "問題がなければ: kukuri topic members id:{id} --all-clear {code}",
        id = topic.short(),
        code = text::one_line(code)
    )
}

/// Returns the notice for members about a person whose devices have removed each other.
pub fn locked_out(person: &AuthorView) -> String {
    say!(
        "The devices of {person} removed each other, so none is in. An admin must remove {person}, and then invite them again.",
        "{person} のデバイスが互いを外したため、どれも参加していません。管理者が {person} をいったん外してから、招待し直す必要があります。",
        person = person_name(person)
    )
}

/// `kukuri device add`
pub fn device_added(peer: PeerId, name: Option<&str>, kind: DeviceKind) -> String {
    let device = device_name(peer, name);
    match kind {
        DeviceKind::Full => say!(
            "{device} is paired, as a full device",
            "{device} もあなたのデバイスになりました（全機能）",
            device = device
        ),
        DeviceKind::Limited => say!(
            "{device} is paired, as a limited device",
            "{device} もあなたのデバイスになりました（制限付き）",
            device = device
        ),
    }
}

/// `kukuri device accept`
pub fn paired(author: &AuthorView, topics: usize) -> String {
    let who = match &author.name {
        Some(name) => text::one_line(name),
        None => author.pubkey.npub(),
    };
    let lines = [
        say!(
            "you are {who} on this device, too",
            "このデバイスでもあなたは {who} です",
            who = who
        ),
        say!("topics: {n}", "トピック: {n} 件", n = topics),
        say!("start your node: kukuri up", "ノードを起動する: kukuri up"),
    ];
    lines.join("\n")
}

/// `kukuri device remove`. Only the checklist says "shut out".
pub fn device_removed(
    device: &str,
    removed: &DeviceRemovedView,
    heard: &Heard,
    own: &OwnDevicesView,
) -> String {
    let done = match (removed.topics.is_empty(), removed.kept.is_empty()) {
        (false, _) => say!(
            "{device} is removed from {topics}",
            "{device} を {topics} から外しました",
            device = device,
            topics = named(&removed.topics)
        ),
        (true, true) => say!(
            "{device} is none of your devices any more",
            "{device} はもうあなたのデバイスではありません",
            device = device
        ),
        (true, false) => say!(
            "{device} is noted as lost, but no key here can remove it",
            "{device} をなくしたデバイスとして記録しましたが、このデバイスの鍵では外せません",
            device = device
        ),
    };
    let mut parts = vec![heard.below(done)];
    parts.extend(closed_sync(own));
    parts.extend(checklist(own));
    parts.join("\n\n")
}

fn device_table(devices: &[OwnDeviceView], now: UnixMs) -> String {
    let ago = |at: UnixMs| duration(now.0.saturating_sub(at.0));
    let unknown = || "-".to_owned();
    let mut rows = vec![[
        say!("device", "デバイス"),
        say!("name", "名前"),
        say!("kind", "種類"),
        say!("last seen", "最後に見えた時"),
        say!("private topics", "非公開トピック"),
        String::new(),
    ]];
    rows.extend(devices.iter().map(|device| {
        let name = device.name.as_deref().map_or_else(unknown, text::one_line);
        let kind = device.kind.map_or_else(unknown, |kind| match kind {
            DeviceKind::Full => say!("full", "全機能"),
            DeviceKind::Limited => say!("limited", "制限付き"),
        });
        let (seen, remark) = if device.is_this {
            (say!("now", "今"), say!("this device", "このデバイス"))
        } else {
            (device.last_seen.map_or_else(unknown, ago), String::new())
        };
        let topics = named(&device.topics);
        [device.peer_id.short(), name, kind, seen, topics, remark]
    }));
    table(&rows)
}

fn this_is_removed(own: &OwnDevicesView) -> String {
    if own.checklist.is_locked_out {
        return say!(
            "this device was removed while it removed another of yours. Keep this profile. In each private topic that it is out of, ask an admin by voice to remove you and invite you again",
            "このデバイスは、あなたの別のデバイスを外すのと行き違いに外されました。プロファイルは消さないでください。入れなくなった非公開トピックごとに、管理者に電話か対面で、あなたをいったん外して招待し直すよう頼んでください"
        );
    }
    say!(
        "another device of yours has removed this one; to use it again, run 'kukuri erase' here and add it again",
        "このデバイスは、あなたの別のデバイスから外されました。また使うには、ここで kukuri erase を実行してから追加し直してください"
    )
}

fn closed_sync(own: &OwnDevicesView) -> Option<String> {
    (own.is_closed && !own.is_removed).then(|| {
        say!(
            "Your devices have stopped syncing, because a full or stolen one was removed. Pair each of the others again: kukuri device add",
            "全機能のデバイスか盗まれたデバイスが外されたため、デバイス間の同期を止めました。残りのデバイスをそれぞれ追加し直してください: kukuri device add"
        )
    })
}

/// The steps after a removal; `None` if no device was removed.
fn checklist(own: &OwnDevicesView) -> Option<String> {
    let list = &own.checklist;
    if list.removed.is_empty() && !list.is_open() {
        return None;
    }
    let removed = list.removed.iter();
    let removed = Vec::from_iter(removed.map(|one| device_name(one.peer_id, one.name.as_deref())));
    let mut lines = vec![if removed.is_empty() {
        say!(
            "Checklist after the removal of a device:",
            "デバイスを外した後のチェックリスト:"
        )
    } else {
        say!(
            "Checklist after the removal of {devices}:",
            "{devices} を外した後のチェックリスト:",
            devices = removed.join(", ")
        )
    }];
    let are_wiped = !list.removed.is_empty() && list.removed.iter().all(|one| one.is_wiped);
    let show_line = |line: &ChecklistLine| checklist_line(line, are_wiped);
    let name_of = |peer: PeerId| {
        let known = own.devices.iter().find(|device| device.peer_id == peer);
        device_name(peer, known.and_then(|device| device.name.as_deref()))
    };
    for peer in &list.unpaired {
        let step = say!(
            "{device} acts as you and is not paired: pair it again or remove it, before you accept an invite",
            "{device} はあなたとして動いていますが、このデバイスと同期していません。招待を使う前に、追加し直すか外してください",
            device = name_of(*peer)
        );
        lines.push(format!("[ ] {step}"));
    }
    if !list.unpaired.is_empty() && !are_wiped {
        lines.push(say!(
            "    Until then, write nothing on such a device. A thief can choose any name, so remove each one that you do not have in your hands. To pair one, make the code here: kukuri device add",
            "    それまで、そのデバイスでは何も書かないでください。盗んだ人はどんな名前でも付けられるので、手元にないデバイスは外してください。追加し直すには、ここでコードを作ります: kukuri device add"
        ));
    }
    lines.extend(list.lines.iter().map(show_line));
    lines.extend(list.renewed_talks.iter().map(|talk| {
        say!(
            "[ ] your direct message with {who} was begun anew. Phone {who} and say: {words}",
            "[ ] {who} さんとのダイレクトメッセージを始め直しました。{who} さんに電話して、次の照合ワードを伝えてください: {words}",
            who = person_name(&talk.with),
            words = super::safety_words(&talk.words)
        )
    }));
    for paired in &list.elsewhere {
        lines.push(say!(
            "Only {device} knows these topics. Take the steps on that device:",
            "次のトピックは {device} だけが知っています。そのデバイスで作業してください:",
            device = name_of(paired.peer_id)
        ));
        lines.extend(paired.lines.iter().map(show_line));
    }
    if let Some(peer) = list.reported_on {
        lines.push(say!(
            "A theft was reported on {device}. Follow the checklist there: only that one says when the thief is out. If it was not you who reported it, remove that device.",
            "{device} で盗難が報告されました。そちらのチェックリストに従ってください。盗んだ人を締め出せたかどうかは、そこでだけわかります。報告したのがあなたでなければ、そのデバイスを外してください。",
            device = name_of(peer)
        ));
    }
    if lines.len() == 1 && list.is_backed_up != Some(false) {
        lines.push(say!(
            "Nothing is left to do on this device. If you reported a theft on another one, follow the checklist there.",
            "このデバイスに残っている作業はありません。別のデバイスで盗難を報告した場合は、そちらのチェックリストに従ってください。"
        ));
    }
    lines.extend(
        list.is_backed_up
            .map(|is_done| backup_line(is_done, are_wiped)),
    );
    if !list.open_requests.is_empty() {
        let senders = Vec::from_iter(list.open_requests.iter().map(|sender| sender.short()));
        lines.push(say!(
            "A removed device could still accept the open requests of {people}: ask them to revoke these.",
            "{people} からのリクエストは、外したデバイスでもまだ受けられます。相手に取り消してもらってください。",
            people = senders.join(", ")
        ));
    }
    if list.removed.iter().any(|device| !device.is_wiped) {
        lines.push(say!(
            "This list lacks topics that only a removed device knew.",
            "外したデバイスだけが知っていたトピックは、このリストに載りません。"
        ));
        lines.push(browsers_after_theft());
        lines.push(after_theft());
    }
    Some(lines.join("\n"))
}

fn backup_line(is_backed_up: bool, are_wiped: bool) -> String {
    if is_backed_up {
        return say!(
            "[x] a backup has your keys",
            "[x] 鍵はバックアップに入っています"
        );
    }
    if are_wiped {
        return say!(
            "[ ] back up your keys: kukuri backup --auto FOLDER",
            "[ ] 鍵をバックアップしてください: kukuri backup --auto FOLDER"
        );
    }
    say!(
        "[ ] back up your keys: kukuri backup --auto FOLDER (with a new passphrase if a thief may know yours)",
        "[ ] 鍵をバックアップしてください: kukuri backup --auto FOLDER（パスフレーズを盗まれたおそれがあれば、新しいものにしてください）"
    )
}

/// What a theft means for the browsers that were signed in to the user's other devices.
pub fn browsers_after_theft() -> String {
    say!(
        "After a theft, a computer signs out all its browsers when you report the theft there or pair it again. To sign your phone in again: kukuri web add",
        "盗難の後は、盗難を報告したパソコンと追加し直したパソコンで、すべてのブラウザーがサインアウトされます。スマートフォンをもう一度サインインさせるには: kukuri web add"
    )
}

/// What a theft costs outside the private topics.
pub fn after_theft() -> String {
    say!(
        "A thief can still write as you in public topics; only a new account ends that. Where you are a founder or moderator, so is the thief: have somebody else found that community, or ask its founder to end your role.\n\
         If your phone was signed in at that device, sign out in the phone's settings: what you write there goes to the thief.",
        "盗んだ人は公開トピックにあなたとして書き込めます。これを止めるにはアカウントを作り直すしかありません。あなたが創設者やモデレーターのコミュニティでは、盗んだ人も同じことができます。別の人に創設し直してもらうか、創設者にモデレーターから外してもらってください。\n\
         そのデバイスにスマートフォンでサインインしていたら、スマートフォンの設定からサインアウトしてください。そこで書いたものは盗んだ人に届きます。"
    )
}

fn cure(line: &ChecklistLine) -> String {
    if line.is_left {
        return left_topic(line);
    }
    if let Some(step) = super::new_keys::replacement(line) {
        return step;
    }
    let topic = argument(&line.topic);
    if let Some(open) = &line.open_invites {
        return open_invites(open, &topic);
    }
    match line.cure {
        Cure::FoundAnew if line.has_shared_secret => say!(
            "the thief may have the shared secret, so change it. He can reach each machine until it has moved, and kukuri cannot check the others. On every machine, leave the topic and join with a new secret: kukuri topic join {topic} --secret-file FILE",
            "共有シークレットを盗まれたおそれがあるため、変更が必要です。移り終えていないマシンには盗んだ人の手が届きますが、ほかのマシンのことは kukuri には確かめられません。すべてのマシンで退出し、新しいシークレットで参加し直してください: kukuri topic join {topic} --secret-file FILE",
            topic = topic
        ),
        Cure::TalkAnew { with } => say!(
            "the device had a key of this direct message. Your node begins a new one when the private topics that you two share are safe. If it does not: kukuri topic leave {topic}, then kukuri talk {person}",
            "デバイスにこのダイレクトメッセージの鍵がありました。二人が共有する非公開トピックが安全になると、ノードが新しいダイレクトメッセージを始めます。始まらないときは: kukuri topic leave {topic} の後に kukuri talk {person}",
            topic = topic,
            person = with.npub()
        ),
        Cure::FoundAnew => say!(
            "the device had the owner key. Make a new topic, send its invites by another way, and leave this one",
            "デバイスに所有者の鍵がありました。新しいトピックを作って招待を別の方法で送り、このトピックからは退出してください"
        ),
        Cure::ReturnAsOwner => say!(
            "the device had your member key. Replace that key: kukuri topic owner {topic} --return",
            "デバイスにあなたのメンバーの鍵がありました。鍵を取り替えてください: kukuri topic owner {topic} --return",
            topic = topic
        ),
        Cure::AskOwner => say!(
            "the device had your member key. Ask the owner to remove you, then for an invite by another way",
            "デバイスにあなたのメンバーの鍵がありました。所有者にあなたをいったん外してもらい、招待を別の方法で受け取ってください"
        ),
        Cure::AskAdmin => say!(
            "the device had your member key. Ask an admin to remove you, then for an invite by another way",
            "デバイスにあなたのメンバーの鍵がありました。管理者にあなたをいったん外してもらい、招待を別の方法で受け取ってください"
        ),
        Cure::UseFullDevice => say!(
            "the device is still in. Remove it on a full device. Without one, ask an admin to remove you, or leave a direct message and start it again",
            "デバイスはまだ入っています。全機能のデバイスで外してください。そのデバイスがなければ、管理者にあなたを外してもらうか、ダイレクトメッセージなら退出して始め直してください"
        ),
        Cure::KeepRunning if !line.newcomers.is_empty() => say!(
            "check who came in lately",
            "最近参加した人を確かめてください"
        ),
        Cure::KeepRunning if line.unheard.is_empty() => say!(
            "no member has answered yet. If the topic has others, keep your node running: kukuri up",
            "まだどのメンバーからも応答がありません。ほかにメンバーがいるなら、ノードを動かしておいてください: kukuri up"
        ),
        Cure::KeepRunning => say!(
            "no member has answered yet. Keep your node running until {people} can hear of it: kukuri up",
            "まだどのメンバーからも応答がありません。{people} に伝わるまでノードを動かしておいてください: kukuri up",
            people = people(&line.unheard)
        ),
        Cure::ShutOut => shut_out(line),
    }
}

/// `are_wiped` says that nobody can get into any of the removed devices.
fn checklist_line(line: &ChecklistLine, are_wiped: bool) -> String {
    let mark = match line.state() {
        LineState::Open => ' ',
        LineState::Partly => '~',
        LineState::Done => 'x',
    };
    let mut step = format!("[{mark}] {}: {}", text::with_sign(&line.topic), cure(line));
    if line.has_mailbox && !are_wiped && line.state() != LineState::Done {
        step = say!(
            "{step}\n    This topic has a mailbox: until this line is done, a thief may read there without being online with anybody",
            "{step}\n    このトピックにはメールボックスがあります。この項目が終わるまで、盗んだ人は誰とも同時にオンラインにならずに読めるおそれがあります",
            step = step
        );
    }
    if line.has_mailbox {
        step = say!(
            "{step}\n    Members may never get the last messages that the lost device left in the mailbox. Write again what matters",
            "{step}\n    なくしたデバイスが最後にメールボックスへ預けたメッセージは、届かないことがあります。大事な内容は書き直してください",
            step = step
        );
    }
    if !line.newcomers.is_empty() {
        step = format!("{step}\n{}", newcomers(line));
    }
    if let Some(code) = &line.all_clear {
        step = format!("{step}\n    {}", all_clear(line.topic_id, code));
    }
    if line.can_end {
        step = format!("{step}\n    {}", end_line(line));
    }
    step
}

/// The people whom a line names, one below the other.
fn newcomers(line: &ChecklistLine) -> String {
    let mut people = Vec::from_iter(line.named.iter().map(named_member));
    if people.is_empty() {
        // A paired device does not say who invited them.
        people.extend(line.newcomers.iter().map(name_with_key));
    }
    say!(
        "    These people came in lately, and the thief can choose any name. Ask each by voice for the start of their key, and have an admin remove anybody else:\n      {people}",
        "    次の人たちは最近参加しました。盗んだ人はどんな名前でも名乗れます。鍵の先頭部分を本人の声で確かめ、確かめられない人は管理者に外してもらってください:\n      {people}",
        people = people.join("\n      ")
    )
}

fn named_member(member: &NamedMember) -> String {
    let who = name_with_key(&member.person);
    match &member.invited_by {
        Some(inviter) => say!(
            "{who}, invited by {inviter}",
            "{who}、招待した人: {inviter}",
            who = who,
            inviter = name_with_key(inviter)
        ),
        None => say!(
            "{who}, who created the topic or joined with the owner key",
            "{who}、トピックの作成者か、所有者の鍵で参加した人",
            who = who
        ),
    }
}

/// "oma (3f9a0c1d)"
pub(super) fn name_with_key(person: &AuthorView) -> String {
    match &person.name {
        Some(name) => format!("{} ({})", text::one_line(name), person.pubkey.short()),
        None => person.pubkey.short(),
    }
}

/// The step for a topic that was left shortly before the theft was reported.
fn left_topic(line: &ChecklistLine) -> String {
    let step = match line.cure {
        Cure::TalkAnew { with } => say!(
            "Tell the other person to leave it too, and begin a new one: kukuri talk {person}",
            "相手にも退出してもらい、新しく始めてください: kukuri talk {person}",
            person = with.npub()
        ),
        Cure::FoundAnew if line.has_shared_secret => say!(
            "He may have its shared secret. On every machine, leave it and join with a new one",
            "共有シークレットも盗まれたおそれがあります。すべてのマシンで退出し、新しいシークレットで参加し直してください"
        ),
        Cure::FoundAnew => say!(
            "He has its owner key. Tell the members, and recreate it: kukuri topic recreate id:{id}",
            "所有者の鍵も盗まれています。メンバーに伝えて、作り直してください: kukuri topic recreate id:{id}",
            id = line.topic_id.short()
        ),
        _ => say!(
            "Ask an admin to remove you, and anybody whom they do not know",
            "管理者に、あなたと、心当たりのない人を外してもらってください"
        ),
    };
    say!(
        "this topic was left shortly before your report, perhaps by the thief, who may still read there. {step}",
        "このトピックからは、盗難の報告の少し前に退出しています。盗んだ人が退出させ、今も読んでいるおそれがあります。{step}",
        step = step
    )
}

/// The command that ends a line.
fn end_line(line: &ChecklistLine) -> String {
    if line.is_left {
        return say!(
            "When that is done, or if you left it yourself: kukuri device list --end-line id:{id}",
            "それが済んだとき、または自分で退出した場合は: kukuri device list --end-line id:{id}",
            id = line.topic_id.short()
        );
    }
    if line.open_invites.is_some() {
        return say!(
            "Until then, the thief may come in by an invite. If no admin can be reached, you can stop waiting: kukuri device list --end-line id:{id}",
            "それまでは、盗んだ人が招待を使って参加するおそれがあります。管理者と連絡が取れない場合は、待つのをやめられます: kukuri device list --end-line id:{id}",
            id = line.topic_id.short()
        );
    }
    say!(
        "A device that has not heard may still serve the thief. To stop waiting all the same: kukuri device list --end-line id:{id}",
        "まだ伝わっていないデバイスは、盗んだ人にメッセージを渡すおそれがあります。それでも待つのをやめるには: kukuri device list --end-line id:{id}",
        id = line.topic_id.short()
    )
}

fn open_invites(open: &OpenInvites, topic: &str) -> String {
    let step = if open.can_revoke {
        say!("Revoke them", "取り消してください")
    } else if open.admins.is_empty() {
        say!(
            "Revoke them on a full device",
            "全機能のデバイスで取り消してください"
        )
    } else {
        let names = list_names(&open.admins);
        say!(
            "Ask {people} to revoke them",
            "{people} さんに取り消してもらってください",
            people = names.join(&say!(" or ", " さんか "))
        )
    };
    if open.count == 0 {
        return say!(
            "the thief may have read invites that another device keeps. {step}: kukuri topic invites revoke {topic} all",
            "ほかのデバイスが持っている招待を、盗んだ人が読んだかもしれません。{step}: kukuri topic invites revoke {topic} all",
            step = step,
            topic = topic
        );
    }
    say!(
        "the thief may have read invites that are not revoked ({count}). {step}: kukuri topic invites revoke {topic} all",
        "盗んだ人が読んだかもしれない招待が {count} 件、まだ取り消されていません。{step}: kukuri topic invites revoke {topic} all",
        count = open.count,
        step = step,
        topic = topic
    )
}

fn shut_out(line: &ChecklistLine) -> String {
    let heard = people(&line.heard);
    let unheard = people(&line.unheard);
    match (line.heard.len(), line.unheard.len()) {
        _ if line.is_ended => say!(
            "ended by you, while it was still waiting for {unheard}",
            "あなたが終了しました。その時点では、まだ {unheard} を待っていました",
            unheard = unheard
        ),
        _ if line.awaits_own_devices => say!(
            "waiting for your other devices",
            "あなたのほかのデバイスを待っています"
        ),
        _ if !line.robbed.is_empty() => say!(
            "waiting until the lost device of {people} is shut out too",
            "{people} がなくしたデバイスも締め出されるまで待っています",
            people = people(&line.robbed)
        ),
        (0, 0) => say!("shut out", "締め出し済み"),
        (0, _) => say!(
            "not every device of {unheard} has heard",
            "{unheard} には、まだ伝わっていないデバイスがあります",
            unheard = unheard
        ),
        (1, 0) => say!(
            "shut out; {heard} has heard",
            "締め出し済み。{heard} に伝わりました",
            heard = heard
        ),
        (_, 0) => say!(
            "shut out; {heard} have heard",
            "締め出し済み。{heard} に伝わりました",
            heard = heard
        ),
        (_, 1) => say!(
            "the removed device is blocked by {heard}, but {unheard} has not heard of the removal yet",
            "{heard} は、外したデバイスをすでに拒否しています。{unheard} にはまだ伝わっていません",
            heard = heard,
            unheard = unheard
        ),
        _ => say!(
            "the removed device is blocked by {heard}, but {unheard} have not heard of the removal yet",
            "{heard} は、外したデバイスをすでに拒否しています。{unheard} にはまだ伝わっていません",
            heard = heard,
            unheard = unheard
        ),
    }
}

/// A person by their name, or else by the digits of their key.
pub(super) fn person_name(person: &AuthorView) -> String {
    let name = person.name.as_deref();
    name.map_or_else(|| person.pubkey.short(), text::one_line)
}

/// "ken, jun and baba"
pub(super) fn people(all: &[AuthorView]) -> String {
    join_with_and(&list_names(all))
}

/// The names of these people. Namesakes also get the start of their keys.
pub(super) fn list_names(all: &[AuthorView]) -> Vec<String> {
    let seen = super::Seen::of_namesakes(all);
    Vec::from_iter(all.iter().map(|it| person_name(&seen.tell_apart(it))))
}

/// Joins names with commas, and the last one with "and".
pub(super) fn join_with_and(names: &[String]) -> String {
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => say!(
            "{others} and {last}",
            "{others} と {last}",
            others = others.join(", "),
            last = last
        ),
        _ => names.concat(),
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::views::{ChecklistView, RemovedDeviceView};
    use kukuri_domain::TopicId;

    use super::*;

    #[test]
    fn a_device_that_is_locked_out_is_not_told_to_erase() {
        let mut own = after_removal(Cure::AskAdmin);
        own.is_removed = true;
        let advice = |own: &OwnDevicesView| checklist_warning(own).expect("a warning");
        assert!(advice(&own).contains("kukuri erase"));
        own.checklist.is_locked_out = true;
        assert!(!advice(&own).contains("erase"));
        assert!(advice(&own).contains("invite you again"));
    }

    fn after_removal(cure: Cure) -> OwnDevicesView {
        let checklist = ChecklistView {
            removed: vec![RemovedDeviceView {
                peer_id: PeerId([0x3f; 32]),
                name: Some("phone\u{1b}[2J".to_owned()),
                is_wiped: false,
                has_no_owner_keys: false,
            }],
            lines: vec![ChecklistLine::new(
                "family".parse().expect("a name"),
                TopicId([1; 32]),
                cure,
            )],
            ..ChecklistView::default()
        };
        OwnDevicesView {
            checklist,
            devices: Vec::new(),
            topics: 1,
            can_add: true,
            is_closed: false,
            is_removed: false,
            paired_at: None,
        }
    }

    #[test]
    fn a_line_names_who_has_heard_and_who_has_not() {
        let named = |names: &[&str]| {
            let view = |name: &&str| AuthorView {
                pubkey: kukuri_domain::AuthorId([1; 32]),
                name: Some((*name).to_owned()),
            };
            Vec::from_iter(names.iter().map(view))
        };
        let shown = |heard: &[&str], unheard: &[&str]| {
            let mut line = after_removal(Cure::ShutOut).checklist.lines.remove(0);
            (line.heard, line.unheard) = (named(heard), named(unheard));
            checklist_line(&line, false)
        };
        assert_eq!(
            shown(&["ken", "jun"], &[]),
            "[x] #family: shut out; ken and jun have heard"
        );
        assert_eq!(
            shown(&["ken"], &["baba"]),
            "[~] #family: the removed device is blocked by ken, but baba has not heard of the removal yet"
        );
    }

    #[test]
    fn a_line_that_names_people_or_was_ended_does_not_say_shut_out() {
        let person = |n, name: &str| AuthorView {
            pubkey: kukuri_domain::AuthorId([n; 32]),
            name: Some(name.to_owned()),
        };
        let oma = person(0xab, "oma\u{1b}[2J");
        let mut line = after_removal(Cure::KeepRunning).checklist.lines.remove(0);
        line.newcomers = vec![oma.clone()];
        line.named = vec![NamedMember {
            person: oma.clone(),
            invited_by: Some(person(0xcd, "hana")),
        }];
        let shown = checklist_line(&line, false);
        let named = format!("({}), invited by hana", oma.pubkey.short());
        assert!(shown.starts_with("[ ] #family: check who"), "{shown}");
        assert!(
            shown.contains(&named) && !shown.contains('\u{1b}'),
            "{shown}"
        );

        let mut line = after_removal(Cure::ShutOut).checklist.lines.remove(0);
        line.unheard = vec![person(1, "ken")];
        line.can_end = true;
        let shown = checklist_line(&line, false);
        assert!(shown.starts_with("[~] #family: not every device of ken"));
        assert!(shown.contains("--end-line id:"), "{shown}");
        line.can_end = false;
        line.is_ended = true;
        assert_eq!(
            checklist_line(&line, false),
            "[x] #family: ended by you, while it was still waiting for ken"
        );
    }

    #[test]
    fn the_checklist_asks_once_for_the_other_devices_and_names_the_one_that_reported() {
        let person = |name: &str| AuthorView {
            pubkey: kukuri_domain::AuthorId([1; 32]),
            name: Some(name.to_owned()),
        };
        let mut own = after_removal(Cure::ShutOut);
        own.checklist.unpaired = vec![PeerId([4; 32]), PeerId([5; 32])];
        own.checklist.reported_on = Some(PeerId([6; 32]));
        let line = &mut own.checklist.lines[0];
        line.unheard = vec![person("hana")];
        let mut other = line.clone();
        line.awaits_own_devices = true;
        other.robbed = vec![person("oma")];
        own.checklist.lines.push(other);
        let shown = checklist(&own).expect("a device was removed");
        for part in [
            "write nothing",
            "[~] #family: waiting for your other devices",
            "[~] #family: waiting until the lost device of oma",
            "A theft was reported on 06060606",
            "kukuri web add",
        ] {
            assert_eq!(shown.matches(part).count(), 1, "{part}: {shown}");
        }
    }

    #[test]
    fn only_a_device_that_was_not_wiped_has_a_thief() {
        for is_wiped in [true, false] {
            let mut own = after_removal(Cure::KeepRunning);
            own.checklist.removed[0].is_wiped = is_wiped;
            own.checklist.lines[0].has_mailbox = true;
            own.checklist.is_backed_up = Some(false);
            let shown = checklist(&own).expect("a device was removed");
            assert!(shown.contains("[ ] back up your keys"), "{shown}");
            assert_eq!(shown.contains("thief"), !is_wiped, "{shown}");
        }
    }

    #[test]
    fn only_a_finished_line_says_shut_out_and_ends_the_warning() {
        for (cure, part) in [
            (Cure::FoundAnew, "[ ] #family: the device had the owner key"),
            (Cure::ReturnAsOwner, "kukuri topic owner family --return"),
            (Cure::AskAdmin, "Ask an admin"),
            (Cure::UseFullDevice, "still in"),
            (Cure::KeepRunning, "no member has answered"),
            (Cure::ShutOut, "[x] #family: shut out"),
        ] {
            let own = after_removal(cure);
            let shown = checklist(&own).expect("a device was removed");
            assert!(shown.contains(part) && !shown.contains('\u{1b}'), "{shown}");
            assert_eq!(shown.contains("shut out"), cure == Cure::ShutOut);
            assert_eq!(checklist_warning(&own).is_none(), cure == Cure::ShutOut);
        }
    }
}
