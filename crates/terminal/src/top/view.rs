//! What `kukuri top` draws: the node in a few lines, then its topics in a table.
//!
//! Owns which columns a narrow terminal does without. Names are texts of others and pass through
//! `text::one_line`.

use kukuri_node::size::size_text;
use ratatui::{
    Frame,
    layout::{Constraint, Layout},
    style::{Color, Modifier, Style},
    text::{Line, Span},
    widgets::{Cell, Paragraph, Row, Table},
};

use super::{Figures, Order, TopicFigures};
use crate::{
    language::say,
    render::{counted, duration, grouped, milliseconds, state},
    screen::{COLUMNS_DEFAULT, Key},
    text,
};

/// Between two columns.
const GAP: usize = 2;

/// The name of a topic takes at least and at most so many columns.
const NAME_COLUMNS: std::ops::RangeInclusive<usize> = 10..=32;

/// The viewer's choices.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Look {
    /// The sort order of the topics.
    pub order: Order,
    /// Whether the last comes first.
    pub is_reversed: bool,
    /// The number of topics that are scrolled out above the first one shown.
    pub skipped: usize,
    /// Whether colours are wanted.
    pub has_colours: bool,
}

impl Look {
    /// Handles a key. `draw` corrects a scroll position beyond the last topic.
    pub fn press(&mut self, key: Key) {
        match key {
            Key::Letter('s') => self.order = self.order.next(),
            Key::Letter('r') => self.is_reversed = !self.is_reversed,
            Key::Up(rows) => self.skipped = self.skipped.saturating_add_signed(-rows),
            Key::First => self.skipped = 0,
            Key::Last => self.skipped = usize::MAX,
            Key::Letter(_) | Key::Resize | Key::End => {}
        }
    }

    fn colour(&self, colour: Color) -> Style {
        if self.has_colours {
            Style::new().fg(colour)
        } else {
            Style::new()
        }
    }
}

/// Draws everything, as far as there is room.
pub fn draw(frame: &mut Frame<'_>, figures: &Figures, look: &mut Look) {
    let width = usize::from(frame.area().width);
    let node = rows_of(node_parts(figures), width);
    let rows = u16::try_from(node.len()).unwrap_or(u16::MAX);
    let parts = Layout::vertical([
        Constraint::Length(rows),
        Constraint::Length(1),
        Constraint::Min(2),
        Constraint::Length(1),
    ]);
    let [head, _, body, foot] = parts.areas(frame.area());
    let node: Vec<Line<'_>> = node.into_iter().map(Line::from).collect();
    frame.render_widget(Paragraph::new(node), head);

    let mut topics = figures.topics.clone();
    look.order.apply(&mut topics, look.is_reversed);
    let shown = usize::from(body.height.saturating_sub(1));
    look.skipped = look.skipped.min(topics.len().saturating_sub(shown));
    if topics.is_empty() {
        let none = say!(
            "you have joined no topic; join a public one: kukuri topic join lobby",
            "参加しているトピックはありません。公開トピックに参加するには: kukuri topic join lobby"
        );
        frame.render_widget(Paragraph::new(none), body);
    } else {
        let columns = columns_for(&topics, width);
        let visible = topics.iter().skip(look.skipped).take(shown);
        let rows = visible.map(|topic| {
            let cells = columns.iter().map(|column| column.cell(topic, look));
            Row::new(cells)
        });
        let widths = columns.iter().map(|column| {
            let width = column.width(&topics);
            Constraint::Length(u16::try_from(width).unwrap_or(u16::MAX))
        });
        let heading = columns.iter().map(|column| column.heading());
        let heading = Row::new(heading).style(Style::new().add_modifier(Modifier::BOLD));
        let table = Table::new(rows, widths)
            .header(heading)
            .column_spacing(GAP as u16);
        frame.render_widget(table, body);
    }
    let keys = Line::from(Span::styled(
        keys_text(figures, look, shown),
        look.colour(Color::DarkGray),
    ));
    frame.render_widget(Paragraph::new(keys), foot);
}

