//! `kukuri file`
//!
//! Owns which files a command line means. Must never forget the only copy of an own file without asking.

pub mod attaching;
pub mod download;
pub mod patterns;
pub mod photos;
mod small_copies;

use std::time::Duration;

use kukuri_application::{
    catalogue::size::size_text,
    views::{FileState, FileView, ForgottenView, NamedTopic},
};
use kukuri_domain::{AuthorId, TopicRef, encoding::is_word, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    failure::nothing_changed,
    files,
    language::say,
    quoting::argument,
    references::{PostName, mark_names, post_ref},
    render, text,
};
use kukuri_wiring::{Need, user_file};
use serde_json::json;

use super::{
    entries::{KvTopic, key_of},
    with_client,
};
use crate::args::{FileCommand, FileGetArgs, ProfileArgs, WhichFiles};
use download::Download;

/// The fewest digits that name a forgotten file.
const ID_DIGITS_MIN: usize = 8;

/// Runs the command.
pub async fn run(args: &ProfileArgs, command: &FileCommand) -> Result<(), Failure> {
    match command {
        FileCommand::List {
            topic,
            limit,
            before,
        } => list(args, topic, *limit, before.as_deref()).await,
        FileCommand::Show(which) => show(args, which).await,
        FileCommand::Get(options) => get(args, options).await,
        FileCommand::Keep { which, undo } if which.post.is_none() && which.key.is_none() => {
            keep_topic(args, &which.topic, !undo).await
        }
        FileCommand::Keep { which, undo } => keep(args, which, !undo).await,
        FileCommand::Forget {
            which, undo: true, ..
        } => unforget(args, which).await,
        FileCommand::Forget { which, yes, .. } => forget(args, which, *yes).await,
        FileCommand::Forgotten { undo: None } => list_forgotten(args).await,
        FileCommand::Forgotten { undo: Some(id) } => unforget_listed(args, id).await,
    }
}

/// The files that a command line names.
struct Chosen {
    topic: NamedTopic,
    /// Who posted or wrote them.
    author: AuthorId,
    files: Vec<FileView>,
    /// Says that they go with their post, if it has an end.
    end_warning: Option<String>,
}

impl Chosen {
    async fn find(client: &Client, console: Console, which: &WhichFiles) -> Result<Self, Failure> {
        let topic: TopicRef = which.topic.parse()?;
        if let Some(key) = &which.key {
            let kv = KvTopic::open(client, console, &topic).await?;
            let entry = kv.value(key_of(key)?).await?;
            let file = entry.file.ok_or_else(|| {
                let key = text::one_line(key);
                let message = words!("{key} holds no file", "{key} の値はファイルではありません");
                Failure::new(Code::NotFound, message).hint(
                    "print its value: kukuri kv get TOPIC KEY",
                    "値を表示するには: kukuri kv get TOPIC KEY",
                )
            })?;
            return Ok(Self {
                topic: kv.topic,
                author: entry.author.pubkey,
                files: vec![*file],
                end_warning: None,
            });
        }
        let (post, number) = files::split_number(which.post.as_deref().unwrap_or_default())?;
        let post = match post_ref(post)? {
            PostName::Id(id) => client.find_post(&topic, id).await?,
            PostName::Last => {
                let newest = client.posts_with_files(&topic, 1, None).await?.pop();
                newest.ok_or_else(|| {
                    let message = words!(
                        "no message in {topic} has files",
                        "{topic} にファイル付きのメッセージはありません"
                    );
                    Failure::new(Code::NoEvent, message)
                })?
            }
        };
        Ok(Self {
            topic: client.readable_topic(&topic).await?.named(),
            author: post.author.pubkey,
            files: files::of_post(&post, number)?,
            end_warning: render::timer::still_disappears(&post),
        })
    }

