//! Files: their line below a post, who has them, and the progress of a transfer.
//!
//! Must never put a name or a description inside the brackets, where the program speaks.

use std::path::Path;

use chrono::{Local, TimeZone};
use kukuri_application::views::{
    Availability, FileDetails, FileState, FileUsage, FileView, ForgottenView, PostView,
};
use kukuri_domain::{UnixMs, file::MediaKind};
use kukuri_node::size::size_text;

use super::{
    PERSON_COLUMNS, Render,
    figures::{ago, bar, duration, table},
};
use crate::{
    language::{chosen, say},
    text,
};

/// Columns of a file's name in a line of progress.
const NAME_COLUMNS: usize = 20;

/// `[1: picture, 2048x1536, 413 kB, here] A heron on the weir`. A post that has just arrived does not know
/// the state of its files, so a file of which nothing is known shows none.
pub fn file_line(file: &FileView) -> String {
    let mut facts = facts(file);
    facts.extend(state(file));
    facts.extend(small_copy(file));
    let words = match (&file.alt, file.kind) {
        (Some(alt), MediaKind::Picture) => alt.clone(),
        (Some(alt), _) => format!("{}: {alt}", file.name),
        (None, _) => file.name.clone(),
    };
    format!(
        "[{}: {}] {}",
        file.n,
        facts.join(", "),
        text::one_line(&words)
    )
}

/// A line for each file of a post, then for each that it names on another server.
pub(super) fn file_lines(post: &PostView) -> impl Iterator<Item = String> {
    let external = post.external_files.iter().map(|url| {
        format!(
            "[{}] {}",
            say!("a file on another server", "ほかのサーバーにあるファイル"),
            text::one_line(url)
        )
    });
    post.files.iter().map(file_line).chain(external)
}

/// The value of an entry that holds a file.
pub(super) fn as_value(file: &FileView) -> String {
    let mut facts = vec![say!("file", "ファイル"), size_text(file.size)];
    facts.extend(state(file));
    facts.extend(small_copy(file));
    format!("({})", facts.join(", "))
}

fn facts(file: &FileView) -> Vec<String> {
    let mut facts = vec![match file.kind {
        MediaKind::Picture => say!("picture", "画像"),
        MediaKind::Video => say!("video", "動画"),
        MediaKind::Audio if file.waveform.is_some() => say!("voice message", "ボイスメッセージ"),
        MediaKind::Audio => say!("sound", "音声"),
        MediaKind::Pdf => "PDF".to_owned(),
        MediaKind::Text => say!("plain text", "テキスト"),
        MediaKind::Other => say!("file", "ファイル"),
    }];
    let sides = file.width.zip(file.height);
    facts.extend(sides.map(|(width, height)| format!("{width}x{height}")));
    facts.extend(file.duration_ms.map(length));
    facts.push(size_text(file.size));
    facts
}

/// `0:07`, `1:02:03`
fn length(ms: u32) -> String {
    let seconds = (ms.saturating_add(500) / 1_000).max(1);
    match (seconds / 3_600, seconds / 60 % 60, seconds % 60) {
        (0, minutes, seconds) => format!("{minutes}:{seconds:02}"),
        (hours, minutes, seconds) => format!("{hours}:{minutes:02}:{seconds:02}"),
    }
}

/// What this device has of a file; `None` if it has nothing and wants nothing.
fn state(file: &FileView) -> Option<String> {
    let now = file.availability;
    Some(match now.state {
        FileState::Here if now.is_kept => say!("here, kept", "取得済み・保持"),
        FileState::Here => say!("here", "取得済み"),
        FileState::Partly => say!(
            "{n} % here",
            "{n} % 取得済み",
            n = percent(now.have, file.size)
        ),
        FileState::Nobody => say!("nobody online has it", "持っている人がオフライン"),
        FileState::Relayed => say!("too large for a relay", "リレーには大きすぎる"),
        FileState::NoRoom => say!("no room for it", "空き不足"),
        FileState::NotStored => say!("storing it failed", "保存に失敗"),
        FileState::Evicted => say!("not here any more", "このデバイスにはもうない"),
        FileState::Forgotten => say!("forgotten", "破棄済み"),
        FileState::Absent if now.is_wanted || now.is_kept => say!("to be fetched", "取得待ち"),
        FileState::Absent => return None,
    })
}

fn small_copy(file: &FileView) -> Option<String> {
    file.small_copy.map(|_| {
        say!(
            "small copy here: file get --small-copy",
            "縮小版あり: file get --small-copy"
        )
    })
}

fn state_or_absent(file: &FileView) -> String {
    state(file).unwrap_or_else(|| say!("not here", "未取得"))
}

