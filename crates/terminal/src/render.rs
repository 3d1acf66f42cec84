//! The lines of the chat and the commands. This file has posts; the files below it have the rest.
//!
//! Pure: views in, text out. Everything that a peer wrote passes through `text` first. Colours
//! carry no meaning of their own and are left out where the output is no terminal.

mod backups;
mod bookmarks;
mod browsers;
mod checks;
mod clock;
pub mod community;
mod conversation;
pub mod counted;
mod devices;
mod entries;
mod figures;
mod files;
mod inbox;
pub mod joining;
mod layout;
pub mod leaving;
mod limits;
mod lost;
pub mod mailbox;
mod members;
pub mod mirrors;
mod moves;
mod muting;
pub mod names;
mod new_keys;
mod people;
mod private;
mod quotes;
mod removals;
mod rescue;
mod safety_words;
mod seen;
mod sent;
pub mod shared_texts;
mod standing;
mod sync;
mod talks;
pub mod timer;
mod words;

use chrono::{DateTime, Days, NaiveDate, TimeZone};
use kukuri_application::{
    ports::PostState,
    views::{AuthorView, DeliveryView, FoundView, PostView},
};
use kukuri_domain::{AuthorId, SignedEvent, TopicName, UnixMs};
use kukuri_node::config::KeyView;

use crate::{
    delivery::{mark, mark_of_post},
    language::say,
    screen, text,
};
use figures::table;

pub use backups::{
    auto_backups, auto_backups_unknown, backup, backup_after_pairing, backup_files,
    backup_folder_remarks, backup_missing, backup_progress, earlier_devices, erase_warning, erased,
    files_only_here, files_only_on, missing_keys, owner_keys_only_on, still_reading,
};
pub use browsers::{browser_offer, browsers, browsers_kept_out, browsers_removed, site_written};
pub use checks::{check, conclusion};
pub use clock::clock;
pub use conversation::{deleted, deleted_post, deletion_limits, edited, reacted, reaction_undone};
pub use devices::{
    after_theft, browsers_after_theft, checklist_warning, device_added, device_name,
    device_removed, dispute, locked_out, own_devices, paired, still_in,
};
pub use entries::{entries_counted, entry_written, imported};
pub(crate) use figures::{duration, milliseconds};
pub use figures::{grouped, seconds};
pub(crate) use files::with_doubt;
pub use files::{
    copying, fetching, file_line, files_warning, forgotten_files, only_here, saved, saving,
};
pub use layout::{Layout, Rest};
pub use limits::limit_warnings;
pub use lost::LostBy;
pub use members::{
    alone, explain, fetched, looking, peer_author, peer_disconnected, peer_joined, peer_known,
    peer_left, peers, progress,
};
pub use moves::{
    follower_warning, forward_later, forwarded, join_and_move, left_behind, move_later, move_offer,
    moved, moved_back, moves_when_offered, replaced, stayed,
};
pub use new_keys::{key_request, recreated};
pub use people::person;
pub use private::{
    created, how_to_invite, member_changed, return_waits, ticket, ticket_intro, unanswered,
    unknown_to, unreviewed,
};
pub use rescue::rescued;
pub use safety_words::safety_words;
pub use seen::Seen;
pub use sent::{not_delivered, still_waits, waits_for_safe_topic};
pub use standing::{
    after_joining, begin_of, earlier_posts, identity_intro, joined, name_with_kind, newest_posts,
    node_status, other_copy, status, storage, topic, topic_intro, topics, up_intro,
};
pub use sync::{handed_over, sync_age, synced};
pub use talks::{hold, invited};
pub use talks::{talk_lost, talk_restarts};
pub use words::state;

/// Columns of the name of an author.
const NAME_COLUMNS: usize = 8;

/// Columns of a name in a sentence.
const PERSON_COLUMNS: usize = 24;

/// Widest line that is filled up (day separators, states at the right).
const COLUMNS_MAX: usize = 100;

