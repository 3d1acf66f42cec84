//! Words for the values of a fixed set: states, paths, stores, results, checks.

pub const WORDS: &[(&str, &str)] = &[
    // States of a topic.
    ("starting", "起動中"),
    ("listening", "待ち受け中"),
    ("discovering", "探索中"),
    ("connecting", "接続中"),
    ("joined", "参加中"),
    ("syncing", "同期中"),
    ("alone", "ひとり"),
    // Paths.
    ("direct", "直接"),
    ("relay", "リレー"),
    ("Pkarr relay", "Pkarr リレー"),
    ("lan", "LAN"),
    ("none", "なし"),
    // Where keys are.
    ("os", "キーリング"),
    ("file", "ファイル"),
    ("memory", "メモリー"),
    // What came of an attempt.
    ("running", "実行中"),
    ("found", "発見"),
    ("nothing", "なし"),
    ("failed", "失敗"),
    ("timed out", "時間切れ"),
    ("published", "公開済み"),
    ("skipped", "見送り"),
    // Where a configuration key was set.
    ("environment variable {name}", "環境変数 {name}"),
    // The checks of `kukuri doctor`.
    ("node", "ノード"),
    ("database", "データベース"),
    ("files", "ファイル"),
    ("keyring", "キーリング"),
    ("clock", "時計"),
    ("port", "ポート"),
    // Whose a profile is.
    ("somebody already", "すでに別の人のもの"),
];