/// Renders the figures as plain lines, for a pipe.
pub fn lines(figures: &Figures) -> String {
    let mut topics = figures.topics.clone();
    Order::default().apply(&mut topics, false);
    let columns = Column::ALL;
    let row = |cells: Vec<String>| {
        let cells = columns.iter().zip(cells);
        let cells = cells.map(|(column, cell)| text::padded(&cell, column.width(&topics)));
        let row = cells.collect::<Vec<_>>().join("  ");
        row.trim_end().to_owned()
    };
    let mut lines = rows_of(node_parts(figures), COLUMNS_DEFAULT);
    lines.push(String::new());
    lines.push(row(columns.iter().map(|column| column.heading()).collect()));
    for topic in &topics {
        let cells = columns.iter().map(|column| column.text(topic));
        lines.push(row(cells.collect()));
    }
    lines.join("\n")
}

/// Joins the parts into as many rows as they need.
fn rows_of(parts: Vec<String>, width: usize) -> Vec<String> {
    const BETWEEN: &str = " · ";
    let mut rows: Vec<String> = Vec::new();
    for part in parts {
        let part = text::shortened(&text::one_line(&part), width);
        match rows.last_mut() {
            Some(row) if text::width(row) + text::width(BETWEEN) + text::width(&part) <= width => {
                row.push_str(BETWEEN);
                row.push_str(&part);
            }
            _ => rows.push(part),
        }
    }
    rows
}

fn node_parts(figures: &Figures) -> Vec<String> {
    let mut parts = vec![
        format!("kukuri {}", figures.version),
        say!(
            "profile {profile}",
            "プロファイル {profile}",
            profile = figures.profile
        ),
        say!(
            "up {time}",
            "稼働 {time}",
            time = duration(figures.uptime_ms)
        ),
        counted::peers(figures.peers as u64),
    ];
    if let Some(bytes) = figures.memory_bytes {
        parts.push(say!(
            "memory {size}",
            "メモリー {size}",
            size = size_text(bytes)
        ));
    }
    if let Some(percent) = figures.cpu_percent {
        parts.push(say!(
            "processor {n} %",
            "プロセッサー {n} %",
            n = format!("{percent:.1}")
        ));
    }
    let dht = &figures.dht;
    parts.push(match (dht.enabled, dht.bootstrapped) {
        (false, _) => say!("DHT off", "DHT オフ"),
        (true, false) => say!("DHT does not answer", "DHT 応答なし"),
        (true, true) => say!(
            "DHT {n} nodes",
            "DHT {n} ノード",
            n = grouped(dht.table_nodes as u64)
        ),
    });
    let relay = figures.relay;
    if relay.enabled {
        parts.push(if relay.connected {
            say!("relay connected", "リレー接続中")
        } else {
            say!("no relay", "リレーなし")
        });
    }
    parts.push(say!(
        "in {received}/s, out {sent}/s",
        "受信 {received}/s、送信 {sent}/s",
        received = rate_text(figures.received_bytes_per_s),
        sent = rate_text(figures.sent_bytes_per_s)
    ));
    if let Some((median, slowest)) = figures.delivery_ms() {
        parts.push(say!(
            "delivery {median}, slow {slowest}",
            "配送 {median}、遅いもの {slowest}",
            median = milliseconds(median),
            slowest = milliseconds(slowest)
        ));
    }
    parts.push(say!(
        "waiting: {n}",
        "待ち {n} 件",
        n = grouped(figures.waiting())
    ));
    parts
}

fn rate_text(bytes: f64) -> String {
    match bytes {
        0.0..1_000.0 => format!("{bytes:.0} B"),
        _ => size_text(bytes as u64),
    }
}