/// Markers for the start and the end of a match, used until the text has been sanitised. They are
/// noncharacters, and any in the text itself are replaced.
const MATCH_BEGINS: char = '\u{fdd0}';
const MATCH_ENDS: char = '\u{fdd1}';

/// Writes lines for one reader: their time zone, their width, their colours.
#[derive(Debug, Clone)]
pub struct Render<Tz: TimeZone> {
    /// The reader's time zone.
    pub zone: Tz,
    /// The reader's account.
    pub own: AuthorId,
    /// Whether escapes for colours are understood.
    pub has_colours: bool,
    /// Whether posts are shown with their ids, reactions and replies.
    pub has_ids: bool,
    /// The authors and posts that this reader has seen.
    pub seen: Seen,
    /// The layout of long texts.
    pub layout: Layout,
}

impl<Tz: TimeZone> Render<Tz> {
    /// Renders a post: its time, author and text, and for an own post its delivery state.
    pub fn post(&self, post: &PostView, delivery: Option<DeliveryView>, columns: usize) -> String {
        self.whole(post, &self.whom(post), delivery, columns)
    }

    /// Renders a post with its details. `whom` names the post that it answers, and precedes the
    /// text.
    fn whole(
        &self,
        post: &PostView,
        whom: &str,
        delivery: Option<DeliveryView>,
        columns: usize,
    ) -> String {
        if let Some(host) = self.hider(post) {
            let line = format!("({})", community::hidden_by(host));
            return self.text_of(post, "", &line, columns).0;
        }
        let deleted = say!("(deleted by its author)", "（本人が削除しました）");
        let reposted = say!("reposted:", "リポスト:");
        let attached = say!("attached:", "添付:");
        let content = match post.deleted_at {
            Some(_) => &deleted,
            None if post.file_urls().next().is_some() && post.text().is_empty() => &attached,
            None if post.quote.is_some() && post.text().is_empty() => &reposted,
            None => post.text(),
        };
        let (shown, left_out) = self.text_of(post, whom, content, columns);
        let shown = match delivery.filter(|_| post.author.pubkey == self.own && !post.is_doubtful) {
            Some(delivery) if post.deleted_at.is_some() => {
                with_state(&shown, &mark(delivery), columns)
            }
            Some(delivery) => with_state(&shown, &mark_of_post(&post.event, delivery), columns),
            None if post.is_undelivered => {
                with_state(&shown, &say!("not delivered", "届いていません"), columns)
            }
            None => shown,
        };
        self.with_details(post, shown, left_out, columns)
    }

