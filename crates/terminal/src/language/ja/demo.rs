//! `kukuri demo`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Run three nodes that find each other and talk, and compare the measured times with the targets",
        "三つのノードを動かす。互いを見つけて話し、かかった時間を目標と比べる",
    ),
    (
        "The demo needs no internet: it runs a private DHT, and uses only the loopback interface.",
        "インターネットは不要。デモはプライベートな DHT を動かし、ループバックだけを使う。",
    ),
    (
        "Keep the folder with the three databases",
        "三つのデータベースのフォルダーを残す",
    ),
];

pub const SAID: Pairs = &[
    ("what", "内容"),
    ("measured", "実測"),
    ("target", "目標"),
    ("missed", "未達"),
    (
        "every node found a member within",
        "全ノードが参加者を見つけるまで",
    ),
    ("within {n} s", "{n} 秒以内"),
    ("99 % of the posts arrived within", "投稿の 99 % が届くまで"),
    ("at most {n} ms", "{n} ミリ秒以下"),
    ("half of the posts arrived within", "投稿の半分が届くまで"),
    ("under {n} ms", "{n} ミリ秒未満"),
    ("posts on each node", "各ノードの投稿"),
    ("{posts} each", "各 {posts}"),
    ("all nodes hold the same posts", "全ノードが同じ投稿を持つ"),
    ("yes", "はい"),
    ("no", "いいえ"),
    (
        "{whom} found {who} after {after}",
        "{whom} が {after} 後に {who} を発見",
    ),
    (
        "a member told {who} of {whom} after {after}",
        "{after} 後に参加者が {who} に {whom} を紹介",
    ),
    (
        "{who} found {whom} by DHT in {after}",
        "{who} は DHT で {whom} を {after} で発見",
    ),
    (
        "the databases are kept in {folder}",
        "データベースを残しました: {folder}",
    ),
    (
        "private DHT: {n} nodes on this machine, ready after {time}",
        "専用の DHT: このマシンの {n} ノード、{time} で準備完了",
    ),
    (
        "stopped in {time}, all in {whole}",
        "停止 {time}、全体 {whole}",
    ),
    (
        "{n} nodes join #{topic}, each knows only this name and the DHT",
        "{n} ノードが #{topic} に参加。知っているのはこの名前と DHT だけです",
    ),
    (
        "  {name}  author {author}, endpoint {endpoint}",
        "  {name}  投稿者 {author}、エンドポイント {endpoint}",
    ),
    (
        "each posts {n} messages: {posts} posts, {deliveries} deliveries",
        "それぞれ {n} 件投稿: 投稿 {posts} 件、配信 {deliveries} 件",
    ),
];
