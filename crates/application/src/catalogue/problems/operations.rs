//! The errors of starting or asking about a long operation, such as a backup or a pairing.
//!
//! The parent module explains the form of a row.

problems! {
    /// A problem with a long operation.
    OperationProblem {
        NoOperation { id: u32 } => NotFound,
            "there is no operation {id}",
            "{id} 番の処理はありません";
        BackupRuns => Busy, "another backup is being made", "別のバックアップを作成中です";
        ThrowAwayProfile => Refused,
            "this is not possible in a temporary profile",
            "一時的なプロファイルではできません";
    }
}
