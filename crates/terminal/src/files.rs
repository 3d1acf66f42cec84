//! What the commands and the chat share about files: naming, attaching and fetching them.
//!
//! Owns how long a fetch may stand still. Must never hand the node a path that means another file in its
//! process.

use std::{
    collections::HashSet,
    ops::ControlFlow,
    path::{Path, PathBuf},
    pin::pin,
    time::Duration,
};

use kukuri_application::{
    catalogue::problems::{AttachmentProblem, UserFileProblem},
    ports::Cleaning,
    views::{Availability, FileState, FileView, InspectedFile, NamedTopic, PostView},
};
use kukuri_domain::{FileId, TopicRef, words};
use kukuri_node::{Client, Code, Failure, client::FileForm, home::in_home_folder};
use tokio::{
    sync::watch,
    time::{Instant, sleep_until},
};

use crate::{
    language::{self, say},
    render, text,
};

/// The longest time that a request to a file server takes.
const PART_WAIT_MAX: Duration = Duration::from_secs(5 * 60);

/// The path of a user's file, as the node needs it.
///
/// # Errors
/// [`Code::NotFound`]; [`Code::Usage`] for a name that is no text.
pub fn path_for_node(path: &Path) -> Result<String, Failure> {
    let file = text::one_line(&path.display().to_string());
    let absolute = std::path::absolute(in_home_folder(path)).and_then(|path| {
        // Resolve these paths here, because in the node's process /dev/stdin would be the node's
        // own.
        if path.starts_with("/dev") || path.starts_with("/proc") {
            path.canonicalize()
        } else {
            Ok(path)
        }
    });
    let absolute = match absolute {
        Ok(absolute) => absolute.into_os_string().into_string(),
        Err(error) => {
            let cause = error.to_string();
            return Err(UserFileProblem::FileUnreadable { file, cause }.into());
        }
    };
    absolute.map_err(|_| UserFileProblem::FileNameNotText { file }.into())
}

/// The sentence that says why a picture is sent as a file.
pub fn why_as_file(file: &InspectedFile) -> Option<String> {
    let why = language::chosen(file.no_picture?.words());
    Some(format!("{}: {why}", text::one_line(&file.name)))
}

/// Whether the members would learn where the file was taken.
pub fn reveals_location(form: &FileForm, file: &InspectedFile) -> bool {
    file.has_location && (form.original || file.cleaning == Cleaning::None)
}

/// The sentence that says that a file loses its location and nothing else.
pub fn location_blanked(form: &FileForm, file: &InspectedFile) -> Option<String> {
    (file.cleaning == Cleaning::Location && !form.original).then(|| {
        language::say!(
            "{name} is sent without its location. Its camera details and time stay",
            "{name} は撮影場所を取り除いて送ります。カメラと日時の情報は残ります",
            name = text::one_line(&file.name)
        )
    })
}

/// The warning about those of these own files that no other device has.
pub async fn only_here(
    client: &Client,
    topic: TopicRef,
    ids: impl IntoIterator<Item = FileId>,
) -> Option<String> {
    let mut files = Vec::new();
    for id in ids {
        // Its post may have been deleted, or the topic left.
        let details = client.file(&topic, id).await.ok();
        files.extend(details.map(|details| details.file));
    }
    render::only_here(&files)
}

/// Splits `POST/N` into the post and the number of one of its files.
///
/// # Errors
/// [`Code::Usage`].
pub fn split_number(named: &str) -> Result<(&str, Option<usize>), Failure> {
    let Some((post, number)) = named.split_once('/') else {
        return Ok((named, None));
    };
    let number = number.parse().map_err(|_| {
        let number = text::one_line(number);
        let message = words!(
            "'{number}' is not the number of a file",
            "'{number}' はファイルの番号ではありません"
        );
        Failure::new(Code::Usage, message).hint(
            "name a file by its message and its number, such as 3fa2bb01/2",
            "3fa2bb01/2 のように、メッセージと番号でファイルを指定してください",
        )
    })?;
    Ok((post, Some(number)))
}

/// The file of a post with this number, or all of its files.
///
/// # Errors
/// [`Code::NotFound`] if there is none.
pub fn of_post(post: &PostView, number: Option<usize>) -> Result<Vec<FileView>, Failure> {
    let mut files = post.files.clone();
    files.retain(|file| number.is_none_or(|n| n == file.n));
    if !files.is_empty() {
        return Ok(files);
    }
    let id = post.event.id().short();
    let message = match number {
        Some(n) if !post.files.is_empty() => words!(
            "the message {id} has no file {n}",
            "メッセージ {id} にファイル {n} はありません"
        ),
        _ => words!(
            "the message {id} has no files",
            "メッセージ {id} にファイルはありません"
        ),
    };
    Err(Failure::new(Code::NotFound, message).hint(
        "see the files of a topic: kukuri file list TOPIC",
        "トピックのファイルの一覧: kukuri file list TOPIC",
    ))
}

