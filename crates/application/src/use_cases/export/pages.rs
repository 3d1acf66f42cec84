//! The HTML of an export: a page for each month, and the lists that lead to them.
//!
//! Whatever a person wrote passes [`escape`], and each path passes [`to_url`]. Must never write a script, or an
//! address outside the export.

use std::{collections::BTreeMap, sync::Arc};

use chrono::{DateTime, FixedOffset, NaiveDate};
use kukuri_domain::UnixMs;

use super::{
    MESSAGES_FILE, VALUES_FILE,
    message::{File, Message, Reaction, Reference},
};
use crate::{
    catalogue::{Language, size::size_text},
    use_cases::export_disk::{ExportDisk, INDEX_PAGE},
    views::ExportView,
};

const STYLE: &str = include_str!("pages.css");

/// A second guard behind the escaping. Browsers differ in whether `'self'` covers local files.
const POLICY: &str = "default-src 'none'; img-src 'self' file:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

const PAGE_END: &str = "</main>\n</body>\n</html>\n";

/// A row in a list of months or topics.
pub(super) struct Link {
    pub(super) path: String,
    pub(super) label: String,
    pub(super) messages: u64,
}

/// The pages of one topic, which grow message by message.
pub(super) struct MonthPages<'a> {
    locale: &'a Locale,
    title: &'a str,
    months: Vec<Link>,
    day: Option<NaiveDate>,
    /// HTML by the name of its page.
    unwritten: BTreeMap<String, String>,
}

impl<'a> MonthPages<'a> {
    pub(super) fn new(locale: &'a Locale, title: &'a str) -> Self {
        Self {
            locale,
            title,
            months: Vec::new(),
            day: None,
            unwritten: BTreeMap::new(),
        }
    }

    pub(super) fn add(&mut self, message: &Message) {
        let locale = self.locale;
        let time = locale.local_time(message.at);
        // Where summer time ends at midnight, the date goes back. A page that has ended stays so.
        if self.day < Some(time.date_naive()) {
            self.day = Some(time.date_naive());
            let path = locale.page_of(message.at);
            if self.months.last().is_none_or(|month| month.path != path) {
                let label = time.format(locale.pick("%B %Y", "%Y年%-m月")).to_string();
                self.begin_page(Link {
                    path,
                    label,
                    messages: 0,
                });
            }
            let day = time.format(locale.pick("%A, %-d %B %Y", "%Y年%-m月%-d日"));
            self.push(&format!("<h2>{day}</h2>\n"));
        }
        self.push(&locale.message(message));
        if let Some(month) = self.months.last_mut() {
            month.messages += 1;
        }
    }

    /// Ends the current page, with links to its neighbours.
    pub(super) fn end_page(&mut self, next: Option<&Link>) {
        let previous = self.months.iter().rev().nth(1);
        let previous = previous
            .map(|it| anchor(&it.path, &format!("‹ {}", it.label)))
            .unwrap_or_default();
        let next = next
            .map(|it| anchor(&it.path, &format!("{} ›", it.label)))
            .unwrap_or_default();
        self.push(&format!(
            "<nav><span>{previous}</span><span>{next}</span></nav>\n{PAGE_END}"
        ));
    }

    pub(super) fn take_unwritten(&mut self) -> BTreeMap<String, String> {
        std::mem::take(&mut self.unwritten)
    }

    /// The topic's first page.
    pub(super) fn index(&self, counts: &ExportView, is_among_all: bool) -> String {
        let locale = self.locale;
        let up = is_among_all.then(|| anchor(&format!("../{INDEX_PAGE}"), locale.all_topics()));
        let mut html =
            locale.page_start(self.title, &locale.exported_at(), &up.unwrap_or_default());
        html += &locale.list(&self.months, counts);
        let label = locale.pick(
            "For programs, in this folder",
            "プログラム向けのデータ（このフォルダー内）",
        );
        html + &format!("<p class=\"note\">{label}: {MESSAGES_FILE}, {VALUES_FILE}</p>\n{PAGE_END}")
    }

