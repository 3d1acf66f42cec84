//! Lays out the pages of an export: the messages month by month, and the first page that leads to them.
//!
//! Must never write a script, or an address outside the export.

use std::collections::{BTreeMap, VecDeque};

use chrono::NaiveDate;
use kukuri_domain::{EventId, UnixMs};

use super::{
    MESSAGES_FILE, Topic, VALUES_FILE, article,
    gaps::Gap,
    html::{anchor, escape, note, to_url},
    locale::Locale,
    members::Member,
    message::{Message, Original, Reference},
};
use crate::{
    use_cases::maintenance::export_disk::INDEX_PAGE,
    views::{ExportView, Role},
};

const STYLE: &str = include_str!("pages.css");

/// The content security policy, which would stop a script if a text were not escaped. It names `file:` because
/// browsers differ in whether `'self'` covers local files.
const POLICY: &str = "default-src 'none'; img-src 'self' file:; media-src 'self' file:; \
    style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

const PAGE_END: &str = "</main>\n</body>\n</html>\n";

/// The most messages on one page. A month with more continues on further pages, so that each opens quickly.
const PAGE_MESSAGES_MAX: u64 = 1_000;

/// A row in a list of pages or topics.
pub(super) struct Link {
    pub(super) path: String,
    pub(super) label: String,
    pub(super) messages: u64,
}

/// A page of messages.
struct Page {
    link: Link,
    /// Its month, such as `2026-11`.
    month: String,
    /// The time and id of its first message.
    start: (UnixMs, Option<EventId>),
}

/// The pages of one topic, which grow message by message.
pub(super) struct TopicPages<'a> {
    locale: &'a Locale,
    topic: &'a Topic,
    gaps: &'a [Gap],
    /// The warnings of missing messages that no page has shown yet, oldest first.
    later_gaps: VecDeque<&'a Gap>,
    pages: Vec<Page>,
    /// The local date of the latest message.
    day: Option<NaiveDate>,
    /// The HTML of the pinned messages, for the first page.
    pins: String,
    /// The HTML that the caller has not taken yet, by the name of its page.
    unwritten: BTreeMap<String, String>,
}

impl<'a> TopicPages<'a> {
    pub(super) fn new(locale: &'a Locale, topic: &'a Topic, gaps: &'a [Gap]) -> Self {
        Self {
            locale,
            topic,
            gaps,
            later_gaps: gaps.iter().collect(),
            pages: Vec::new(),
            day: None,
            pins: String::new(),
            unwritten: BTreeMap::new(),
        }
    }

    /// Adds the next message, and begins a new page or day before it if necessary.
    pub(super) fn add(&mut self, mut message: Message) {
        let locale = self.locale;
        let at = message.at;
        // Where summer time ends at midnight, the date goes back. The message then stays under the later date.
        let day = self.day.max(Some(locale.local_time(at).date_naive()));
        let last = self.pages.last();
        let is_new_page = last.is_none_or(|page| {
            page.link.messages == PAGE_MESSAGES_MAX || page.month < locale.month_of(at)
        });
        if is_new_page {
            self.begin_page(&message);
        }
        self.mention_gaps_until(at);
        if is_new_page || day != self.day {
            let heading = locale.format(at, "%A, %-d %B %Y", "%Y年%-m月%-d日");
            self.push(&format!("<h2>{heading}</h2>\n"));
        }
        self.day = day;

        for reference in message.reply_to.iter_mut().chain(&mut message.quote) {
            if let Reference::Here(original) = reference {
                original.page = self.find_page(original);
            }
        }
        let article = article::render(locale, &message);
        self.push(&article);
        if let Some(page) = self.pages.last_mut() {
            page.link.messages += 1;
            if let Some(id) = message.id.filter(|_| message.is_pinned) {
                let url = to_url(&page.link.path);
                let date = locale.date_of(at);
                self.pins += &format!("<h3><a href=\"{url}#{id}\">{date}</a></h3>\n{article}");
            }
        }
    }

