//! `kukuri bookmark`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Keep posts for yourself, and find them again",
        "投稿をブックマークして、あとで見返す",
    ),
    (
        "Nobody else sees your bookmarks. They follow you to your other devices and into backups.",
        "ブックマークはほかの人には見えない。自分のほかの端末にも、バックアップにも入る。",
    ),
    ("Keep a post for yourself", "投稿をブックマークする"),
    (
        "'last' is the newest post of the topic. kukuri keeps the post even if the topic becomes too large for\n\
         older ones. If its author deletes it, the bookmark says so.",
        "'last' はトピックの最新の投稿。トピックが大きくなって古い投稿が消えても、この投稿は残る。\n\
         投稿者が削除すると、ブックマークにそう表示する。",
    ),
    (
        "List the posts that you keep, from all topics",
        "すべてのトピックからブックマークを表示する",
    ),
    (
        "The post that you kept last stands above the prompt; with --json, it comes first.",
        "最後にブックマークした投稿が一番下に出る。--json では先頭に出る。",
    ),
    ("Keep a post no longer", "ブックマークから外す"),
    (
        "'last' is the bookmark that you made last. The post itself stays.",
        "'last' は最後に付けたブックマーク。投稿そのものは残る。",
    ),
];

pub const SAID: Pairs = &[
    (
        "{id} is among your bookmarks now",
        "{id} をブックマークしました",
    ),
    (
        "{id} was among your bookmarks already",
        "{id} はすでにブックマークにあります",
    ),
    (
        "{id} is no longer among your bookmarks",
        "{id} をブックマークから外しました",
    ),
    (
        "you have no bookmarks; keep a post: kukuri bookmark add TOPIC ID",
        "ブックマークはまだありません。投稿を残すには: kukuri bookmark add TOPIC ID",
    ),
    (
        "(this device does not have the post)",
        "（この端末に投稿がありません）",
    ),
];