fn keys_text(figures: &Figures, look: &Look, shown: usize) -> String {
    let order = match look.order {
        Order::Members => say!("members", "メンバー"),
        Order::Name => say!("name", "名前"),
        Order::Rate => say!("new/min", "新着/分"),
        Order::Delivery => say!("delivery", "配送"),
        Order::Waiting => say!("waiting", "待ち"),
        Order::Size => say!("size", "大きさ"),
    };
    let mut keys = say!(
        "q end · s order: {order} · r reverse",
        "q 終了 · s 並べ方: {order} · r 逆順",
        order = order
    );
    if figures.topics.len() > shown {
        let last = (look.skipped + shown).min(figures.topics.len());
        keys.push_str(&say!(
            " · ↑↓ topics {first}-{last} of {all}",
            " · ↑↓ トピック {first}-{last} / {all}",
            first = look.skipped + 1,
            last = last,
            all = figures.topics.len()
        ));
    }
    keys
}

/// A column of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Column {
    Topic,
    State,
    Members,
    Same,
    Posts,
    Rate,
    Delivery,
    Waiting,
    Size,
}

impl Column {
    const ALL: [Column; 9] = [
        Column::Topic,
        Column::State,
        Column::Members,
        Column::Same,
        Column::Posts,
        Column::Rate,
        Column::Delivery,
        Column::Waiting,
        Column::Size,
    ];

    /// The columns that a narrow terminal drops, in the order in which it drops them.
    const LEAVE: [Column; 7] = [
        Column::Same,
        Column::Size,
        Column::Posts,
        Column::Rate,
        Column::State,
        Column::Waiting,
        Column::Delivery,
    ];

    fn heading(self) -> String {
        match self {
            Column::Topic => say!("topic", "トピック"),
            Column::State => say!("state", "状態"),
            Column::Members => say!("members", "メンバー"),
            Column::Same => say!("same", "同じ"),
            Column::Posts => say!("messages", "メッセージ"),
            Column::Rate => say!("new/min", "新着/分"),
            Column::Delivery => say!("delivery", "配送"),
            Column::Waiting => say!("waiting", "待ち"),
            Column::Size => say!("size", "大きさ"),
        }
    }

    fn text(self, topic: &TopicFigures) -> String {
        match self {
            Column::Topic => {
                let name = text::with_sign(text::one_line(&topic.name));
                text::shortened(&name, *NAME_COLUMNS.end())
            }
            Column::State if topic.is_stalled => say!("cannot store", "保存不可"),
            Column::State => topic.state.map_or_else(|| "-".to_owned(), state),
            Column::Members => grouped(topic.members as u64),
            Column::Same => grouped(topic.complete_with),
            Column::Posts => grouped(topic.posts),
            Column::Rate => format!("{:.0}", topic.stored_per_min),
            Column::Delivery => topic
                .delivery_ms
                .map_or_else(|| "-".to_owned(), milliseconds),
            Column::Waiting => grouped(topic.waiting),
            Column::Size => size_text(topic.stored_bytes),
        }
    }

    fn cell(self, topic: &TopicFigures, look: &Look) -> Cell<'static> {
        let is_alone = topic.members == 0;
        let style = match self {
            Column::State if topic.is_stalled => look.colour(Color::Red),
            Column::State | Column::Members if is_alone => look.colour(Color::Yellow),
            Column::Waiting if topic.waiting > 0 => look.colour(Color::Yellow),
            _ => Style::new(),
        };
        Cell::new(self.text(topic)).style(style)
    }

    /// Columns of the terminal that it takes with these topics.
    fn width(self, topics: &[TopicFigures]) -> usize {
        let cells = topics.iter().map(|topic| text::width(&self.text(topic)));
        let widest = cells.max().unwrap_or(0).max(text::width(&self.heading()));
        match self {
            Column::Topic => widest.clamp(*NAME_COLUMNS.start(), *NAME_COLUMNS.end()),
            _ => widest,
        }
    }
}

/// The columns for which there is room.
fn columns_for(topics: &[TopicFigures], width: usize) -> Vec<Column> {
    let mut columns = Column::ALL.to_vec();
    let taken = |columns: &[Column]| {
        let widths = columns.iter().map(|column| column.width(topics) + GAP);
        widths.sum::<usize>().saturating_sub(GAP)
    };
    for column in Column::LEAVE {
        if taken(&columns) <= width {
            break;
        }
        columns.retain(|kept| *kept != column);
    }
    columns
}

