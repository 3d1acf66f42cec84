//! Numbers, sizes, times and tables as people read them.

use kukuri_domain::UnixMs;

use crate::{language::say, screen, text};

/// Rows under their heading, each column as wide as its widest cell. A terminal that is too narrow
/// for that gets each row as lines of its own.
pub(super) fn table<const N: usize>(rows: &[[String; N]]) -> String {
    table_within(rows, screen::columns())
}

fn table_within<const N: usize>(rows: &[[String; N]], columns: Option<usize>) -> String {
    const GAP: usize = 2;
    let widths: [usize; N] = std::array::from_fn(|i| {
        rows.iter()
            .map(|row| text::width(&row[i]))
            .max()
            .unwrap_or(0)
    });
    let whole = widths.iter().sum::<usize>() + GAP * (N - 1);
    if columns.is_some_and(|columns| whole > columns) {
        return cards(rows);
    }
    let shown = |row: &[String; N]| {
        let cells: Vec<String> = row
            .iter()
            .zip(widths)
            .map(|(cell, width)| text::padded(cell, width))
            .collect();
        cells.join(&" ".repeat(GAP)).trim_end().to_owned()
    };
    rows.iter().map(shown).collect::<Vec<_>>().join("\n")
}

/// Renders each row as a block of lines, with each cell after its column's heading.
fn cards<const N: usize>(rows: &[[String; N]]) -> String {
    let Some((headings, rows)) = rows.split_first() else {
        return String::new();
    };
    let width = headings.iter().map(|h| text::width(h)).max().unwrap_or(0);
    let line =
        |(heading, cell): (&String, &String)| format!("{}  {cell}", text::padded(heading, width));
    let card = |row: &[String; N]| {
        let lines: Vec<String> = headings.iter().zip(row).map(line).collect();
        lines.join("\n")
    };
    rows.iter().map(card).collect::<Vec<_>>().join("\n\n")
}

/// A bar of progress, without its brackets.
pub(super) fn bar(done: u64, all: u64) -> String {
    const COLUMNS: u64 = 20;
    let full = COLUMNS * done.min(all) / all.max(1);
    (0..COLUMNS)
        .map(|column| if column < full { '#' } else { '.' })
        .collect()
}

/// "1,204".
pub fn grouped(n: u64) -> String {
    let digits = n.to_string();
    let mut grouped = String::new();
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

/// "0.9 s".
pub fn seconds(ms: u64) -> String {
    let tenths = format!("{}.{}", ms / 1_000, ms % 1_000 / 100);
    say!("{n} s", "{n} 秒", n = tenths)
}

/// "23 ms".
pub(crate) fn milliseconds(ms: u64) -> String {
    if ms == 0 {
        say!("< 1 ms", "1 ミリ秒未満")
    } else {
        say!("{n} ms", "{n} ミリ秒", n = ms)
    }
}

/// "4 min ago"
pub(super) fn ago(at: UnixMs, now: UnixMs) -> String {
    let time = duration(now.0.saturating_sub(at.0));
    say!("{time} ago", "{time}前", time = time)
}

/// "12 s", "4 min", "3 h", "2 days".
pub(crate) fn duration(ms: u64) -> String {
    let secs = ms / 1_000;
    match secs {
        0..=89 => say!("{n} s", "{n} 秒", n = secs),
        90..=5_399 => say!("{n} min", "{n} 分", n = secs / 60),
        5_400..=172_799 => say!("{n} h", "{n} 時間", n = secs / 3_600),
        _ => say!("{n} days", "{n} 日", n = secs / 86_400),
    }
}

/// Formats a remaining time. It rounds up, so that an invite for 7 days still shows 7 days just
/// after it was made.
pub(super) fn time_left(ms: u64) -> String {
    const MINUTE_MS: u64 = 60_000;
    match ms {
        0..MINUTE_MS => duration(ms),
        _ => duration(ms + MINUTE_MS - 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows() -> [[String; 3]; 3] {
        [
            ["topic", "state", "posts"],
            ["#lobby", "joined", "1,204"],
            ["#東京", "alone", "7"],
        ]
        .map(|row| row.map(str::to_owned))
    }

    #[test]
    fn a_table_that_fits_has_columns() {
        let table = "topic   state   posts\n#lobby  joined  1,204\n#東京   alone   7";
        for columns in [None, Some(80), Some(21)] {
            assert_eq!(table_within(&rows(), columns), table);
        }
    }

    #[test]
    fn on_a_narrow_terminal_each_row_is_a_block_of_lines() {
        let cards = "topic  #lobby\nstate  joined\nposts  1,204\n\n\
                     topic  #東京\nstate  alone\nposts  7";
        assert_eq!(table_within(&rows(), Some(20)), cards);
    }

    #[test]
    fn numbers_are_grouped_and_durations_short() {
        assert_eq!(grouped(7), "7");
        assert_eq!(grouped(1_234_567), "1,234,567");
        assert_eq!(seconds(12_345), "12.3 s");
        assert_eq!(duration(89_000), "89 s");
        assert_eq!(duration(240_000), "4 min");
        assert_eq!(duration(7_200_000), "2 h");
        assert_eq!(duration(300_000_000), "3 days");
        assert_eq!(duration(604_799_000), "6 days");
        assert_eq!(time_left(604_799_000), "7 days");
        assert_eq!(time_left(59_000), "59 s");
    }
}
