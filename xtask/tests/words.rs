//! The page, the terminal and the READMEs use the glossary's word for each thing, and no other.

use std::{
    fs,
    path::{Path, PathBuf},
};

/// A word of the glossary, and the words that must not stand for it.
const WORDS: [(&str, &[&str]); 11] = [
    ("approve", &["welcome", "welcomed", "welcomes"]),
    ("key-value store", &["entry", "entries"]),
    ("encrypted", &["locked"]),
    ("recreate", &["remake", "remade"]),
    ("account", &["identity"]),
    ("message", &["post", "posts", "posted", "posting"]),
    ("パソコン", &["コンピュータ"]),
    ("照合ワード", &["つの言葉", "つの単語"]),
    ("キーと値", &["エントリ", "キーバリュー"]),
    ("メッセージ", &["投稿"]),
    ("承認する", &["歓迎"]),
];

/// Names of commands and files, and other senses of those words.
const EXCEPTIONS: [&str; 13] = [
    "kukuri identity",
    "kukuri post",
    "why, post, read",
    "why、post、read",
    "--post",
    "--locked",
    "entries.md",
    "welcome to kukuri",
    "locked out",
    "keyring is locked",
    "vault is locked",
    "while it is locked",
    "多くのコンピューター",
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The files below a folder, without tests.
fn sources(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("a folder");
    let paths = paths.map(|entry| entry.expect("an entry").path());
    let is_test = |path: &Path| {
        path.file_name()
            .is_some_and(|it| it.to_string_lossy().contains("test"))
    };
    paths
        .filter(|path| !is_test(path))
        .flat_map(|path| {
            if path.is_dir() {
                sources(&path)
            } else {
                vec![path]
            }
        })
        .collect()
}

/// The strings of Rust or TypeScript source, without what stands in braces.
fn strings(source: &str) -> Vec<String> {
    let is_code = |line: &&str| {
        !["//", "/*", "* "]
            .iter()
            .any(|it| line.trim_start().starts_with(it))
    };
    let code = source
        .lines()
        .filter(is_code)
        .collect::<Vec<_>>()
        .join("\n");
    let code = code
        .replace("'\"'", "")
        .replace("\\\\", "")
        .replace("\\\"", "")
        .replace("\\n", " ");
    let mut found = Vec::new();
    // The open strings with their quotes, and the open braces within them.
    let mut open: Vec<(char, String)> = Vec::new();
    for next in code.chars() {
        match (open.last_mut(), next) {
            (None | Some(('{', _)), '"' | '`') | (Some(('`' | '{', _)), '{') => {
                open.push((next, String::new()));
            }
            (Some(('{', _)), '}') => drop(open.pop()),
            (Some((quote, _)), _) if *quote == next => found.extend(open.pop().map(|it| it.1)),
            (Some((_, text)), _) => text.push(next),
            (None, _) => {}
        }
    }
    let without_names = |text: String| -> String { text.split(['{', '}']).step_by(2).collect() };
    found.into_iter().map(without_names).collect()
}

fn is_japanese(text: &str) -> bool {
    text.chars().any(|it| ('ぁ'..='鿿').contains(&it))
}

/// What people read of a file. In Rust that is each Japanese string, and the English one before it.
fn texts(path: &Path) -> Vec<String> {
    match path.extension().and_then(|it| it.to_str()) {
        Some("md") => read(path).lines().map(str::to_owned).collect(),
        Some("ts") => strings(&read(path)),
        Some("rs") => {
            let source = read(path);
            let all = strings(
                source
                    .split("\n#[cfg(test)]\nmod tests {")
                    .next()
                    .unwrap_or_default(),
            );
            let pairs = all.windows(2).filter(|pair| is_japanese(&pair[1]));
            pairs.flatten().cloned().collect()
        }
        _ => Vec::new(),
    }
}

/// The glossary's word for something that the text calls otherwise.
fn better_word(text: &str) -> Option<&'static str> {
    let text = text.to_lowercase();
    let text = EXCEPTIONS
        .iter()
        .fold(text, |text, it| text.replace(it, ""));
    let has = |word: &&str| {
        if word.is_ascii() {
            text.split(|it: char| !it.is_ascii_alphabetic() && it != '_')
                .any(|it| it == *word)
        } else {
            text.contains(word)
        }
    };
    let found = WORDS.iter().find(|(_, others)| others.iter().any(has));
    found.map(|(word, _)| *word)
}

#[test]
fn people_read_one_word_for_each_thing() {
    let glossary = read(&root().join("docs/glossary.md"));
    for (word, _) in WORDS {
        assert!(
            glossary.contains(&format!("| {word} |")),
            "the glossary lacks {word}"
        );
    }
    let mut files = sources(&root().join("crates"));
    files.retain(|path| path.extension().is_some_and(|it| it == "rs"));
    files.extend(sources(&root().join("ui/src/i18n")));
    files.extend(["README.md", "README.ja.md"].map(|name| root().join(name)));
    let mut wrong = Vec::new();
    for path in files {
        for text in texts(&path) {
            let better = better_word(&text);
            wrong.extend(
                better.map(|word| format!("{}: say \"{word}\" in: {text}", path.display())),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn another_word_is_found_in_a_text_and_not_in_code() {
    let source = "// post\nconst a = (posts) => `${posts === 1 ? \"1 post\" : \"\"} by {post}`;";
    let found = strings(source).into_iter().map(|text| better_word(&text));
    assert_eq!(Vec::from_iter(found), [Some("message"), None, None]);
    assert_eq!(better_word("run kukuri post, as a postman"), None);
}

#[test]
fn the_manual_gives_sizes_in_the_units_of_the_programs() {
    for path in ["docs/guide", "docs/ja"]
        .iter()
        .flat_map(|it| sources(&root().join(it)))
    {
        let text = read(&path);
        let binary = [" KiB", " MiB", " GiB"]
            .iter()
            .find(|it| text.contains(**it));
        assert_eq!(binary, None, "{}", path.display());
    }
}
