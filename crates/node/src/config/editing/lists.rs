//! The comments inside a list, which `toml_edit` drops with it.

use toml_edit::{Array, RawString, Value};

/// The comments of a list, each with a line end.
pub(super) fn comments_of(list: &Array) -> String {
    indent_comments(&gaps_of(list).join("\n"), "")
}

/// The new list with the comments of the old one; `None` if that has none. An item that stays keeps the comments
/// above and behind it, and the others go to the end.
pub(super) fn with_comments(old: &Array, new: &Array) -> Option<Value> {
    if comments_of(old).is_empty() {
        return None;
    }
    let gaps = gaps_of(old);
    let (behind, above): (Vec<_>, Vec<_>) = gaps
        .iter()
        .map(|gap| gap.split_once('\n').unwrap_or_default())
        .unzip();
    let mut left = Vec::from_iter(old.iter().enumerate());
    let mut text = format!("[{}\n", behind[0]);
    for item in new {
        let same = left
            .iter()
            .position(|(_, old)| old.as_str() == item.as_str());
        let at = same.map(|same| left.remove(same).0);
        let (above, behind) = at.map_or(("", ""), |at| (above[at], behind[at + 1]));
        text += &indent_comments(above, "  ");
        text += &format!("{},{behind}\n", item.clone().decorated("  ", ""));
    }
    for (at, _) in left {
        text += &indent_comments(&[above[at], behind[at + 1]].join("\n"), "  ");
    }
    text += &indent_comments(above[old.len()], "  ");
    Some(
        (text + "]")
            .parse()
            .expect("values and comments make a list"),
    )
}

/// The blanks and comments before each item, and before the closing bracket.
fn gaps_of(list: &Array) -> Vec<String> {
    let text = |raw: Option<&RawString>| {
        raw.and_then(RawString::as_str)
            .unwrap_or_default()
            .to_owned()
    };
    let mut gaps = Vec::new();
    let mut gap = String::new();
    for item in list {
        gaps.push(gap + &text(item.decor().prefix()));
        gap = text(item.decor().suffix());
    }
    gaps.push(gap + &text(Some(list.trailing())));
    gaps
}

fn indent_comments(gap: &str, indent: &str) -> String {
    let comments = gap.lines().map(str::trim).filter(|line| !line.is_empty());
    comments.flat_map(|line| [indent, line, "\n"]).collect()
}
