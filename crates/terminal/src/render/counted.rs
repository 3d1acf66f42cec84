//! Numbers with their noun: "1 post", "1,204 posts".

use super::grouped;
use crate::language::say;

/// Defines a function for each noun, from its singular, its plural and its Japanese.
macro_rules! nouns {
    ($($name:ident => $one:literal, $many:literal, $ja:literal;)*) => {$(
        #[doc = concat!("`", $one, "` or `", $many, "`.")]
        pub fn $name(n: u64) -> String {
            match n {
                1 => say!($one, $ja, n = n),
                _ => say!($many, $ja, n = grouped(n)),
            }
        }
    )*};
}

nouns! {
    answers => "{n} reply", "{n} replies", "返信 {n} 件";
    earlier_posts => "{n} earlier message", "{n} earlier messages", "以前のメッセージ {n} 件";
    files => "{n} file", "{n} files", "ファイル {n} 件";
    members => "{n} member", "{n} members", "メンバー {n} 人";
    missed_posts => "{n} missed message", "{n} missed messages", "未取得のメッセージ {n} 件";
    nodes => "{n} node", "{n} nodes", "{n} ノード";
    older_posts => "{n} older message", "{n} older messages", "前のメッセージ {n} 件";
    other_members => "{n} other member", "{n} other members", "ほかのメンバー {n} 人";
    other_posts => "{n} other message", "{n} other messages", "ほかのメッセージ {n} 件";
    peers => "{n} peer", "{n} peers", "接続 {n}";
    posts => "{n} message", "{n} messages", "メッセージ {n} 件";
    topics => "{n} topic", "{n} topics", "トピック {n} 個";
    values => "{n} value", "{n} values", "値 {n} 件";
}