    /// Prints the files, with a line for each.
    fn answer(
        &self,
        console: Console,
        line: impl Fn(&FileView, String) -> String,
    ) -> Result<(), Failure> {
        console.answer(&json!({ "files": self.files }), |_| {
            let lines = self
                .files
                .iter()
                .map(|file| line(file, text::one_line(&file.name)));
            lines.collect::<Vec<_>>().join("\n")
        })
    }
}

async fn list(
    args: &ProfileArgs,
    topic: &str,
    limit: u32,
    before: Option<&str>,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let before = before.map(post_ref).transpose()?;
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let before = match before {
            Some(post) => Some(post.found(client, &topic, None).await?.event.id()),
            None => None,
        };
        let posts = client.posts_with_files(&topic, limit, before).await?;
        let topic = client.readable_topic(&topic).await?.named();
        if console.is_json {
            return console.json(&json!({ "topic": topic.name, "posts": posts }));
        }
        let Some(oldest) = posts.last().map(|post| post.event.id()) else {
            console.remark(&say!(
                "no files in #{topic}",
                "#{topic} にファイルはありません",
                topic = topic
            ));
            return Ok(());
        };
        if !client
            .posts_with_files(&topic, 1, Some(oldest))
            .await?
            .is_empty()
        {
            console.remark(&say!(
                "there are older ones: kukuri file list {topic} --before {id}",
                "これより前のファイルを見るには: kukuri file list {topic} --before {id}",
                topic = argument(&topic.name),
                id = oldest.short()
            ));
        }
        let mut render = console.render(client.author());
        posts.iter().for_each(|post| render.seen.add(post));
        mark_names(client, &mut render).await;
        console.text(&render.files(&posts))
    })
    .await
}

async fn show(args: &ProfileArgs, which: &WhichFiles) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let chosen = Chosen::find(client, console, which).await?;
        let mut render = console.render(client.author());
        let mut forms = Vec::new();
        let mut blocks = Vec::new();
        for file in chosen.files {
            let mut details = client.file(&chosen.topic, file.id).await?;
            // An earlier event may give the same bytes another name.
            details.file = FileView {
                availability: details.file.availability,
                ..file
            };
            details.holders.iter().for_each(|who| render.seen.name(who));
            blocks.push(render.file_details(&details));
            let mut form = json!(details.file);
            form["holders"] = json!(details.holders);
            forms.push(form);
        }
        console.answer(&json!({ "files": forms }), |_| blocks.join("\n"))
    })
    .await
}

async fn get(args: &ProfileArgs, options: &FileGetArgs) -> Result<(), Failure> {
    let output = options.output.as_deref().map(user_file::dash_as_output);
    let is_printed = output.is_some_and(user_file::is_standard_output);
    let console = Console::of_process(args.json);
    if is_printed && console.is_terminal {
        return Err(Failure::new(
            Code::Usage,
            words!(
                "kukuri does not print a file on a terminal",
                "ファイルの中身はターミナルには出力しません"
            ),
        )
        .hint(
            "name a file with -o FILE, or send the output to a file or a program",
            "-o FILE でファイルを指定するか、出力をファイルやプログラムに渡してください",
        ));
    }
    if options.small_copy {
        return small_copies::save(args, options, output).await;
    }
    let saved = download::run(args, Need::Read, async |client, console| {
        let Chosen { topic, files, .. } = Chosen::find(client, console, &options.which).await?;
        let files = files::without_posters(&files);
        let paths = files::destinations(&files, output)?;
        let targets = files.into_iter().zip(paths).collect();
        Download::new(
            topic,
            targets,
            options.overwrite,
            Duration::from_secs(options.wait),
        )
        .map(Some)
    });
    let Some(saved) = saved.await?.filter(|_| !is_printed) else {
        return Ok(());
    };
    let forms = saved.targets.iter().map(|(file, path)| {
        let mut form = json!(file);
        form["path"] = json!(path.display().to_string());
        form
    });
    console.answer(&json!({ "files": forms.collect::<Vec<_>>() }), |_| {
        let lines = saved
            .targets
            .iter()
            .map(|(file, path)| render::saved(file, path));
        lines.collect::<Vec<_>>().join("\n")
    })
}