    /// Ends the last page of messages.
    pub(super) fn finish(&mut self) {
        self.mention_gaps_until(UnixMs(u64::MAX));
        self.end_page(None);
    }

    pub(super) fn take_unwritten(&mut self) -> BTreeMap<String, String> {
        std::mem::take(&mut self.unwritten)
    }

    /// Renders the topic's first page: its members, its pages, its pins, and what was left out.
    pub(super) fn render_index(
        &self,
        members: &[Member],
        counts: &ExportView,
        is_among_all: bool,
    ) -> String {
        let locale = self.locale;
        let up = is_among_all.then(|| anchor(&format!("../{INDEX_PAGE}"), all_topics(locale)));
        let up = up.unwrap_or_default();
        let mut html = page_start(locale, self.topic.title(), &exported_at(locale), &up);
        let members = String::from_iter(members.iter().map(|it| member(locale, it)));
        html += &section(locale.pick("Members", "メンバー"), &members);
        let pages = rows(locale, self.pages.iter().map(|page| &page.link));
        html += &section(locale.pick("Messages", "メッセージ"), &pages);
        html += &section(
            locale.pick("Pinned messages", "ピン留めしたメッセージ"),
            &self.pins,
        );

        let mut notes = String::from_iter(self.gaps.iter().map(|gap| note(&gap.text)));
        if self.topic.source.circle.is_some() {
            notes += &note(locale.pick(
                "Messages that a moderator has hidden are left out, and so are those of other people who are not approved.",
                "モデレーターが非表示にしたメッセージと、承認されていないほかの人のメッセージは含めていません。",
            ));
        }
        let label = locale.pick(
            "For programs, in this folder",
            "プログラム向けのデータ（このフォルダー内）",
        );
        html += &about(locale, notes, counts);
        html + &note(&format!("{label}: {MESSAGES_FILE}, {VALUES_FILE}")) + PAGE_END
    }

    /// Returns the page of a message that another refers to, or `None` if the pages of this topic lack it.
    ///
    /// A wrong clock can put the original after its reply. Its page may not exist yet, so the link leads to the
    /// latest known page of its month.
    fn find_page(&self, original: &Original) -> Option<String> {
        let month = self.locale.month_of(original.at);
        let position = (original.at, Some(original.id));
        let begun = self.pages.partition_point(|page| page.start <= position);
        let page = self.pages[..begun].last().filter(|it| it.month == month);
        let path = page.map_or_else(|| format!("{month}.html"), |it| it.link.path.clone());
        original.is_in_pages.then_some(path)
    }

    fn begin_page(&mut self, first: &Message) {
        let locale = self.locale;
        let month = locale.month_of(first.at);
        let number = 1 + self.pages.iter().filter(|it| it.month == month).count();
        let mut path = format!("{month}.html");
        let mut label = locale.format(first.at, "%B %Y", "%Y年%-m月");
        if number > 1 {
            path = format!("{month}-page-{number}.html");
            let from = locale.format(first.at, "from %-d %B", "%-d日から");
            label = format!("{label} ({number}, {from})");
        }
        let link = Link {
            path,
            label,
            messages: 0,
        };
        self.end_page(Some(&link));
        let up = anchor(INDEX_PAGE, locale.pick("All months", "月の一覧"));
        let html = page_start(locale, self.topic.title(), &link.label, &up);
        let start = (first.at, first.id);
        self.pages.push(Page { link, month, start });
        self.push(&html);
    }

    /// Ends the current page with links to the previous and the next one.
    fn end_page(&mut self, next: Option<&Link>) {
        let previous = self.pages.iter().rev().nth(1).map(|page| &page.link);
        let previous = previous.map(|it| anchor(&it.path, &format!("‹ {}", it.label)));
        let previous = previous.unwrap_or_default();
        let next = next.map(|it| anchor(&it.path, &format!("{} ›", it.label)));
        let next = next.unwrap_or_default();
        self.push(&format!(
            "<nav><span>{previous}</span><span>{next}</span></nav>\n{PAGE_END}"
        ));
    }

