//! The lines about folders in the key-value store, and about the machines that mirror them.

use chrono::TimeZone;
use kukuri_application::{
    Failure,
    client::Attempt,
    views::{EntryView, MirrorState, MirrorsView},
};
use kukuri_domain::UnixMs;

use super::{
    Render,
    figures::{ago, table},
};
use crate::{
    language::{self, say},
    quoting::quoted,
    text,
};

impl<Zone: TimeZone> Render<Zone> {
    /// `kukuri kv mirrors`
    pub fn mirrors(&self, view: &MirrorsView, now: UnixMs) -> String {
        if view.mirrors.is_empty() {
            return say!(
                "no machine has said that it mirrors this key",
                "このキーをミラーしていると報告したマシンはありません"
            );
        }
        let mut rows = vec![[
            say!("machine", "マシン"),
            say!("state", "状態"),
            say!("live", "適用中"),
            say!("reported", "報告"),
        ]];
        let mut reasons = Vec::new();
        for mirror in &view.mirrors {
            let name = self.name_of(&mirror.author);
            let state = match mirror.state {
                MirrorState::Current => say!("current", "最新"),
                MirrorState::Behind => say!("behind", "遅れ"),
                MirrorState::Refused => say!("refused", "拒否"),
                MirrorState::Silent => say!("silent", "応答なし"),
            };
            if let (MirrorState::Refused, Some(error)) = (mirror.state, &mirror.report.error) {
                reasons.push(format!("{name}: {}", text::one_line(error)));
            }
            let live = mirror.report.live.map_or("-".to_owned(), |it| it.short());
            rows.push([name, state, live, ago(mirror.reported_at, now)]);
        }
        let sum = say!(
            "{current} of {all} have applied revision {revision}",
            "{all} 台中 {current} 台がリビジョン {revision} を適用しました",
            current = view.count(MirrorState::Current),
            all = view.mirrors.len(),
            revision = view.revision.short()
        );
        let lines = [table(&rows)].into_iter().chain(reasons).chain([sum]);
        Vec::from_iter(lines).join("\n")
    }
}

/// What a mirror has done with the key's current write.
pub fn attempt(attempt: &Attempt) -> String {
    match attempt {
        Attempt::Unwritten => say!(
            "the key has no value here yet; waiting for one",
            "キーにはまだ値がありません。届くのを待ちます"
        ),
        Attempt::Unchanged(revision) => say!(
            "revision {revision} is live",
            "リビジョン {revision} は適用済みです",
            revision = revision.short()
        ),
        Attempt::Applied(revision) => say!(
            "applied revision {revision}",
            "リビジョン {revision} を適用しました",
            revision = revision.short()
        ),
        Attempt::Unfetched(revision) => say!(
            "waiting for the archive of revision {revision}",
            "リビジョン {revision} のアーカイブを待っています",
            revision = revision.short()
        ),
        Attempt::Refused(revision, why) => say!(
            "refused revision {revision}: {why}",
            "リビジョン {revision} を拒否しました: {why}",
            revision = revision.short(),
            why = reason(why)
        ),
    }
}

/// Why a revision was refused or a reload failed. That may have a command's output.
pub fn reason(why: &Failure) -> String {
    let heading = language::chosen(why.heading());
    let parts = [&heading].into_iter().chain(&why.details);
    Vec::from_iter(parts.flat_map(|part| text::lines(part))).join("\n  ")
}

/// Says that a key has a new revision, which may repeat an `earlier` one.
pub fn stored(entry: &EntryView, earlier: Option<&EntryView>) -> String {
    let (key, revision) = (quoted(entry.key.as_str()), entry.revision.short());
    match earlier {
        None => say!(
            "{key} is at revision {revision}",
            "{key} はリビジョン {revision} になりました",
            key = key,
            revision = revision
        ),
        Some(earlier) => say!(
            "{key} is at revision {revision}, with the value of {earlier}",
            "{key} は、{earlier} の値に戻ってリビジョン {revision} になりました",
            key = key,
            revision = revision,
            earlier = earlier.revision.short()
        ),
    }
}

/// Says that a key holds this very folder.
pub fn unchanged(entry: &EntryView) -> String {
    say!(
        "{key} has this folder already, at revision {revision}",
        "{key} には、同じフォルダーがリビジョン {revision} で保存されています",
        key = quoted(entry.key.as_str()),
        revision = entry.revision.short()
    )
}
