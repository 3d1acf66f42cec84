//! `kukuri kv import`
//!
//! Must never leave untold how far it came.

use std::{
    fs::File,
    io::{self, BufRead, BufReader, IsTerminal as _},
    path::Path,
    time::{Duration, Instant},
};

use kukuri_application::catalogue::{Language, Words};
use kukuri_domain::{EntryKey, FileId, TopicRef, encoding::lossy_text_of, words};
use kukuri_node::{
    Code, Failure,
    client::{Import, Trusted},
};
use kukuri_terminal::{
    console, files, input,
    keyboard::END_OF_INPUT,
    language::{self, say},
    render,
    stopping::StopGuard,
};
use kukuri_wiring::{Access, Need};
use serde_json::json;

use super::{
    KvTopic,
    alike::Looks,
    exchange::Exchange,
    exporting,
    value::{not_read, spool_bytes},
};
use crate::{
    args::{ProfileArgs, WriteSyncArgs},
    commands::{
        sending::{self, Sending, Sent},
        unless_interrupted, waiting, with_guard,
    },
};

/// `kukuri kv import`
pub(super) async fn import(
    args: &ProfileArgs,
    topic: &str,
    file: Option<&Path>,
    folder: Option<&Path>,
    trusted: &[Trusted],
    sync: WriteSyncArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let mut import = match file {
        Some(path) if path != Path::new("-") => {
            let name = input::file_name(path);
            let file = File::open(path).map_err(|error| not_read(&name, &error))?;
            read(BufReader::new(file), &name)?
        }
        _ => {
            if io::stdin().is_terminal() {
                console::aside(&say!(
                    "type JSON lines, then press {key}:",
                    "一行に一つの JSON を入力し、{key} で終えてください:",
                    key = END_OF_INPUT
                ));
            }
            read(io::stdin().lock(), &input::standard_input())?
        }
    };
    with_guard(args, Need::Node, async |access, console, guard| {
        for warning in &import.warnings {
            console.warn(&language::chosen(warning.clone()));
        }
        // The temporary files of large values go when this is dropped.
        let mut spooled = Vec::new();
        let begun = async {
            Sending::begin(access, &topic, Duration::ZERO).await?;
            let kv = KvTopic::open(access.client(), console, &topic).await?;
            let exchange = Exchange::begin(access, console, &topic, sync).await?;
            if let Some(trust) = kv.trust(trusted).await? {
                import.rewrite_failing(&trust).await?;
            }
            let mut looks = Looks::default();
            import.keys().for_each(|key| looks.add(key));
            import
                .skip_unchanged(kv.client, &topic, |key| looks.add(key))
                .await?;
            kv.remark_alike(&looks);
            import.store_large_values(|name, bytes| {
                let value = spool_bytes(args, name, bytes)?;
                let path = value.path.clone();
                spooled.push(value);
                Ok(path)
            })?;
            locate_files(&mut import, folder)?;
            Ok::<_, Failure>((kv, exchange))
        };
        let (kv, exchange) = tokio::select! {
            begun = begun => begun?,
            () = guard.asked() => return Err(Failure::interrupted()),
        };
        let all = import.keys().len() as u64;
        let mut writing = Writing {
            kv: &kv,
            all,
            import,
            began: Instant::now(),
        };
        let result = writing.write(guard).await;
        writing.end(access, guard, result, exchange).await
    })
    .await
}

fn read(mut from: impl BufRead, name: &Words) -> Result<Import, Failure> {
    let unread = |error| not_read(name, &error);
    let mut bytes = Vec::new();
    // No text has a zero, so the beginning of a film is enough to refuse it.
    let start = from.fill_buf().map_err(unread)?;
    if lossy_text_of(start).contains('\0') {
        bytes.extend_from_slice(start);
    } else {
        from.read_to_end(&mut bytes).map_err(unread)?;
    }
    let language = if language::is_japanese() {
        Language::Japanese
    } else {
        Language::English
    };
    Import::parse(&bytes, name, language)
}