    /// Returns the moderator who hid a post from this reader.
    fn hider<'a>(&self, post: &'a PostView) -> Option<&'a AuthorView> {
        let is_shown = self.seen.shows_hidden || post.author.pubkey == self.own;
        post.hidden_by.as_ref().filter(|_| !is_shown)
    }

    /// Returns the label of an author beside their posts: their name, cut to fit, or the start of
    /// their key if they have no name or call themselves "you". An author who shares a name gets
    /// both.
    fn name_of(&self, author: &AuthorView) -> String {
        self.name_within(author, NAME_COLUMNS)
    }

    /// Returns the name beside a post. A post that a thief may have written is never labelled
    /// "you".
    fn writer_of(&self, post: &PostView) -> String {
        if post.is_doubtful {
            self.chosen_name_within(&post.author, NAME_COLUMNS)
        } else {
            self.name_of(&post.author)
        }
    }

    /// Returns a member's name for use in a sentence. `None` stands for a peer that has not proved
    /// its person.
    pub fn person(&self, author: Option<&AuthorView>) -> String {
        match author {
            Some(author) if author.pubkey == self.own => {
                say!("another node of yours", "自分の別のノード")
            }
            Some(author) => self.name_within(author, PERSON_COLUMNS),
            None => say!("a member", "メンバー"),
        }
    }

    fn name_within(&self, author: &AuthorView, columns: usize) -> String {
        if author.pubkey == self.own {
            say!("you", "自分")
        } else {
            self.chosen_name_within(author, columns)
        }
    }

    fn chosen_name_within(&self, author: &AuthorView, columns: usize) -> String {
        let you = say!("you", "自分");
        let key = author.pubkey.short();
        let Some(name) = author.name.as_deref().map(text::one_line) else {
            return key;
        };
        if text::looks(&seen::label(author)) == text::looks(&you) {
            return key;
        }
        let label = text::shortened(&name, columns);
        if self.seen.is_shared(author) || (label != name && self.seen.is_stranger(author)) {
            format!("{label} {key}")
        } else {
            label
        }
    }

    /// Renders a post's id if wanted, its time and its author, with `content` as its text. Also
    /// returns the number of lines that were left out.
    fn text_of(
        &self,
        post: &PostView,
        whom: &str,
        content: &str,
        columns: usize,
    ) -> (String, usize) {
        let head = self.head(post);
        let name = text::padded(&self.writer_of(post), NAME_COLUMNS);
        let begin = text::width(&head) + 2 + text::width(&name) + 2;
        let whom_columns = text::width(&screen::without_colours(whom));
        let area = layout::TextArea {
            below: head.len() + 2 + NAME_COLUMNS + 2,
            used: begin + whom_columns,
            columns,
        };
        let laid = self.layout.laid(&text::lines(content), area);
        let shown = format!("{}  {name}  {whom}{}", self.dim(&head), laid.text);
        (shown, laid.left_out)
    }

    /// Id and time.
    fn head(&self, post: &PostView) -> String {
        let at = self.local(post.event.order().at());
        let time = at.map_or_else(
            || "--:--".to_owned(),
            |at| at.naive_local().format("%H:%M").to_string(),
        );
        if self.has_ids {
            format!("{}  {time}", self.seen.id_of(post.event.id()))
        } else {
            time
        }
    }

    /// The text of a post and the details below it, indented so that nobody takes them for the text.
    fn with_details(
        &self,
        post: &PostView,
        mut shown: String,
        left_out: usize,
        columns: usize,
    ) -> String {
        let indent = self.layout.details_at(self.head(post).len() + 2, columns);
        let mut add = |line: String| {
            for row in self.layout.rows(&line, columns.saturating_sub(indent)) {
                shown.push('\n');
                shown.push_str(&self.dim(&format!("{}{row}", " ".repeat(indent))));
            }
        };
        if post.is_doubtful {
            add(moves::doubtful());
        }
        for line in self.quoted(post) {
            add(line);
        }
        if left_out > 0 {
            add(self
                .layout
                .rest_of(&self.seen.id_of(post.event.id()), left_out));
        }
        for line in files::file_lines(post) {
            add(line);
        }
        if let Some(state) = community::post_state(post) {
            add(state);
        }
        if let Some(end) = self.end_of(post) {
            add(end);
        }
        if self.seen.removals.is_late(post) {
            add(say!(
                "arrived after the removal",
                "外されたあとに届いたメッセージ"
            ));
        }
        if let Some(details) = self.details(post).filter(|_| self.has_ids) {
            add(details);
        }
        shown
    }

    /// Renders the new delivery state of an own post whose lines can no longer be replaced.
    pub fn later_state(
        &self,
        event: &SignedEvent,
        delivery: DeliveryView,
        columns: usize,
    ) -> String {
        let states = mark_of_post(event, delivery);
        let room = columns
            .min(COLUMNS_MAX)
            .saturating_sub(text::width(&states) + 10);
        let post = PostView::bare(event.clone(), UnixMs(0), PostState::default());
        let first = text::lines(gist(&post))
            .into_iter()
            .next()
            .unwrap_or_default();
        self.dim(&format!(
            "       {states}: {}",
            text::shortened(&first, room)
        ))
    }

    /// Renders the date separator above a post. Returns `None` if the previous post has the same
    /// day.
    pub fn day(
        &self,
        at: UnixMs,
        before: Option<UnixMs>,
        now: UnixMs,
        columns: usize,
    ) -> Option<String> {
        let date = self.date(at)?;
        if before.and_then(|before| self.date(before)) == Some(date) {
            return None;
        }
        let today = self.date(now);
        let yesterday = today.and_then(|today| today.checked_sub_days(Days::new(1)));
        let name = if Some(date) == today {
            say!("today", "今日")
        } else if Some(date) == yesterday {
            say!("yesterday", "昨日")
        } else {
            date.to_string()
        };
        let head = format!("-- {name} ");
        let rest = columns.min(COLUMNS_MAX).saturating_sub(text::width(&head));
        Some(self.dim(&format!("{head}{}", "-".repeat(rest.max(2)))))
    }

    /// Above posts that a search found: their topic and day.
    pub fn found_heading(&self, topic: &TopicName, at: UnixMs) -> String {
        let day = self
            .date(at)
            .map_or_else(|| "-".to_owned(), |date| date.to_string());
        self.dim(&format!("{}  {day}", text::with_sign(topic)))
    }

    /// A post that a search found, the matches emphasised where that can be shown.
    pub fn found(&self, found: &FoundView, columns: usize) -> String {
        if !self.has_colours || found.post.text().is_empty() {
            return self.post(&found.post, None, columns);
        }
        let is_match = |index| found.matches.iter().any(|range| range.contains(&index));
        let mut marked = String::new();
        let mut was_match = false;
        for (index, c) in found.post.text().chars().enumerate() {
            if is_match(index) != was_match {
                was_match = !was_match;
                marked.push(if was_match { MATCH_BEGINS } else { MATCH_ENDS });
            }
            let is_ours = matches!(c, MATCH_BEGINS | MATCH_ENDS);
            marked.push(if is_ours {
                char::REPLACEMENT_CHARACTER
            } else {
                c
            });
        }
        if was_match {
            marked.push(MATCH_ENDS);
        }
        let whom = self.whom(&found.post);
        let (shown, left_out) = self.text_of(&found.post, &whom, &marked, columns);
        let shown = shown
            .replace(MATCH_BEGINS, "\x1b[1m")
            .replace(MATCH_ENDS, "\x1b[22m");
        // If the text was cut inside a match, end the emphasis so that it does not spill over.
        let end = if left_out > 0 { "\x1b[22m" } else { "" };
        self.with_details(&found.post, shown + end, left_out, columns)
    }

    /// A remark of the program.
    pub fn remark(&self, text: &str) -> String {
        self.dim(text)
    }

    fn local(&self, at: UnixMs) -> Option<DateTime<Tz>> {
        // An author may write any number, so a time outside the calendar gives `None`.
        self.zone
            .timestamp_millis_opt(i64::try_from(at.0).ok()?)
            .single()
    }

    fn date(&self, at: UnixMs) -> Option<NaiveDate> {
        Some(self.local(at)?.date_naive())
    }

    fn dim(&self, text: &str) -> String {
        if self.has_colours {
            format!("\x1b[2m{text}\x1b[0m")
        } else {
            text.to_owned()
        }
    }
}

