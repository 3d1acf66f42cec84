//! The help of arguments that many commands take.

use kukuri_terminal::language::pick;

pub(super) fn topic() -> &'static str {
    pick(
        "Name of the topic, or id: and the beginning of its id",
        "トピックの名前、または id: と ID の先頭",
    )
}

pub(super) fn post() -> &'static str {
    pick(
        "The message: at least the first 8 digits of its id, note1..., nevent1... or 'last'",
        "メッセージ。ID の先頭 8 桁以上、note1...、nevent1...、または 'last'（最新のメッセージ）",
    )
}

pub(super) fn author() -> &'static str {
    pick(
        "A name that only one author has, at least the first 8 digits of the key, or npub1...",
        "一人だけの名前、鍵の先頭 8 桁以上、または npub1...",
    )
}

pub(super) fn wait() -> &'static str {
    pick(
        "Seconds to wait for a member to receive it, if no node is running",
        "ノードが動いていないとき、受け取る相手を待つ秒数",
    )
}

pub(super) fn through_public() -> &'static str {
    pick(
        "After a theft, agree that the request goes through a public topic, where the thief can open it",
        "盗難のあとでも、リクエストが公開トピックを通ることに同意する。盗んだ人に開かれるおそれがある",
    )
}
