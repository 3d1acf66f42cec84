//! The time that cameras and screenshot tools write into the name of a file.

use std::ops::RangeInclusive;

/// What stands between the numbers of a date or of a time.
const SEPARATORS: [char; 4] = ['-', '_', '.', ' '];

/// The longest word between a date and its time, such as ` a las `, in bytes.
const GAP_BYTES_MAX: usize = 10;

/// The name with `replacement` in place of each timestamp: a date with a time, or the milliseconds since
/// 1970. A date alone stays, since people type that themselves.
pub fn replace_timestamps(name: &str, replacement: &str) -> String {
    let mut replaced = String::new();
    let mut rest = name;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, from_digit) = rest.split_at(start);
        let (number, after_number) = split_digits(from_digit);
        let is_unix_ms = number.len() == 13 && number.starts_with('1');
        let after_stamp = if is_unix_ms {
            Some(after_number)
        } else {
            skip_date(from_digit).and_then(skip_time)
        };
        replaced.push_str(before);
        replaced.push_str(after_stamp.map_or(number, |_| replacement));
        rest = after_stamp.unwrap_or(after_number);
    }
    replaced + rest
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

fn skip_date(text: &str) -> Option<&str> {
    let rest = skip_number(text, 4, 1970..=2099)?;
    let rest = skip_number(skip_separator(rest), 2, 1..=12)?;
    skip_number(skip_separator(rest), 2, 1..=31)
}

fn skip_separator(text: &str) -> &str {
    text.strip_prefix(SEPARATORS).unwrap_or(text)
}

fn skip_number(text: &str, digits: usize, range: RangeInclusive<u32>) -> Option<&str> {
    let number: u32 = split_digits(text).0.get(..digits)?.parse().ok()?;
    range.contains(&number).then(|| &text[digits..])
}

fn skip_time(text: &str) -> Option<&str> {
    let (gap, mut rest) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
    // Two dates name a period.
    if split_digits(rest).0.len() == 4 && skip_date(rest).is_some() {
        return None;
    }
    let mut digits = 0;
    loop {
        let (number, after) = split_digits(rest);
        digits += number.len();
        rest = after;
        match after.strip_prefix(['-', '_', '.', 'h', 'm']) {
            Some(next) if next.starts_with(|c: char| c.is_ascii_digit()) => rest = next,
            _ => break,
        }
    }
    // Four digits after a word are rather a counter. WhatsApp writes one in place of the time.
    let digits_min = if gap.len() <= 1 || gap == "-WA" { 4 } else { 5 };
    let half_of_day = rest.trim_start().split_at_checked(2);
    let half_of_day = half_of_day.filter(|(half, _)| ["AM", "PM"].contains(half));
    (gap.len() <= GAP_BYTES_MAX && digits >= digits_min)
        .then_some(half_of_day.map_or(rest, |(_, after)| after))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_time_of_a_camera_is_replaced() {
        for (given, sent) in [
            ("PXL_20260704_101530123.jpg", "PXL_x.jpg"),
            ("PXL_20260704_101530123.MP.jpg", "PXL_x.MP.jpg"),
            ("IMG20260704101530.jpg", "IMGx.jpg"),
            ("20260704_101530(1).jpg", "x(1).jpg"),
            ("IMG-20260704-WA0001.jpg", "IMG-x.jpg"),
            ("FB_IMG_1783160130123.jpg", "FB_IMG_x.jpg"),
            ("signal-2026-07-04-101530_002.jpeg", "signal-x.jpeg"),
            (
                "Screenshot 2026-07-04 at 9.15.30\u{202f}PM.png",
                "Screenshot x.png",
            ),
            (
                "スクリーンショット 2026-07-04 10.15.30.png",
                "スクリーンショット x.png",
            ),
        ] {
            assert_eq!(replace_timestamps(given, "x"), sent);
        }
    }

    #[test]
    fn dates_and_numbers_that_people_type_stay() {
        for name in [
            "Trip 2026.07.04.jpg",
            "2026-07-04 IMG_2041.jpg",
            "2026-07-04 day 2.jpg",
            "Trip 2026.07.04-2026.07.10.jpg",
            "invoice 20269999_123456.png",
            "9784101010014.jpg",
        ] {
            assert_eq!(replace_timestamps(name, "x"), name);
        }
    }

    proptest! {
        #[test]
        fn parser_only_timestamps_are_replaced(name in "(20260704|[0-9]{1,6}|[-_. hPM写]){0,12}") {
            let replaced = replace_timestamps(&name, "x");
            prop_assert!(replaced == name || (replaced.contains('x') && replaced.len() < name.len()));
        }
    }
}