/// The text of a post, or the name of its first file if it has no text.
fn gist(post: &PostView) -> &str {
    match post.files.first() {
        Some(file) if post.text().is_empty() => &file.name,
        _ => post.words(),
    }
}

/// The state at the right of the last line, or below it where there is no room.
fn with_state(post: &str, state: &str, columns: usize) -> String {
    let columns = columns.min(COLUMNS_MAX);
    let last = post.rsplit('\n').next().unwrap_or_default();
    let used = text::width(&screen::without_colours(last)) + 2 + text::width(state);
    if used <= columns {
        let gap = " ".repeat(columns - used + 2);
        format!("{post}{gap}{state}")
    } else {
        let gap = " ".repeat(columns.saturating_sub(text::width(state)));
        format!("{post}\n{gap}{state}")
    }
}

/// `kukuri config show`
pub fn config(keys: &[KeyView]) -> String {
    let mut rows = vec![[
        say!("key", "キー"),
        say!("value", "値"),
        say!("set by", "設定元"),
    ]];
    rows.extend(keys.iter().map(|key| {
        [
            key.key.to_owned(),
            text::one_line(key.value.as_deref().unwrap_or("-")),
            match (&key.variable, key.origin.as_deref()) {
                (Some(name), _) => say!(
                    "environment variable {name}",
                    "環境変数 {name}",
                    name = text::one_line(name)
                ),
                (None, Some(origin)) => text::one_line(origin),
                (None, None) => say!("default", "既定値"),
            },
        ]
    }));
    table(&rows)
}