    fn begin_page(&mut self, month: Link) {
        self.end_page(Some(&month));
        let up = anchor(INDEX_PAGE, self.locale.pick("All months", "月の一覧"));
        let start = self.locale.page_start(self.title, &month.label, &up);
        self.months.push(month);
        self.push(&start);
    }

    fn push(&mut self, html: &str) {
        if let Some(month) = self.months.last() {
            self.unwritten
                .entry(month.path.clone())
                .or_default()
                .push_str(html);
        }
    }
}

/// Renders in the user's language and local time.
pub(super) struct Locale {
    pub(super) language: Language,
    pub(super) disk: Arc<dyn ExportDisk>,
    pub(super) now: UnixMs,
}

impl Locale {
    /// The local month, such as `2026-11`.
    pub(super) fn month_of(&self, at: UnixMs) -> String {
        self.local_time(at).format("%Y-%m").to_string()
    }

    /// The first page of an export of all topics.
    pub(super) fn index_of_all(&self, topics: &[Link], counts: &ExportView) -> String {
        self.page_start(self.all_topics(), &self.exported_at(), "")
            + &self.list(topics, counts)
            + PAGE_END
    }

    fn page_of(&self, at: UnixMs) -> String {
        self.month_of(at) + ".html"
    }

    fn local_time(&self, at: UnixMs) -> DateTime<FixedOffset> {
        let utc = DateTime::from_timestamp_millis(at.0.cast_signed()).unwrap_or_default();
        let offset = FixedOffset::east_opt(self.disk.utc_offset_secs(at));
        offset.map_or(utc.fixed_offset(), |offset| utc.with_timezone(&offset))
    }