#[cfg(test)]
mod tests {
    use ratatui::{Terminal, backend::TestBackend};

    use super::{
        super::tests::{figures, topic},
        *,
    };

    fn drawn(figures: &Figures, columns: u16, rows: u16, look: &mut Look) -> Vec<String> {
        let backend = TestBackend::new(columns, rows);
        let mut terminal = Terminal::new(backend).expect("memory takes everything");
        terminal
            .draw(|frame| draw(frame, figures, look))
            .expect("memory takes everything");
        let buffer = terminal.backend().buffer();
        let rows = buffer.content.chunks(usize::from(columns));
        let row = |cells: &[ratatui::buffer::Cell]| {
            let mut row = String::new();
            let mut covered = 0;
            for cell in cells {
                // A wide letter covers the cell behind it.
                if covered > 0 {
                    covered -= 1;
                    continue;
                }
                covered = text::width(cell.symbol()).saturating_sub(1);
                row.push_str(cell.symbol());
            }
            row.trim_end().to_owned()
        };
        rows.map(row).collect()
    }

    #[test]
    fn a_wide_terminal_shows_everything() {
        let figures = figures(vec![topic("lobby", 2), topic("weaving", 3)]);
        let shown = drawn(&figures, 100, 10, &mut Look::default());
        let expected = [
            "kukuri 0.1.0 · profile default · up 2 h · 5 peers · memory 45 MB · processor 0.8 % · DHT 183 nodes",
            "relay connected · in 3 kB/s, out 900 B/s · delivery 23 ms, slow 80 ms · waiting: 0",
            "",
            "topic       state   members  same  messages  new/min  delivery  waiting  size",
            "#weaving    joined  3        3     1,204     12       23 ms     0        1.2 MB",
            "#lobby      joined  2        2     1,204     12       23 ms     0        1.2 MB",
            "",
            "",
            "",
            "q end · s order: members · r reverse",
        ];
        assert_eq!(shown, expected);
    }

    #[test]
    fn a_narrow_terminal_does_without_columns_and_never_without_names() {
        let figures = figures(vec![topic("東京の写真", 2)]);
        for columns in [20, 40, 60, 79] {
            let shown = drawn(&figures, columns, 24, &mut Look::default());
            let row = shown.iter().find(|row| row.starts_with("#東京の写真"));
            assert!(row.is_some(), "{columns}: {shown:#?}");
        }
        // Nothing fits, and nothing panics.
        for (columns, rows) in [(1, 1), (3, 2), (10, 3)] {
            drawn(&figures, columns, rows, &mut Look::default());
        }
    }

    #[test]
    fn names_stay_text() {
        let shown = drawn(
            &figures(vec![topic("a\u{1b}[2Jb", 1)]),
            80,
            12,
            &mut Look::default(),
        );
        assert!(
            shown.iter().any(|row| row.starts_with("#a\\x1b[2Jb")),
            "{shown:#?}"
        );
        assert!(lines(&figures(vec![topic("a\u{1b}b", 1)])).contains("#a\\x1bb"));
    }

    #[test]
    fn many_topics_are_shown_in_part() {
        let topics = (0..50).map(|n| topic(&format!("t{n:02}"), 1)).collect();
        let mut look = Look {
            skipped: 1_000,
            ..Look::default()
        };
        let shown = drawn(&figures(topics), 90, 12, &mut look);
        let last = shown.last().expect("rows");
        assert!(last.ends_with("of 50"), "{shown:#?}");
        assert!(
            shown.iter().any(|row| row.starts_with("#t49")),
            "{shown:#?}"
        );
    }

    #[test]
    fn it_speaks_japanese() {
        crate::language::in_japanese(|| {
            let shown = drawn(
                &figures(vec![topic("東京", 1)]),
                100,
                10,
                &mut Look::default(),
            );
            assert!(
                shown.iter().any(|row| row.starts_with("トピック")),
                "{shown:#?}"
            );
        });
    }
}
