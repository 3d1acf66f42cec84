//! Writes the heading and the body of a notification, in English or Japanese.
//!
//! It must never show a post's text unless the user has asked for that, because a locked screen may show it too.

use kukuri_domain::{circle::CircleRole, file::MediaKind};

use crate::{
    catalogue::Language,
    views::{NameMark, Notice, NoticeKind},
};

/// Most characters of a name that are shown.
const NAME_CHARS_MAX: usize = 40;

/// The number of characters from the end of a person's key that are shown beside a doubtful name, as on the page.
const KEY_END_CHARS: usize = 4;

/// The two lines of a notification.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoticeText {
    /// The heading.
    pub summary: String,
    /// The line below it.
    pub body: String,
}

impl NoticeText {
    /// Writes the text of a notification. With `with_text`, it includes the start of the post.
    pub fn of(notice: &Notice, language: Language, with_text: bool) -> Self {
        let author = author(notice, language);
        let topic = name(&notice.topic);
        let text = files(&notice.files, language).or_else(|| notice.text.clone());
        let text = text.filter(|_| with_text);
        let (summary, mut body) = match (text, notice.kind) {
            (Some(text), NoticeKind::Talk) => (author, text),
            (Some(text), NoticeKind::Post | NoticeKind::ForMe) => {
                (format!("{author} · {topic}"), text)
            }
            (_, kind) => (author, deed(kind, &topic, language)),
        };
        match (notice.more, language) {
            (0, _) => {}
            (more, Language::English) => body += &format!(" (and {more} more)"),
            (more, Language::Japanese) => body += &format!("（ほか {more} 件）"),
        }
        Self { summary, body }
    }
}

/// The author's name, with a warning if they are a stranger or share a name. The warning comes first, because systems
/// cut a long heading.
fn author(notice: &Notice, language: Language) -> String {
    use {Language::*, NameMark::*};
    let name = name(&notice.author);
    let npub = notice.pubkey.npub();
    let end = &npub[npub.len() - KEY_END_CHARS..];
    match (notice.mark, language) {
        (Plain, _) => name,
        (Namesake, _) => format!("{name} …{end}"),
        (Stranger | StrangerWithNamesake, English) => format!("Stranger: {name} …{end}"),
        (Stranger | StrangerWithNamesake, Japanese) => format!("知らない人：{name} …{end}"),
        (Lookalike, English) => format!("Not the {name} you know …{end}"),
        (Lookalike, Japanese) => format!("別人：知り合いと同名の {name} …{end}"),
    }
}

/// Describes the files of a post without a text. Returns `None` for no file, and for a single document, whose name says
/// more.
fn files(kinds: &[MediaKind], language: Language) -> Option<String> {
    use {Language::*, MediaKind::*};
    let first = *kinds.first()?;
    let is_one_kind = kinds.iter().all(|kind| *kind == first);
    let kind = if is_one_kind { first } else { Other };
    Some(match (language, kind, kinds.len()) {
        (English, Picture, 1) => "Photo".to_owned(),
        (English, Video, 1) => "Video".to_owned(),
        (English, Audio, 1) => "Audio message".to_owned(),
        (Japanese, Picture, 1) => "写真".to_owned(),
        (Japanese, Video, 1) => "動画".to_owned(),
        (Japanese, Audio, 1) => "音声メッセージ".to_owned(),
        (_, _, 1) => return None,
        (English, Picture, count) => format!("{count} photos"),
        (English, Video, count) => format!("{count} videos"),
        (English, _, count) => format!("{count} files"),
        (Japanese, Picture, count) => format!("写真 {count} 枚"),
        (Japanese, Video, count) => format!("動画 {count} 本"),
        (Japanese, _, count) => format!("ファイル {count} 件"),
    })
}

/// Describes what the author did, as the body of a notification that shows no text of a post.
fn deed(kind: NoticeKind, topic: &str, language: Language) -> String {
    use {Language::*, NoticeKind::*};
    match (language, kind) {
        (English, Talk) => "wrote to you".to_owned(),
        (English, Post) => format!("wrote in {topic}"),
        (English, ForMe) => format!("wrote to you in {topic}"),
        (English, TalkRequest) => "wants to message you".to_owned(),
        (English, Invite) => format!("invites you to {topic}"),
        (English, KeyRequest) => format!("lost a device, and needs your help in {topic}"),
        (English, Role(CircleRole::Host)) => format!("made you a moderator of {topic}"),
        (English, Role(CircleRole::Member)) => format!("approved you in {topic}"),
        (English, Role(CircleRole::Hidden)) => format!("hid your messages in {topic}"),
        (English, Role(CircleRole::Newcomer)) => {
            format!("changed the moderators of {topic}; your messages wait for approval again")
        }
        (Japanese, Role(CircleRole::Host)) => format!("あなたを {topic} のモデレーターにしました"),
        (Japanese, Role(CircleRole::Member)) => format!("あなたを {topic} に承認しました"),
        (Japanese, Role(CircleRole::Hidden)) => {
            format!("{topic} であなたのメッセージを非表示にしました")
        }
        (Japanese, Role(CircleRole::Newcomer)) => {
            format!(
                "{topic} のモデレーターを変更しました。あなたのメッセージは再び承認を待っています"
            )
        }
        (Japanese, Talk) => "メッセージが届きました".to_owned(),
        (Japanese, Post) => format!("{topic} に送信しました"),
        (Japanese, ForMe) => format!("{topic} であなた宛てのメッセージがあります"),
        (Japanese, TalkRequest) => "メッセージリクエストが届きました".to_owned(),
        (Japanese, Invite) => format!("{topic} への招待が届きました"),
        (Japanese, KeyRequest) => {
            format!("デバイスをなくしました。{topic} であなたの確認が必要です")
        }
    }
}