fn percent(done: u64, all: u64) -> u64 {
    done.min(all) * 100 / all.max(1)
}

/// The progress of a file that is being fetched.
pub fn fetching(file: &FileView, now: Availability) -> String {
    let name = text::shortened(&text::one_line(&file.name), NAME_COLUMNS);
    match now.state {
        _ if now.providers > 0 => say!(
            "fetching {name}  {progress}",
            "{name} を取得中  {progress}",
            name = name,
            progress = progress(now.have, file.size)
        ),
        _ if now.have == file.size => say!("checking {name}", "{name} を検証中", name = name),
        FileState::Relayed => say!(
            "looking for a direct path to a member who has {name}",
            "{name} を持っているメンバーへの直接の経路を探しています",
            name = name
        ),
        _ => say!(
            "looking for a member who has {name}",
            "{name} を持っているメンバーを探しています",
            name = name
        ),
    }
}

/// The progress of a file that is being copied out of the profile.
pub fn saving(file: &FileView, done: u64) -> String {
    say!(
        "saving {name}  {progress}",
        "{name} を保存中  {progress}",
        name = text::shortened(&text::one_line(&file.name), NAME_COLUMNS),
        progress = progress(done, file.size)
    )
}

fn progress(done: u64, all: u64) -> String {
    format!(
        "[{}] {}/{}",
        bar(done, all),
        size_text(done),
        size_text(all)
    )
}

/// The line while the node copies a user's files into the profile.
pub fn copying(bytes: u64, for_ms: u64) -> String {
    say!(
        "copying {size} into the profile, for {time} now",
        "{size} をプロファイルにコピー中（{time}経過）",
        size = size_text(bytes),
        time = duration(for_ms)
    )
}

/// A file has reached its destination.
pub fn saved(file: &FileView, path: &Path) -> String {
    say!(
        "saved {path} ({size})",
        "{path} に保存しました（{size}）",
        path = text::one_line(&path.display().to_string()),
        size = size_text(file.size)
    )
}

/// The warning about own files that no other device has; `None` if others have all.
pub fn only_here(files: &[FileView]) -> Option<String> {
    let mut lone = files.iter().filter(|file| file.availability.held_by == 0);
    let name = text::one_line(&lone.next()?.name);
    Some(match lone.count() {
        0 => say!(
            "Nobody has {name} yet. Keep `kukuri up` running until others have it.",
            "{name} はまだ誰も持っていません。ほかの人に届くまで `kukuri up` を動かしておいてください。",
            name = name
        ),
        more => say!(
            "Nobody has {n} of the files yet. Keep `kukuri up` running until others have them.",
            "{n} 個のファイルはまだ誰も持っていません。ほかの人に届くまで `kukuri up` を動かしておいてください。",
            n = more + 1
        ),
    })
}

/// A statement about copies, with the time since which their holders have not confirmed it, if there is one.
pub(crate) fn with_doubt(claim: String, unconfirmed_since: Option<UnixMs>) -> String {
    let Some(since) = unconfirmed_since else {
        return claim;
    };
    let since = Local.timestamp_millis_opt(i64::try_from(since.0).unwrap_or(0));
    let time = since
        .single()
        .map(|at| at.format("%Y-%m-%d %H:%M").to_string());
    say!(
        "{claim} (not confirmed since {time})",
        "{claim}（{time} 以降は未確認）",
        claim = claim,
        time = time.unwrap_or_default()
    )
}

/// The warning of `kukuri status` for files that are running out of room.
pub fn files_warning(usage: &FileUsage) -> Option<String> {
    let finding = chosen(usage.warning()?.words());
    Some(say!(
        "files take {finding}",
        "ファイルの使用量は {finding}",
        finding = finding
    ))
}

/// `kukuri file forgotten`
pub fn forgotten_files(files: &[ForgottenView], now: UnixMs) -> String {
    let mut rows = vec![[
        "ID".to_owned(),
        say!("name", "名前"),
        say!("size", "大きさ"),
        say!("forgotten", "破棄済み"),
    ]];
    rows.extend(files.iter().map(|file| {
        [
            file.id.hash().short(),
            text::one_line(&file.name),
            size_text(file.id.size()),
            ago(file.at, now),
        ]
    }));
    table(&rows)
}