async fn keep(args: &ProfileArgs, which: &WhichFiles, is_kept: bool) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let mut chosen = Chosen::find(client, console, which).await?;
        for file in &mut chosen.files {
            file.availability = client
                .keep_file(&chosen.topic, file.id, is_kept)
                .await?
                .availability;
        }
        if is_kept && let Some(warning) = &chosen.end_warning {
            console.remark(warning);
        }
        chosen.answer(console, |file, name| {
            match (is_kept, file.availability.state) {
                (false, _) => say!(
                    "{name} may go when kukuri makes room",
                    "{name} の保持をやめました。空きを作るときに消えることがあります",
                    name = name
                ),
                (true, FileState::Here) => say!(
                    "{name} stays on this device",
                    "{name} をこのデバイスに保持します",
                    name = name
                ),
                (true, _) => say!(
                    "{name} will stay on this device; your node fetches it when it runs",
                    "{name} をこのデバイスに保持します。ノードが動いているときに取得します",
                    name = name
                ),
            }
        })
    })
    .await
}

async fn keep_topic(args: &ProfileArgs, topic: &str, is_kept: bool) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let topic = client.readable_topic(&topic).await?.named();
        let kept = client.keep_topic_files(&topic, is_kept).await?;
        let is_joined = client.topic(&topic).await.is_ok();
        let files = render::counted::files(kept.count);
        let size = size_text(kept.bytes);
        console.answer(&kept, |_| match (is_kept, kept.count) {
            (true, 0) => say!(
                "no files in #{topic}",
                "#{topic} にファイルはありません",
                topic = topic
            ),
            (false, 0) => say!(
                "no file of #{topic} was kept",
                "#{topic} に保持しているファイルはありません",
                topic = topic
            ),
            (true, _) => say!(
                "keeping {files} of #{topic} on this device ({size})",
                "#{topic} の{files}（{size}）をこのデバイスに保持します",
                files = files,
                topic = topic,
                size = size
            ),
            (false, _) => say!(
                "no longer keeping {files} of #{topic} ({size})",
                "#{topic} の{files}（{size}）の保持をやめました",
                files = files,
                topic = topic,
                size = size
            ),
        })?;
        if is_kept && kept.missing > 0 && !console.is_json {
            let n = render::grouped(kept.missing);
            console.remark(&if is_joined {
                say!(
                    "not here yet: {n}; your node fetches them while it runs, as far as there is room",
                    "{n} 件はまだこのデバイスにありません。ノードが動いている間に、空きがある限り取得します",
                    n = n
                )
            } else {
                say!(
                    "not here: {n}; your node fetches nothing in a topic that you have left",
                    "{n} 件はこのデバイスにありません。退出したトピックのファイルは取得できません",
                    n = n
                )
            });
        }
        Ok(())
    })
    .await
}

async fn forget(args: &ProfileArgs, which: &WhichFiles, is_agreed: bool) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let mut chosen = Chosen::find(client, console, which).await?;
        if !is_agreed && chosen.author == client.author() {
            for file in &chosen.files {
                confirm_loss(file).await?;
            }
        }
        for file in &mut chosen.files {
            file.availability = client.forget_file(&chosen.topic, file.id).await?.availability;
        }
        chosen.answer(console, |file, name| {
            say!(
                "{name} is forgotten on this device; to undo that: kukuri file forgotten --undo {id}",
                "{name} をこのデバイスから破棄しました。取り消すには: kukuri file forgotten --undo {id}",
                name = name,
                id = file.id.hash().short()
            )
        })
    })
    .await
}