/// `/help`
pub fn help() -> String {
    say!(
        "/reply ID TEXT   reply to a message; its ID is shown before it\n\
     /react ID SIGN   react to a message with a sign or a short word\n\
     /edit ID TEXT    edit one of your messages\n\
     /delete ID       delete one of your messages\n\
     /attach PATH     send a picture or a file; a description may follow the path\n\
     /save ID[/N]     save the files of a message, or one of them; a path may follow\n\
     /show ID         show all of a long message\n\
     /older           show older messages\n\
     /search WORDS    find messages of this topic\n\
     /bookmark ID     bookmark a message, or remove its bookmark\n\
     /name NAME       set your name\n\
     /mute WHO        hide the messages of an author: a name, or eight digits of the key\n\
     /unmute WHO      show them again\n\
     /found           become the founder of this public topic\n\
     /about [TEXT]    show its moderators and description, or set the description\n\
     /pin ID          pin a message, or unpin it\n\
     /newcomers       list who waits for approval; /newcomers hidden: who is hidden\n\
     /approve WHO|ID  as a moderator, show a person or a message to everybody\n\
     /hide WHO|ID     as a moderator, hide a person or a message from everybody\n\
     /moderator WHO   as the founder, name a moderator\n\
     /dismiss WHO     as the founder, end a moderator's role\n\
     /peers           list the connected members, and how kukuri found them\n\
     /explain         show how kukuri looked for members, and what it found\n\
     /status          show the state of this topic and this node\n\
     /leave           leave the topic; its messages stay here\n\
     /quit            end the chat and stay a member (also Ctrl-D and Ctrl-C)\n\
     /help            show this list\n\
     //text           send a line that begins with /",
        "/reply ID 本文   メッセージに返信する。ID はメッセージの前にある文字\n\
         /react ID 記号   記号か短い言葉でメッセージにリアクションする\n\
         /edit ID 本文    自分のメッセージを編集する\n\
         /delete ID       自分のメッセージを削除する\n\
         /attach パス     画像やファイルを投稿する。パスの後に説明を書ける\n\
         /save ID[/N]     メッセージのファイルを保存する。後に保存先を書ける\n\
         /show ID         長いメッセージをすべて表示する\n\
         /older           前のメッセージを表示する\n\
         /search 言葉     このトピックのメッセージを探す\n\
         /bookmark ID     メッセージをブックマークする。もう一度で外す\n\
         /name 名前       自分の名前を決める\n\
         /mute 相手       投稿者のメッセージを隠す。名前か、鍵の先頭 8 桁で指定する\n\
         /unmute 相手     また表示する\n\
         /found           この公開トピックの創設者になる\n\
         /about [本文]    モデレーターと説明を表示する。本文を書くと説明を設定する\n\
         /pin ID          メッセージをピン留めする。もう一度で外す\n\
         /newcomers       承認を待っている人を表示する。/newcomers hidden は非表示の人\n\
         /approve 相手|ID モデレーターとして、人やメッセージを全員に表示する\n\
         /hide 相手|ID    モデレーターとして、人やメッセージを全員から隠す\n\
         /moderator 相手  創設者として、モデレーターに指名する\n\
         /dismiss 相手    創設者として、モデレーターから外す\n\
         /peers           接続中のメンバーと、見つけた方法を表示する\n\
         /explain         メンバーを探すために何を試し、どうなったか\n\
         /status          このトピックとノードの状態を表示する\n\
         /leave           トピックから退出する。メッセージはここに残る\n\
         /quit            チャットを終える。参加は続く（Ctrl-D、Ctrl-C でも）\n\
         /help            この一覧を表示する\n\
         //本文           / で始まる行を投稿する"
    )
}

#[cfg(test)]
pub(crate) mod tests;
