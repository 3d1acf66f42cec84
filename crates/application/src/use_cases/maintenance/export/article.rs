//! Renders one message as an HTML `article`, with its files, its reactions and the messages that it refers to.

use kukuri_domain::{UnixMs, file::MediaKind};

use super::{
    html::{escape, note, paragraph, to_url},
    locale::Locale,
    message::{File, Message, Reaction, Reference},
};
use crate::catalogue::size::size_text;

pub(super) fn render(locale: &Locale, message: &Message) -> String {
    let id = message.id.map(|id| format!(" id=\"{id}\""));
    let id = id.unwrap_or_default();
    let side = if message.author.is_me && !message.is_doubtful {
        "own"
    } else {
        "other"
    };
    let name = escape(&message.author.name);
    let mut html = format!("<article class=\"{side}\"{id}><b><bdi>{name}</bdi></b>");
    if message.is_doubtful {
        html += &note(locale.pick(
            "May be the thief’s: it was edited, or came after the theft was reported",
            "編集されているか、盗難の報告より後に届いたため、盗んだ人が書いたものかもしれません",
        ));
    }
    if message.is_deleted {
        html += &note(locale.pick(
            "Deleted while a device was lost",
            "デバイスの紛失中に削除されました",
        ));
    }
    html.extend(message.reply_to.iter().map(|it| reference(locale, it)));
    html += &files(locale, &message.files);
    html += &paragraph(&message.text);
    if message.has_secret {
        html += &note(locale.pick(
            "An invite or a key was left out of this text.",
            "本文中の招待や鍵は省きました。",
        ));
    }
    html.extend(message.external_files.iter().map(|url| paragraph(url)));
    html.extend(message.quote.iter().map(|it| reference(locale, it)));
    html += "<footer>";
    html.extend(message.reactions.iter().map(reaction));
    html += "<small>";
    if message.is_pinned {
        html += locale.pick("pinned · ", "ピン留め · ");
    }
    if let Some(at) = message.edited_at {
        html += &time(locale, at, locale.pick("edited", "編集済み"));
        html += " · ";
    }
    html + &time(locale, message.at, "%H:%M") + "</small></footer></article>\n"
}

fn time(locale: &Locale, at: UnixMs, pattern: &str) -> String {
    let time = locale.local_time(at);
    let full = time.format("%Y-%m-%d %H:%M%:z").to_string();
    let shown = time.format(pattern);
    format!("<time datetime=\"{full}\" title=\"{full}\">{shown}</time>")
}

/// Renders the message that a reply or a quote refers to.
fn reference(locale: &Locale, reference: &Reference) -> String {
    let Reference::Here(original) = reference else {
        let missing = locale.pick(
            "The original message is not in this export.",
            "元のメッセージはこのエクスポートにありません。",
        );
        return format!("<blockquote>{}</blockquote>", note(missing));
    };
    let mut html = format!("<b><bdi>{}</bdi></b>", escape(&original.author.name));
    // A message without text has its file's name as its text. That name is shown with the file, so do not repeat it.
    if original.files.iter().all(|file| file.name != original.text) {
        html += &paragraph(&original.text);
    }
    if let Some(page) = &original.page {
        html = format!("<a href=\"{}#{}\">{html}</a>", to_url(page), original.id);
    }
    let files = files(locale, &original.files);
    format!("<blockquote>{html}{files}</blockquote>")
}

/// Renders the files of one post. A video's poster is a file of the post too, and appears inside the video's player.
fn files(locale: &Locale, files: &[File]) -> String {
    let is_poster_of = |picture: &File, video: &File| {
        video.saved.player == Some(MediaKind::Video) && video.view.poster == Some(picture.view.n)
    };
    let mut html = String::new();
    for file in files {
        if files.iter().any(|video| is_poster_of(file, video)) {
            continue;
        }
        let picture = picture(file);
        let size = size_text(file.size);
        let label = format!(
            "{picture}<bdi>{}</bdi> <small>{size}</small>",
            escape(&file.name)
        );
        let content = match &file.saved.path {
            Some(path) => {
                let url = to_url(path);
                let poster = files.iter().find(|picture| is_poster_of(picture, file));
                let player = player(file, &url, poster);
                format!("{player}<a href=\"{url}\" download>{label}</a>")
            }
            None => {
                let missing = locale.pick(
                    "This file is not in the export.",
                    "このファイルはエクスポートにありません。",
                );
                label + &note(missing)
            }
        };
        html += &format!("<div class=\"file\">{content}</div>");
    }
    html
}

fn picture(file: &File) -> String {
    let Some(preview) = &file.saved.preview else {
        return String::new();
    };
    let url = to_url(preview);
    let alt = escape(file.alt.as_deref().unwrap_or_default());
    let size = file.saved.dimensions;
    let size = size.map(|(width, height)| format!(" width=\"{width}\" height=\"{height}\""));
    let size = size.unwrap_or_default();
    format!("<img src=\"{url}\" alt=\"{alt}\"{size} loading=\"lazy\">")
}

/// Renders the player of an audio or video file. With `preload="none"`, the browser decodes nothing of a member's file
/// until the reader presses play.
fn player(file: &File, url: &str, poster: Option<&File>) -> String {
    let element = match file.saved.player {
        Some(MediaKind::Audio) => "audio",
        Some(MediaKind::Video) => "video",
        _ => return String::new(),
    };
    let poster = poster.and_then(|it| it.saved.preview.as_deref());
    let poster = poster.map(|path| format!(" poster=\"{}\"", to_url(path)));
    let poster = poster.unwrap_or_default();
    let label = escape(file.alt.as_deref().unwrap_or(&file.name));
    format!(
        "<{element} controls preload=\"none\" src=\"{url}\"{poster} aria-label=\"{label}\"></{element}>"
    )
}

fn reaction(reaction: &Reaction) -> String {
    // NIP-25 calls a like `+`.
    let sign = escape(if reaction.content == "+" {
        "👍"
    } else {
        &reaction.content
    });
    let names = reaction
        .by
        .iter()
        .map(|it| format!("<bdi>{}</bdi>", escape(&it.name)));
    let mut names = Vec::from_iter(names);
    let unnamed = (reaction.count as usize).saturating_sub(names.len());
    names.extend((unnamed > 0).then(|| format!("+{unnamed}")));
    format!(
        "<span><bdi>{sign}</bdi> <small>{}</small></span>",
        names.join(", ")
    )
}