    fn mention_gaps_until(&mut self, at: UnixMs) {
        while let Some(gap) = self.later_gaps.front().copied().filter(|gap| gap.at <= at) {
            self.later_gaps.pop_front();
            self.push(&format!("<aside>{}</aside>\n", escape(&gap.text)));
        }
    }

    fn push(&mut self, html: &str) {
        if let Some(page) = self.pages.last() {
            let unwritten = self.unwritten.entry(page.link.path.clone());
            unwritten.or_default().push_str(html);
        }
    }
}

/// Renders the first page of an export of all topics.
pub(super) fn render_index_of_all(locale: &Locale, topics: &[Link], counts: &ExportView) -> String {
    page_start(locale, all_topics(locale), &exported_at(locale), "")
        + &rows(locale, topics.iter())
        + &about(locale, String::new(), counts)
        + PAGE_END
}

fn page_start(locale: &Locale, title: &str, subtitle: &str, up: &str) -> String {
    let language = locale.pick("en", "ja");
    let title = escape(title);
    format!(
        "<!DOCTYPE html>\n<html lang=\"{language}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{title} · {subtitle}</title>\n<style>\n{STYLE}</style>\n</head>\n<body>\n\
         <header><div><h1><bdi>{title}</bdi></h1><small>{subtitle}</small></div>{up}</header>\n<main>\n"
    )
}

fn all_topics(locale: &Locale) -> &'static str {
    locale.pick("All topics", "すべてのトピック")
}

fn exported_at(locale: &Locale) -> String {
    locale.format(
        locale.now,
        "Exported from kukuri on %-d %B %Y, %H:%M (UTC%:z)",
        "%Y年%-m月%-d日 %H:%M（UTC%:z）に kukuri からエクスポート",
    )
}

/// Renders a part of the first page, or nothing if it has no content.
fn section(heading: &str, html: &str) -> String {
    if html.is_empty() {
        return String::new();
    }
    format!("<section><h2>{heading}</h2>\n{html}</section>\n")
}

fn member(locale: &Locale, member: &Member) -> String {
    let photo = match &member.photo {
        Some(path) => format!("<img src=\"{}\" alt=\"\">", to_url(path)),
        None => {
            let initial = String::from_iter(member.name.chars().take(1));
            format!("<span aria-hidden=\"true\">{}</span>", escape(&initial))
        }
    };
    let name = escape(&member.name);
    let role = match member.role {
        Role::Owner => locale.pick("owner", "所有者"),
        Role::Admin => locale.pick("admin", "管理者"),
        Role::Member => "",
    };
    format!("<div class=\"member\">{photo}<bdi>{name}</bdi><small>{role}</small></div>\n")
}

fn rows<'a>(locale: &Locale, links: impl Iterator<Item = &'a Link>) -> String {
    let mut html = String::new();
    for link in links {
        let url = to_url(&link.path);
        let label = escape(&link.label);
        let count = link.messages;
        let unit = locale.pick(if count == 1 { "message" } else { "messages" }, "件");
        html += &format!(
            "<a class=\"row\" href=\"{url}\"><bdi>{label}</bdi><small>{count} {unit}</small></a>\n"
        );
    }
    if html.is_empty() {
        html = note(locale.pick("There are no messages.", "メッセージはありません。"));
    }
    html
}

/// Renders the section that says what was left out. `notes` is the HTML that only concerns one topic.
fn about(locale: &Locale, notes: String, counts: &ExportView) -> String {
    let mut html = note(locale.pick(
        "An export never has disappearing messages, or the text from before an edit. It has a deleted message only if \
         that was deleted while a device was lost.",
        "消えるメッセージと編集前の本文はエクスポートに含まれません。削除されたメッセージは、デバイスの紛失中に削除されたものだけを含みます。",
    ));
    html += &notes;
    html.extend(
        counts
            .notes()
            .iter()
            .map(|it| note(it.get(locale.language))),
    );
    section(
        locale.pick("About this export", "このエクスポートについて"),
        &html,
    )
}