impl<Tz: TimeZone> Render<Tz> {
    /// `kukuri file list`. It takes the posts newest first, and lists their files oldest first.
    pub fn files(&self, posts: &[PostView]) -> String {
        let mut rows = vec![[
            say!("file", "ファイル"),
            say!("name", "名前"),
            say!("size", "大きさ"),
            say!("by", "書いた人"),
            say!("state", "状態"),
            say!("copies", "コピー"),
        ]];
        for post in posts.iter().rev() {
            rows.extend(post.files.iter().map(|file| {
                [
                    format!("{}/{}", self.seen.id_of(post.event.id()), file.n),
                    text::one_line(&file.name),
                    size_text(file.size),
                    self.writer_of(post),
                    state_or_absent(file),
                    with_doubt(
                        file.availability.held_by.to_string(),
                        file.availability.unconfirmed_since,
                    ),
                ]
            }));
        }
        table(&rows)
    }

    /// `kukuri file show`
    pub fn file_details(&self, details: &FileDetails) -> String {
        let file = &details.file;
        let mut facts = facts(file);
        facts.push(state_or_absent(file));
        let mut lines = vec![format!(
            "[{}: {}] {}",
            file.n,
            facts.join(", "),
            text::one_line(&file.name)
        )];
        lines.extend(file.alt.as_deref().map(|alt| {
            say!(
                "description: {alt}",
                "説明: {alt}",
                alt = text::one_line(alt)
            )
        }));
        let mut holders = match file.availability.held_by {
            0 => say!(
                "no other device is known to have it",
                "持っていると分かっているデバイスは、ほかにありません"
            ),
            1 => say!("1 other device has it", "ほかのデバイス 1 台が持っています"),
            n => say!(
                "{n} other devices have it",
                "ほかのデバイス {n} 台が持っています",
                n = n
            ),
        };
        let names = details.holders.iter();
        let names: Vec<String> = names
            .map(|who| self.name_within(who, PERSON_COLUMNS))
            .collect();
        if !names.is_empty() {
            holders = format!("{holders}: {}", names.join(", "));
        }
        lines.push(with_doubt(holders, file.availability.unconfirmed_since));
        lines.join("\n  ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::tests::file;

    #[test]
    fn a_line_says_what_a_file_is_and_what_is_here_of_it() {
        let mut heron = FileView {
            kind: MediaKind::Picture,
            width: Some(2_048),
            height: Some(1_536),
            alt: Some("A heron on the weir".to_owned()),
            ..file(1, "heron.jpg")
        };
        for (state, words) in [
            (FileState::Absent, ""),
            (FileState::Here, ", here"),
            (FileState::Partly, ", 63 % here"),
            (FileState::Nobody, ", nobody online has it"),
            (FileState::Forgotten, ", forgotten"),
        ] {
            (heron.availability.state, heron.availability.have) = (state, 1 << 18);
            let expected = format!("[1: picture, 2048x1536, 413 kB{words}] A heron on the weir");
            assert_eq!(file_line(&heron), expected);
        }
    }

    #[test]
    fn a_video_and_a_voice_message_say_their_length() {
        let mut clip = FileView {
            kind: MediaKind::Video,
            duration_ms: Some(3_723_400),
            ..file(1, "a.webm")
        };
        assert_eq!(file_line(&clip), "[1: video, 1:02:03, 413 kB] a.webm");
        (clip.kind, clip.duration_ms) = (MediaKind::Audio, Some(6_600));
        clip.waveform = Some(vec![0, 100]);
        assert_eq!(file_line(&clip), "[1: voice message, 0:07, 413 kB] a.webm");
    }

    #[test]
    fn a_name_and_a_description_stay_text_on_one_line() {
        let odd = FileView {
            alt: Some("two\nlines\x1b[2J".to_owned()),
            ..file(2, "a\u{202e}gpj.exe")
        };
        let line = file_line(&odd);
        assert!(line.starts_with("[2: file, 413 kB] a"), "{line}");
        assert!(!line.contains(['\n', '\x1b', '\u{202e}']), "{line:?}");
    }

    #[test]
    fn only_files_that_nobody_has_are_warned_of() {
        let mut files = [file(1, "a.bin"), file(2, "b.bin")];
        let begins = |files: &[FileView], begin| {
            only_here(files).is_some_and(|said| said.starts_with(begin))
        };
        assert!(begins(&files, "Nobody has 2 of the files yet."));
        files[0].availability.held_by = 1;
        assert!(begins(&files, "Nobody has b.bin yet."));
        files[1].availability.held_by = 3;
        assert_eq!(only_here(&files), None);
    }

    #[test]
    fn progress_names_what_is_waited_for() {
        let file = file(1, "a.bin");
        let mut now = Availability::default();
        assert_eq!(fetching(&file, now), "looking for a member who has a.bin");
        (now.providers, now.have) = (1, 1 << 18);
        assert_eq!(
            fetching(&file, now),
            "fetching a.bin  [############........] 263 kB/413 kB"
        );
    }
}
