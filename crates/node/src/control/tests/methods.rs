//! Generates docs/reference/methods.md from the table of requests, and checks that the page is up to date.
//!
//! The rows are documented for Rust, so the page replaces Rust's names by those of the socket.

use std::{collections::BTreeSet, fmt::Write as _, fs, path::Path};

use crate::{
    Code,
    client::{INBOX_MARKS_MAX, Method, PAGE_ENTRIES_MAX, PAGE_POSTS_MAX, Params, Request},
};

/// The command that writes the page.
const COMMAND: &str = "KUKURI_TEST_WRITE=1 cargo test -p kukuri-node methods_page";

/// Describes a Rust type in the words of JSON. The name of a struct or an enum stays, in backticks.
fn describe_type(rust: &str) -> String {
    let rust = rust.replace(' ', "");
    let outer_and_inner = rust.strip_suffix('>').and_then(|it| it.split_once('<'));
    match (outer_and_inner, rust.as_str()) {
        (Some(("Option", inner)), _) => format!("{} or null", describe_type(inner)),
        (Some(("Vec", inner)), _) => format!("list of {}", describe_type(inner)),
        (_, "EventIds") => describe_type("Vec<EventId>"),
        (_, "()") => "null".to_owned(),
        (_, "String") => "text".to_owned(),
        (_, "bool") => "boolean".to_owned(),
        (_, "u32" | "u64" | "usize") => "number".to_owned(),
        (_, name) => format!("`{name}`"),
    }
}

fn describe_params(params: Params) -> String {
    match params {
        Params::Query(query) => format!("the fields of `{query}`"),
        Params::Fields(fields) => {
            let fields = fields
                .iter()
                .map(|(name, rust)| format!("`{name}`: {}", describe_type(rust)));
            Vec::from_iter(fields).join("; ")
        }
    }
}

/// The structs and enums that the page names as parameters or results.
pub(super) fn named_types() -> BTreeSet<String> {
    let mut types = Vec::new();
    for method in Request::METHODS {
        types.push(method.answer);
        match method.params {
            Params::Query(query) => types.push(query),
            Params::Fields(fields) => types.extend(fields.iter().map(|(_, rust)| *rust)),
        }
    }
    let name = |rust| describe_type(rust).split('`').nth(1).map(str::to_owned);
    types.into_iter().filter_map(name).collect()
}

/// Joins the lines of a method's documentation, with the names that a client of the socket knows.
fn describe_method(method: &Method) -> String {
    let lines = method.docs.iter().map(|line| line.trim());
    let mut text = Vec::from_iter(lines.filter(|line| !line.is_empty())).join(" ");
    for code in Code::ALL {
        let link = format!("[`Code::{code:?}`]");
        text = text.replace(&link, &format!("`{}`", code.as_str()));
    }
    for other in Request::METHODS {
        // A link leads to the method of a row, or to a shortcut that has the name of a request.
        for function in [other.function, other.name] {
            let link = format!("[`{function}`](Self::{function})");
            text = text.replace(&link, &format!("`{}`", other.name));
        }
    }
    let text = text
        .replace("# Errors", "**Errors:**")
        .replace("`None`", "`null`")
        .replace("returns `Ok`", "succeeds")
        .replace("`INBOX_MARKS_MAX`", &INBOX_MARKS_MAX.to_string())
        .replace("`PAGE_ENTRIES_MAX`", &PAGE_ENTRIES_MAX.to_string())
        .replace("`PAGE_POSTS_MAX`", &PAGE_POSTS_MAX.to_string());
    let has_rust_name = text.contains("[`") || text.contains("_MAX`");
    assert!(
        !has_rust_name,
        "{} names an item of Rust: {text}",
        method.name
    );
    text
}

fn generate_page() -> String {
    let mut page = format!(
        "# Methods of the control socket\n\n\
         This page is made from the program: `{COMMAND}`.\n\
         [The control socket](control.md) explains the protocol, the [types](control.md#types) and the \
         [limits](control.md#limits). The [glossary](../glossary.md) translates words such as *talk* and *ticket*.\n\n\
         | method | parameters | result | description |\n|---|---|---|---|\n"
    );
    let mut methods = Request::METHODS.to_vec();
    methods.sort_by_key(|method| method.name);
    for method in methods {
        writeln!(
            page,
            "| `{}` | {} | {} | {} |",
            method.name,
            describe_params(method.params),
            describe_type(method.answer),
            describe_method(&method)
        )
        .expect("a string takes everything");
    }
    page
}

#[test]
fn the_methods_page_is_what_the_table_says() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/methods.md");
    let page = generate_page();
    if std::env::var_os("KUKURI_TEST_WRITE").is_some() {
        fs::write(&path, &page).expect("the page is written");
    }
    let kept = fs::read_to_string(&path).expect("the page is there");
    assert!(
        kept.lines().eq(page.lines()),
        "docs/reference/methods.md is not up to date: {COMMAND}"
    );
}