/// Asks before an own file goes that nobody else has.
async fn confirm_loss(file: &FileView) -> Result<(), Failure> {
    if file.availability.state != FileState::Here || file.availability.held_by > 0 {
        return Ok(());
    }
    let name = text::one_line(&file.name);
    let message = words!(
        "nobody else has {name}",
        "{name} を持っている人はほかにいません"
    );
    let refusal = Failure::new(Code::NotConfirmed, message)
        .detail(nothing_changed())
        .hint(
            "add --yes to forget it anyway",
            "ほかに誰も持っていないファイルです。それでも破棄するには --yes を付けてください",
        );
    let question = say!(
        "Nobody else has {name}, so the members will never get it. Forget it? [y/N] ",
        "{name} はほかに誰も持っていないため、破棄するとメンバーには届きません。破棄しますか？ [y/N] ",
        name = name
    );
    if has_terminal() && is_yes(&ask(question).await?) {
        Ok(())
    } else {
        Err(refusal)
    }
}

async fn unforget(args: &ProfileArgs, which: &WhichFiles) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let mut chosen = Chosen::find(client, console, which).await?;
        let mut allowed = Vec::new();
        for file in &mut chosen.files {
            if client.unforget_file(file.id).await? {
                allowed.push(file.id);
            }
            file.availability = client.file(&chosen.topic, file.id).await?.file.availability;
        }
        chosen.answer(console, |file, name| {
            if allowed.contains(&file.id) {
                allowed_again(&name)
            } else {
                say!(
                    "{name} was not forgotten",
                    "{name} は破棄していません",
                    name = name
                )
            }
        })
    })
    .await
}

fn allowed_again(name: &str) -> String {
    say!(
        "{name} can be fetched again",
        "{name} はまた取得できます",
        name = text::one_line(name)
    )
}

async fn list_forgotten(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let files = client.forgotten_files().await?;
        answer_forgotten(console, &files, || {
            render::forgotten_files(&files, client.now())
        })
    })
    .await
}

async fn unforget_listed(args: &ProfileArgs, named: &str) -> Result<(), Failure> {
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let files = listed_as(client.forgotten_files().await?, named)?;
        for file in &files {
            client.unforget_file(file.id).await?;
        }
        answer_forgotten(console, &files, || {
            let lines = files.iter().map(|file| allowed_again(&file.name));
            lines.collect::<Vec<_>>().join("\n")
        })
    })
    .await
}

fn answer_forgotten(
    console: Console,
    files: &[ForgottenView],
    words: impl FnOnce() -> String,
) -> Result<(), Failure> {
    console.answer(&json!({ "files": files }), |_| {
        if files.is_empty() {
            say!("no file is forgotten", "破棄したファイルはありません")
        } else {
            words()
        }
    })
}

/// All forgotten files for `all`, or else the one whose id begins so.
fn listed_as(mut files: Vec<ForgottenView>, named: &str) -> Result<Vec<ForgottenView>, Failure> {
    if is_word(named, "all") {
        return Ok(files);
    }
    let digits = text::one_line(named).to_ascii_lowercase();
    files.retain(|file| file.id.to_string().starts_with(&digits));
    let failure = match files.len() {
        _ if digits.len() < ID_DIGITS_MIN => {
            let message = words!(
                "'{digits}' is not the id of a file",
                "'{digits}' はファイルの ID ではありません"
            );
            Failure::new(Code::Usage, message)
        }
        1 => return Ok(files),
        0 => Failure::new(
            Code::NotFound,
            words!(
                "no forgotten file has the id {digits}",
                "破棄したファイルに ID {digits} のものはありません"
            ),
        ),
        _ => files.iter().fold(
            Failure::new(
                Code::Ambiguous,
                words!(
                    "{digits} matches more than one file",
                    "{digits} は複数のファイルに当てはまります"
                ),
            ),
            |failure, file| failure.detail(file.id.to_string()),
        ),
    };
    Err(failure.hint(
        "give the digits that `kukuri file forgotten` shows",
        "`kukuri file forgotten` に出る桁を指定してください",
    ))
}