/// Shortens a name, and removes control characters and the bidirectional marks that could reverse the text after it.
fn name(text: &str) -> String {
    let is_bidi = |c: char| matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let shown = text.chars().filter(|c| !c.is_control() && !is_bidi(*c));
    shown.take(NAME_CHARS_MAX).collect()
}

#[cfg(test)]
pub(super) mod tests {
    use kukuri_domain::{AuthorId, EventId, TopicId};

    use super::*;

    pub fn notice(kind: NoticeKind, text: &str) -> Notice {
        let is_post = !matches!(kind, NoticeKind::TalkRequest | NoticeKind::Invite);
        Notice {
            kind,
            author: "Ken".to_owned(),
            mark: NameMark::Plain,
            pubkey: AuthorId([3; 32]),
            topic_id: TopicId([1; 32]),
            topic: "Kitamura Family".to_owned(),
            post: is_post.then_some(EventId([2; 32])),
            text: is_post.then(|| text.to_owned()),
            files: Vec::new(),
            more: 0,
        }
    }

    fn words(notice: &Notice, language: Language, with_text: bool) -> String {
        let NoticeText { summary, body } = NoticeText::of(notice, language, with_text);
        format!("{summary} | {body}")
    }

    #[test]
    fn the_text_shows_only_on_request() {
        for (kind, without, with) in [
            (NoticeKind::Talk, "Ken | wrote to you", "Ken | at six"),
            (
                NoticeKind::Post,
                "Ken | wrote in Kitamura Family",
                "Ken · Kitamura Family | at six",
            ),
            (
                NoticeKind::Invite,
                "Ken | invites you to Kitamura Family",
                "Ken | invites you to Kitamura Family",
            ),
        ] {
            let notice = notice(kind, "at six");
            assert_eq!(words(&notice, Language::English, false), without);
            assert_eq!(words(&notice, Language::English, true), with);
        }
    }

    #[test]
    fn a_stranger_never_passes_for_a_known_person() {
        let mut notice = notice(NoticeKind::TalkRequest, "");
        let npub = notice.pubkey.npub();
        for (mark, who) in [
            (NameMark::Namesake, "Ken"),
            (NameMark::Stranger, "Stranger: Ken"),
            (NameMark::StrangerWithNamesake, "Stranger: Ken"),
            (NameMark::Lookalike, "Not the Ken you know"),
        ] {
            notice.mark = mark;
            let expected = format!("{who} …{} | wants to message you", &npub[59..]);
            assert_eq!(words(&notice, Language::English, false), expected);
        }
    }

    #[test]
    fn files_stand_in_for_a_missing_text() {
        use {Language::*, MediaKind::*};
        let mut notice = notice(NoticeKind::Talk, "map.pdf");
        notice.files = vec![Pdf];
        assert_eq!(words(&notice, English, true), "Ken | map.pdf");
        notice.files = vec![Picture; 4];
        assert_eq!(words(&notice, English, true), "Ken | 4 photos");
        assert_eq!(words(&notice, English, false), "Ken | wrote to you");
        notice.files = vec![Video];
        assert_eq!(words(&notice, English, true), "Ken | Video");
        notice.files = vec![Picture, Pdf];
        assert_eq!(words(&notice, Japanese, true), "Ken | ファイル 2 件");
    }

    #[test]
    fn merged_posts_are_counted_and_names_stay_on_their_line() {
        let mut notice = notice(NoticeKind::Talk, "");
        notice.author = "み\u{202e}なと\n".to_owned();
        notice.more = 2;
        assert_eq!(
            words(&notice, Language::Japanese, false),
            "みなと | メッセージが届きました（ほか 2 件）"
        );
        assert_eq!(name(&"x".repeat(500)).len(), NAME_CHARS_MAX);
    }
}
