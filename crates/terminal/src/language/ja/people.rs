//! `kukuri mute` and `profile`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Hide the posts of an author on your devices; without an author, list the muted ones",
        "投稿者の投稿を自分の端末で隠す。省略すると、隠している投稿者を表示する",
    ),
    (
        "Your node still stores the posts of a muted author and passes them on. It tells nobody.",
        "自分のノードは、隠した投稿者の投稿も保存し、ほかの参加者に渡す。隠したことは誰にも伝えない。",
    ),
    (
        "A name that only one author has, at least the first 8 digits of the key, or npub1...",
        "一人だけの名前、鍵の先頭 8 桁以上、または npub1...",
    ),
    (
        "Show the posts of a muted author again",
        "隠した投稿者の投稿をまた表示する",
    ),
    (
        "Show what a person says about themselves, and the topics that you share",
        "人の自己紹介と、一緒に参加しているトピックを表示する",
    ),
    (
        "A name that only one author has, at least the first 8 digits of the key, or npub1...; without it, yourself",
        "一人しかいない名前、鍵の先頭 8 桁以上、または npub1...。省略すると自分",
    ),
    (
        "Set your own name and description with 'kukuri identity name'.",
        "自分の名前と自己紹介は 'kukuri identity name' で決める。",
    ),
];

pub const SAID: Pairs = &[
    ("{author} is muted", "{author} を隠しました"),
    (
        "{author} was muted already",
        "{author} はすでに隠しています",
    ),
    (
        "you see the posts of {author} again",
        "{author} をまた表示します",
    ),
    ("{author} was not muted", "{author} は隠していません"),
    ("nobody is muted", "隠している投稿者はいません"),
    ("says nothing about themselves", "自己紹介はありません"),
    (
        "this is you; change it: kukuri identity name NAME --about TEXT",
        "これはあなたです。変えるには: kukuri identity name 名前 --about 自己紹介",
    ),
    (
        "you share no topic",
        "一緒に参加しているトピックはありません",
    ),
    (
        "you are both in {topics}",
        "一緒に参加しているトピック: {topics}",
    ),
    (
        "muted: you do not see their posts",
        "ミュート中: この人の投稿は表示しません",
    ),
];