    fn pick(&self, en: &'static str, ja: &'static str) -> &'static str {
        match self.language {
            Language::English => en,
            Language::Japanese => ja,
        }
    }

    fn all_topics(&self) -> &'static str {
        self.pick("All topics", "すべてのトピック")
    }

    fn exported_at(&self) -> String {
        let form = self.pick(
            "Exported from kukuri on %-d %B %Y, %H:%M (UTC%:z)",
            "%Y年%-m月%-d日 %H:%M（UTC%:z）に kukuri からエクスポート",
        );
        self.local_time(self.now).format(form).to_string()
    }

    fn page_start(&self, title: &str, subtitle: &str, up: &str) -> String {
        let language = self.pick("en", "ja");
        let title = escape(title);
        format!(
            "<!DOCTYPE html>\n<html lang=\"{language}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <title>{title} · {subtitle}</title>\n<style>\n{STYLE}</style>\n</head>\n<body>\n\
             <header><div><h1><bdi>{title}</bdi></h1><small>{subtitle}</small></div>{up}</header>\n<main>\n"
        )
    }

    fn list(&self, links: &[Link], counts: &ExportView) -> String {
        let mut html = String::new();
        for Link {
            path,
            label,
            messages,
        } in links
        {
            let unit = self.pick(
                if *messages == 1 {
                    "message"
                } else {
                    "messages"
                },
                "件",
            );
            html += &format!(
                "<a class=\"row\" href=\"{}\"><bdi>{}</bdi><small>{messages} {unit}</small></a>\n",
                to_url(path),
                escape(label)
            );
        }
        if links.is_empty() {
            html += &note(self.pick("There are no messages.", "メッセージはありません。"));
        }
        html.extend(counts.notes().iter().map(|it| note(it.get(self.language))));
        html
    }

    fn message(&self, message: &Message) -> String {
        let id = message
            .id
            .map(|id| format!(" id=\"{id}\""))
            .unwrap_or_default();
        let side = if message.author.is_me && !message.is_doubtful {
            "own"
        } else {
            "other"
        };
        let name = escape(&message.author.name);
        let mut html = format!("<article class=\"{side}\"{id}><b><bdi>{name}</bdi></b>");
        if message.is_doubtful {
            html += &note(self.pick(
                "May be the thief’s: it came after the theft was reported",
                "盗難の報告より後に届いたため、盗んだ人が書いたものかもしれません",
            ));
        }
        html.extend(message.reply_to.iter().map(|it| self.reference(it)));
        html.extend(message.files.iter().map(|it| self.file(it)));
        if message.has_secret {
            html += &note(self.pick(
                "This text holds an invite or a key, and was left out.",
                "招待か鍵が入っているため、本文は含めていません。",
            ));
        }
        html += &paragraph(&message.text);
        html.extend(message.external_files.iter().map(|url| paragraph(url)));
        html.extend(message.quote.iter().map(|it| self.reference(it)));
        html += "<footer>";
        html.extend(message.reactions.iter().map(reaction));
        html += "<small>";
        if let Some(at) = message.edited_at {
            html += &self.time(at, self.pick("edited", "編集済み"));
            html += " · ";
        }
        html + &self.time(message.at, "%H:%M") + "</small></footer></article>\n"
    }

    fn time(&self, at: UnixMs, form: &str) -> String {
        let time = self.local_time(at);
        let full = time.format("%Y-%m-%d %H:%M%:z").to_string();
        format!(
            "<time datetime=\"{full}\" title=\"{full}\">{}</time>",
            time.format(form)
        )
    }

    fn reference(&self, reference: &Reference) -> String {
        let Reference::Here {
            id,
            at,
            author,
            text,
            is_linked,
        } = reference
        else {
            let missing = self.pick(
                "The original message is not in this export.",
                "元のメッセージはこのエクスポートにありません。",
            );
            return format!("<blockquote>{}</blockquote>", note(missing));
        };
        let mut html = format!(
            "<b><bdi>{}</bdi></b>{}",
            escape(&author.name),
            paragraph(text)
        );
        if *is_linked {
            html = format!("<a href=\"{}#{id}\">{html}</a>", self.page_of(*at));
        }
        format!("<blockquote>{html}</blockquote>")
    }

    fn file(&self, file: &File) -> String {
        let mut html = String::new();
        if let Some(preview) = &file.saved.preview {
            let alt = escape(file.alt.as_deref().unwrap_or_default());
            let size = file
                .saved
                .dimensions
                .map(|(width, height)| format!(" width=\"{width}\" height=\"{height}\""));
            html += &format!(
                "<img src=\"{}\" alt=\"{alt}\"{} loading=\"lazy\">",
                to_url(preview),
                size.unwrap_or_default()
            );
        }
        html += &format!(
            "<bdi>{}</bdi> <small>{}</small>",
            escape(&file.name),
            size_text(file.size)
        );
        match &file.saved.path {
            Some(path) => format!(
                "<a class=\"file\" href=\"{}\" download>{html}</a>",
                to_url(path)
            ),
            None => {
                let missing = self.pick(
                    "This file is not in the export.",
                    "このファイルはエクスポートにありません。",
                );
                format!("<div class=\"file\">{html}{}</div>", note(missing))
            }
        }
    }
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

fn paragraph(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    format!("<p dir=\"auto\">{}</p>", escape(text))
}

fn note(text: &str) -> String {
    format!("<p class=\"note\">{}</p>", escape(text))
}

fn anchor(path: &str, label: &str) -> String {
    format!("<a href=\"{}\">{}</a>", to_url(path), escape(label))
}

/// Makes text safe between tags and in a quoted attribute. Drops control characters and overrides of direction.
fn escape(text: &str) -> String {
    let mut html = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => html += "&amp;",
            '<' => html += "&lt;",
            '>' => html += "&gt;",
            '"' => html += "&quot;",
            '\u{202D}' | '\u{202E}' => {}
            _ if c.is_control() && !matches!(c, '\n' | '\t') => {}
            _ => html.push(c),
        }
    }
    html
}

/// Percent-encodes a relative path.
fn to_url(path: &str) -> String {
    let mut url = String::new();
    for byte in path.bytes() {
        if byte.is_ascii_alphanumeric() || b"/.-_".contains(&byte) {
            url.push(byte.into());
        } else {
            url += &format!("%{byte:02X}");
        }
    }
    url
}
