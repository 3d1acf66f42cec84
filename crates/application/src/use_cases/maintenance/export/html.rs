//! Small pieces of HTML. Text that a person wrote must pass [`escape`], and each path must pass [`to_url`].

pub(super) fn paragraph(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    format!("<p dir=\"auto\">{}</p>", escape(text))
}

pub(super) fn note(text: &str) -> String {
    format!("<p class=\"note\">{}</p>", escape(text))
}

pub(super) fn anchor(path: &str, label: &str) -> String {
    format!("<a href=\"{}\">{}</a>", to_url(path), escape(label))
}

/// Makes text safe between tags and in a quoted attribute. Drops control characters and overrides of direction.
pub(super) fn escape(text: &str) -> String {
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
pub(super) fn to_url(path: &str) -> String {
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