/// Drops the posters of these videos. Whoever saves a video wants one file.
pub fn without_posters(files: &[FileView]) -> Vec<FileView> {
    let wanted = files.iter().filter(|file| !file.is_poster(files));
    wanted.cloned().collect()
}

/// Where files are saved: at `output`, or under their own names if that is a folder or is not given.
///
/// # Errors
/// [`Code::Usage`] if several files would get one path.
pub fn destinations(files: &[FileView], output: Option<&Path>) -> Result<Vec<PathBuf>, Failure> {
    let output = output.map(in_home_folder);
    let is_folder =
        |path: &Path| path.is_dir() || path.to_string_lossy().ends_with(std::path::is_separator);
    let folder = match output {
        None => PathBuf::new(),
        Some(folder) if is_folder(&folder) => folder,
        Some(path) if files.len() == 1 => return Ok(vec![path]),
        Some(_) => {
            let count = files.len();
            let message = words!(
                "the message has {count} files",
                "このメッセージにはファイルが {count} 件あります"
            );
            return Err(Failure::new(Code::Usage, message).hint(
                "name a folder, or one file by its number, such as 3fa2bb01/2",
                "フォルダーを指定するか、3fa2bb01/2 のように番号でファイルを一つ選んでください",
            ));
        }
    };
    let mut taken = HashSet::new();
    let path = |file: &FileView| {
        let mut name = file.name.clone();
        // Some file systems ignore the case.
        while !taken.insert(name.to_lowercase()) {
            name = format!("{}-{name}", file.n);
        }
        folder.join(name)
    };
    Ok(files.iter().map(path).collect())
}

