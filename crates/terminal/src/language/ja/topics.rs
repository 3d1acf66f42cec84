//! `kukuri topic`. The commands for private topics are in `members`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Name of the topic, with or without #",
        "トピックの名前。# はあってもなくてもよい",
    ),
    (
        "Name of the topic, or id: and the beginning of its id",
        "トピックの名前、または id: と ID の先頭",
    ),
    (
        "List the topics that you have joined",
        "参加しているトピックの一覧",
    ),
    ("Show one of your topics", "参加しているトピック一つの詳細"),
    (
        "Print the values that a program with the standard topic tracker needs to join",
        "標準のトピックトラッカーを使うプログラムが参加するための値を表示する",
    ),
    (
        "Join a topic; you stay a member until you leave it",
        "トピックに参加する。抜けるまで参加は続く",
    ),
    (
        "Leave a topic; its posts stay in the database",
        "トピックから抜ける。投稿はデータベースに残る",
    ),
];

pub const SAID: Pairs = &[
    (
        "{stands}, complete: the same as {members}",
        "{stands}、{members}と同じ内容で揃っています",
    ),
    (
        "{stands}, complete since {date}: the same as {members}",
        "{stands}、{date} 以降は{members}と同じ内容で揃っています",
    ),
    ("kept here: {used}", "保存量: {used}"),
    (
        "kept here: {used}, nothing from before {date}",
        "保存量: {used}、{date} より前は保存していません",
    ),
    ("{stored} of at most {most}", "{stored}（上限 {most}）"),
    (
        "this machine keeps no posts from before {date}: storage.topic_bytes_max is {most}",
        "{date} より前の投稿はこのマシンに保存されていません（storage.topic_bytes_max は {most}）",
    ),
    (
        "{why}: kukuri fetches no posts until you fix this, and then goes on by itself",
        "{why}。解消するまで、ほかの参加者の投稿は取得しません（解消すると自動で再開します）",
    ),
    (
        "kukuri can store posts again, and goes on fetching them",
        "保存できるようになったので、取得を再開します",
    ),
    (
        "{why}: kukuri has fetched no posts for {time}; it goes on by itself when you fix this",
        "{why}。{time}前から取得を止めています（解消すると自動で再開します）",
    ),
    ("the disk is full", "ディスクに空きがありません"),
    (
        "the database cannot be written",
        "データベースに書き込めません",
    ),
    (
        "the database fails (the log says more)",
        "データベースで問題が起きています（詳細はログ）",
    ),
    (
        "in step with {peer} for {time}, seen {ago} ago",
        "{peer} と{time}前から同じ内容（{ago}前に確認）",
    ),
    (
        "you have joined no topic; join one: kukuri topic join lobby",
        "参加しているトピックはありません。参加するには: kukuri topic join lobby",
    ),
    ("topic", "トピック"),
    ("state", "状態"),
    ("members", "参加者"),
    ("posts", "投稿"),
    ("unread", "未読"),
    ("last post", "最後の投稿"),
    ("{state}, {members} connected", "{state}、{members}と接続"),
    ("no node is running", "ノードは動いていません"),
    (
        "{posts}, {unread} unread, last one {time}",
        "{posts} 件、未読 {unread} 件、最後は {time}",
    ),
    (
        "looking for members; see how: kukuri explain {topic}",
        "参加者を探しています。経過を見るには: kukuri explain {topic}",
    ),
    (
        "no node is running; the next one looks for members: kukuri up",
        "ノードは動いていません。次に動くノードが参加者を探します: kukuri up",
    ),
    ("joined {topic}\n{next}", "参加しました: {topic}\n{next}"),
    (
        "topic hash      {id}\ntracker secret  {secret}\nBoth follow from the name #{name}; neither is secret.",
        "トピックのハッシュ  {id}\nトラッカーの値      {secret}\nどちらも名前 #{name} から決まり、秘密ではありません。",
    ),
    (
        "left {topic}; its posts stay in the database",
        "{topic} から抜けました。投稿はデータベースに残ります",
    ),
];