/// Looks for the files of the lines in the folder of an export.
fn locate_files(import: &mut Import, folder: Option<&Path>) -> Result<(), Failure> {
    let located = import
        .locate_files(|key, id, name| folder.map(|it| find_file(it, key, id, name)).transpose());
    located.map_err(|failure| {
        failure
            .detail(say!("nothing was written", "何も書き込んでいません"))
            .hint(
                "give --files DIR to both kv export and kv import",
                "kv export と kv import の両方に --files DIR を付けてください",
            )
    })
}

fn find_file(folder: &Path, key: &EntryKey, id: FileId, name: &str) -> Result<String, Failure> {
    let path = exporting::path_in(folder, id, name);
    if path.is_file() {
        return files::path_for_node(&path);
    }
    let key = key.as_str().escape_debug();
    let path = path.display();
    let message = words!(
        "the file of '{key}' is not at {path}",
        "'{key}' のファイルが {path} にありません"
    );
    Err(Failure::new(Code::NotFound, message))
}

/// An import that shows its progress.
struct Writing<'a> {
    kv: &'a KvTopic<'a>,
    import: Import,
    all: u64,
    began: Instant,
}

impl Writing<'_> {
    /// Writes batch after batch. It may be asked to end between two, or within a file.
    async fn write(&mut self, guard: &StopGuard) -> Result<(), Failure> {
        let topic = TopicRef::from(&self.kv.topic);
        while self.import.keys().len() > 0 {
            if guard.is_asked() {
                return Err(Failure::interrupted());
            }
            let is_file = self.import.is_at_file();
            let writing = self.import.write_next(self.kv.client, &topic);
            if is_file {
                unless_interrupted(guard, writing).await?;
            } else {
                writing.await?;
            }
            self.show_progress();
        }
        Ok(())
    }

    fn shows_progress(&self) -> bool {
        let is_seen = io::stderr().is_terminal() && !self.kv.console.is_json;
        is_seen && self.began.elapsed() >= waiting::SHOWN_AFTER
    }

    fn show_progress(&self) {
        if self.shows_progress() {
            let line = say!(
                "{n} of {all} written",
                "{all} 件のうち {n} 件を書き込みました",
                n = render::grouped(self.import.written),
                all = render::grouped(self.all)
            );
            console::in_place(&line);
        }
    }

    /// Says what came of it.
    async fn end(
        self,
        access: &Access,
        guard: &StopGuard,
        mut result: Result<(), Failure>,
        mut exchange: Exchange<'_>,
    ) -> Result<(), Failure> {
        if self.shows_progress() {
            console::in_place("");
        }
        let KvTopic { console, topic, .. } = self.kv;
        let left = self.import.keys().len() as u64;
        let words = render::imported(
            self.import.written,
            self.import.unchanged,
            self.import.expired,
        );
        match result {
            Err(failure) if failure.code != Code::Interrupted => {
                return Err(failure.detail(say!(
                    "{written} written before that; to write the other {left}, run the same command again",
                    "ここまでに {written} 件を書き込みました。残りの {left} 件を書くには、同じコマンドをもう一度実行してください",
                    written = self.import.written,
                    left = left
                )));
            }
            Err(_) => console.remark(&say!(
                "interrupted: {words}; to write the other {left}, run the same command again",
                "中断しました: {words}。残りの {left} 件を書くには、同じコマンドをもう一度実行してください",
                words = words,
                left = render::grouped(left)
            )),
            Ok(()) => {}
        }
        let is_done = result.is_ok();
        if is_done {
            let last = self.import.last.map(|it| Sent::Entry(it.key, it.revision));
            tokio::select! {
                handed = Box::pin(exchange.hand_over(last, &self.import.files)) => handed?,
                () = guard.asked() => result = Err(Failure::interrupted()),
            }
        }
        sending::warn_of_only_here(access, *console, topic, self.import.files).await;
        let form = json!({
            "topic": topic.name,
            "written": self.import.written,
            "unchanged": self.import.unchanged,
            "expired": self.import.expired,
            "left": left,
        });
        if is_done {
            return result.and(exchange.answer(form, words));
        }
        if console.is_json {
            console.json(&form)?;
        }
        result
    }
}