/// The path from which to copy a file; `None` if it has to be fetched first.
///
/// # Errors
/// [`Code::Refused`] if the user forgot it; those of [`Client::locate_file`].
pub async fn locate(
    client: &Client,
    topic: &NamedTopic,
    file: &FileView,
) -> Result<Option<PathBuf>, Failure> {
    if file.availability.state == FileState::Forgotten {
        return Err(not_fetched(file, FileState::Forgotten));
    }
    match client.locate_file(topic, file.id).await {
        Ok(path) => Ok(Some(path.into())),
        Err(failure) if failure.code == Code::FileNotHere => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// Fetches a file, and returns the path from which to copy it. Gives up if no piece comes for `patience`; the
/// node then goes on trying.
///
/// # Errors
/// [`Code::Network`], [`Code::DiskFull`], [`Code::Refused`]; those of [`Client::fetch_file`].
pub async fn fetch(
    client: &Client,
    topic: &NamedTopic,
    file: &FileView,
    patience: Duration,
    mut on_change: impl FnMut(Availability),
) -> Result<PathBuf, Failure> {
    let (sender, mut changes) = watch::channel(file.availability);
    let mut fetching = pin!(client.wait_for_file(topic, file.id, |now: Availability| {
        sender.send_replace(now);
        match now.state {
            FileState::NoRoom | FileState::NotStored | FileState::Forgotten => {
                ControlFlow::Break(())
            }
            _ => ControlFlow::Continue(()),
        }
    }));
    let mut last = file.availability;
    let mut until = Instant::now() + patience;
    let end = loop {
        // A part from a file server has eight pieces, and shows as progress only when it is complete.
        let grace = if last.providers > 0 {
            PART_WAIT_MAX
        } else {
            Duration::ZERO
        };
        tokio::select! {
            biased;
            end = &mut fetching => match end {
                Err(failure) if failure.code == Code::NotJoined => return Err(left_behind(topic, file)),
                end => break end?,
            },
            Ok(()) = changes.changed() => {
                let now = *changes.borrow_and_update();
                if now.have != last.have {
                    until = Instant::now() + patience;
                }
                last = now;
                on_change(now);
            }
            // After the last piece the node reads the whole file, which may take longer.
            () = sleep_until(until + grace), if last.have < file.size => break last,
        }
    };
    match end.state {
        FileState::Here => Ok(client.locate_file(topic, file.id).await?.into()),
        state => Err(not_fetched(file, state)),
    }
}

fn left_behind(topic: &NamedTopic, file: &FileView) -> Failure {
    let name = text::one_line(&file.name);
    let topic = text::with_sign(topic);
    let message = words!(
        "{name} is not here, and you have left {topic}",
        "{name} はこのデバイスになく、{topic} からは退出しています"
    );
    Failure::new(Code::NotJoined, message).hint(
        "join the topic again, or ask a member for the file",
        "トピックにもう一度参加するか、メンバーにファイルを送ってもらってください",
    )
}

fn not_fetched(file: &FileView, state: FileState) -> Failure {
    let name = text::one_line(&file.name);
    match state {
        FileState::Forgotten => Failure::from(AttachmentProblem::FileForgotten).detail(name),
        FileState::NoRoom => Failure::new(
            Code::DiskFull,
            words!(
                "there is no room for {name}",
                "{name} を保存する空きがありません"
            ),
        )
        .hint(
            "make room on the disk, or raise storage.files_bytes_max if you have set it; then try again",
            "ディスクに空きを作るか、storage.files_bytes_max を設定していれば大きくして、もう一度実行してください",
        ),
        FileState::NotStored => Failure::new(
            Code::Database,
            words!("failed to store {name}", "{name} を保存できません"),
        )
        .hint(
            "the log says why; kukuri config path shows where it is",
            "原因はログにあります。ログの場所は kukuri config path で確認できます",
        ),
        FileState::Relayed => {
            let message = words!(
                "{name} is too large for a relay, and no member who has it is in direct reach",
                "{name} はリレー経由で受け取るには大きすぎ、持っているメンバーには直接つながりません"
            );
            Failure::new(Code::Network, message).hint(
                "try again on another network, or use a relay of your own (network.relays); on both devices, files.relay_bytes_max and files.public_relay_bytes_max set the limits",
                "別のネットワークから試すか、自分のリレー（network.relays）を使ってください。上限は、両方のデバイスの files.relay_bytes_max と files.public_relay_bytes_max で決まります",
            )
        }
        _ => Failure::new(
            Code::Network,
            words!(
                "nobody who is online has {name}",
                "オンラインの人は誰も {name} を持っていません"
            ),
        )
        .detail(say!(
            "what has come stays here, and your node goes on trying whenever it runs",
            "受信済みの部分は残ります。ノードは動いている間、続きの取得を試みます"
        ))
        .hint(
            "try again when a member who has the file is online",
            "ファイルを持っているメンバーがオンラインのときに、もう一度実行してください",
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::tests::file;

    #[test]
    fn a_number_follows_the_post() {
        assert_eq!(split_number("last").ok(), Some(("last", None)));
        assert_eq!(split_number("3fa2/10").ok(), Some(("3fa2", Some(10))));
        for wrong in ["3fa2/", "3fa2/x", "3fa2/-1", "3fa2/1/2"] {
            assert!(split_number(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_poster_is_saved_only_if_it_is_named() {
        let video = FileView {
            poster: Some(2),
            ..file(1, "a.mp4")
        };
        let files = [video, file(2, "a.jpg")];
        assert_eq!(without_posters(&files), files[..1]);
        assert_eq!(without_posters(&files[1..]), files[1..]);
    }

    #[test]
    fn files_of_one_name_get_different_paths() {
        let files = [file(1, "a.png"), file(2, "3-a.png"), file(3, "A.png")];
        let paths = destinations(&files, Some(Path::new("new/"))).expect("a folder");
        let expected = ["new/a.png", "new/3-a.png", "new/3-3-A.png"].map(PathBuf::from);
        assert_eq!(paths, expected);
        let one = Some(Path::new("no-folder"));
        assert!(destinations(&files, one).is_err());
        assert_eq!(
            destinations(&files[..1], one).ok(),
            Some(vec!["no-folder".into()])
        );
    }

    #[test]
    fn each_reason_for_a_missing_file_has_its_code() {
        for (state, code, words) in [
            (FileState::Nobody, Code::Network, "nobody who is online"),
            (FileState::Relayed, Code::Network, "too large for a relay"),
            (FileState::NoRoom, Code::DiskFull, "no room"),
            (FileState::NotStored, Code::Database, "failed to store"),
            (FileState::Forgotten, Code::Refused, "blocked"),
        ] {
            let failure = not_fetched(&file(1, "a.png"), state);
            assert_eq!(failure.code, code);
            assert!(failure.message.contains(words), "{failure:?}");
        }
    }
}
