//! `kukuri config`

use kukuri_domain::words;
use kukuri_node::{
    Code, Failure,
    config::{self, ConfigSources, Edit, Item, KeyView},
};
use kukuri_terminal::{console::Console, language::say, render, text};
use serde_json::json;

use crate::{
    access,
    args::{ConfigCommand, ProfileArgs},
};

/// Runs the command. The profile is not touched.
pub fn run(args: &ProfileArgs, command: &ConfigCommand) -> Result<(), Failure> {
    let console = Console::of_process(args.json);
    let home = access::home_of(args)?;
    let file = home.config_file();
    let sources = ConfigSources::of_process(&file, args.set.clone());
    match command {
        ConfigCommand::Path if console.is_json => {
            console.json(&json!({ "path": file, "exists": file.exists() }))
        }
        ConfigCommand::Path => console.text(&file.display().to_string()),
        ConfigCommand::Show { default: true } if console.is_json => {
            let keys: Vec<_> = config::KEYS
                .iter()
                .map(|key| json!({ "key": key.name, "default": key.default, "meaning": key.meaning }))
                .collect();
            console.json(&json!({ "keys": keys }))
        }
        ConfigCommand::Show { default: true } => {
            console.text(config::default_document().trim_end())
        }
        ConfigCommand::Show { default: false } => {
            let keys = config::shown(&sources)?;
            if console.is_json {
                return console.json(&json!({ "path": file, "keys": keys }));
            }
            console.text(&render::config(&keys))
        }
        ConfigCommand::Get { key } => {
            let view = config::shown_key(&sources, key)?;
            console.answer(&view, |view| {
                config::plain_text(view.value.as_deref().unwrap_or_default())
            })
        }
        ConfigCommand::Set { pairs } => change(console, &sources, &parse_pairs(pairs)?),
        ConfigCommand::Unset { keys } => {
            let changes = keys.iter().map(|key| (key.as_str(), Item::None));
            change(console, &sources, &Vec::from_iter(changes))
        }
    }
}

fn parse_pairs(words: &[String]) -> Result<Vec<(&str, Item)>, Failure> {
    let pairs = words.chunks(2).map(|pair| match pair {
        [key, value] => Ok((key.as_str(), config::parse_item(key, value))),
        _ => {
            let message = words!("the last key has no value", "最後のキーに値がありません");
            Err(Failure::new(Code::Usage, message).hint(
                "put a value with spaces in quotes, and join the items of a list with commas",
                "空白を含む値は引用符で囲み、リストの項目はコンマでつないでください",
            ))
        }
    });
    pairs.collect()
}

/// Changes the file, and prints how the keys stand afterwards.
fn change(
    console: Console,
    sources: &ConfigSources,
    changes: &[(&str, Item)],
) -> Result<(), Failure> {
    let is_changed = Edit::prepare(sources, changes)?.commit()?;
    let mut views = config::shown(sources).map_err(|error| {
        Failure::from(error).detail(say!(
            "your change is saved, but the configuration had this error too",
            "変更は保存しましたが、設定にはこの誤りもあります"
        ))
    })?;
    views.retain(|view| changes.iter().any(|(key, _)| *key == view.key));
    let answer = json!({ "path": sources.file, "changed": is_changed, "keys": views });
    console.answer(&answer, |_| {
        let mut lines = Vec::from_iter(views.iter().map(describe));
        lines.push(if is_changed {
            say!(
                "saved; a running node uses it from its next start",
                "保存しました。動作中のノードには、次の起動から反映されます"
            )
        } else {
            say!("nothing was changed", "何も変更していません")
        });
        lines.join("\n")
    })
}

/// A key with its value, and the origin unless that is the file.
fn describe(view: &KeyView) -> String {
    let key = view.key;
    let value = text::one_line(view.value.as_deref().unwrap_or("-"));
    match (&view.variable, view.origin.as_deref()) {
        (Some(variable), _) => say!(
            "{key} = {value}, because the environment variable {variable} overrides the file",
            "{key} = {value}（環境変数 {variable} がファイルより優先されます）",
            key = key,
            value = value,
            variable = text::one_line(variable)
        ),
        (None, Some(_)) => format!("{key} = {value}"),
        (None, None) => say!(
            "{key} = {value} (default)",
            "{key} = {value}（既定値）",
            key = key,
            value = value
        ),
    }
}
