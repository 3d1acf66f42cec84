//! `kukuri forward`

use std::{ops::ControlFlow, time::Duration};

use kukuri_application::{
    catalogue::problems::{AttachmentProblem, PostProblem, Problem},
    views::{FileView, PostView},
};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    language::say,
    references::post_ref,
    text,
};
use tokio::time::timeout;

use super::{files::attaching::allows_location, sending::Sending, waiting::announced, with_node};
use crate::args::{FILE_WAIT_SECS, ForwardArgs, ProfileArgs};

/// `kukuri forward`
pub async fn forward(args: &ProfileArgs, options: &ForwardArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    let into: TopicRef = options.into.parse()?;
    let (post, number) = match options.post.split_once('/') {
        Some((post, number)) => (post_ref(post)?, Some(number)),
        None => (post_ref(&options.post)?, None),
    };
    with_node(args, async |access, console| {
        let client = access.client();
        let into = match options.into.trim_start_matches('#') {
            // The first note founds them.
            "@me" => TopicRef::from(&client.talk(client.author()).await?.named()),
            _ => into,
        };
        let sending = Sending::begin(access, &into, Duration::from_secs(options.wait)).await?;
        let post = post.found(client, &topic, None).await?;
        let files = chosen_files(&post, number)?;
        let only = number.and(files.first()).map(|file| file.id);
        let mut to_public = options.yes;
        let mut with_location = options.with_location;
        let id = post.event.id();
        let mut has_fetched = false;
        sending.wait_for_other_clock().await;
        let posted = loop {
            let sent = client.forward(&topic, id, &into, only, to_public, with_location);
            let failure = match sent.await {
                Ok(posted) => break posted,
                Err(failure) => failure,
            };
            match failure.problem.as_deref().cloned() {
                Some(Problem::Post(PostProblem::ForwardToPublic { into, .. })) => {
                    let question = say!(
                        "#{into} is public: anyone can read it. Forward this private message there? [y/N] ",
                        "#{into} は公開トピックで、誰でも読めます。この非公開のメッセージを転送しますか？ [y/N] ",
                        into = into
                    );
                    to_public = has_terminal() && is_yes(&ask(question).await?);
                    if !to_public {
                        return Err(failure.hint(
                            "add --yes to forward it anyway",
                            "それでも転送するには --yes を付けてください",
                        ));
                    }
                }
                Some(Problem::Attachment(AttachmentProblem::LocationInFile { name })) => {
                    with_location =
                        has_terminal() && allows_location(&text::one_line(&name)).await?;
                    if !with_location {
                        return Err(failure.hint(
                            "add --with-location to send the location too",
                            "撮影場所ごと送るなら --with-location を付けてください",
                        ));
                    }
                }
                _ if failure.code == Code::FileNotHere && !has_fetched => {
                    fetch(client, console, &topic, &files).await?;
                    has_fetched = true;
                }
                _ => return Err(failure),
            }
        };
        sending.finish_post(console, posted).await
    })
    .await
}

/// The files of a post, or the one with this number and then its poster.
fn chosen_files(post: &PostView, number: Option<&str>) -> Result<Vec<FileView>, Failure> {
    let Some(number) = number else {
        return Ok(post.files.clone());
    };
    let numbered = |n: usize| post.files.iter().find(|file| file.n == n);
    let Some(file) = number.parse().ok().and_then(numbered) else {
        let number = text::one_line(number);
        let message = words!(
            "the message has no file {number}",
            "このメッセージにファイル {number} はありません"
        );
        return Err(Failure::new(Code::NotFound, message).hint(
            "`kukuri file list TOPIC` shows the files with their numbers",
            "`kukuri file list TOPIC` でファイルとその番号を確かめてください",
        ));
    };
    let poster = file.poster.and_then(numbered);
    Ok([file].into_iter().chain(poster).cloned().collect())
}

/// Fetches files for a while. The node goes on afterwards.
async fn fetch(
    client: &Client,
    console: Console,
    topic: &TopicRef,
    files: &[FileView],
) -> Result<(), Failure> {
    let all = async {
        for file in files {
            let coming = client.wait_for_file(topic, file.id, |_| ControlFlow::Continue(()));
            coming.await?;
        }
        Ok::<(), Failure>(())
    };
    let line = say!("fetching the files first", "先にファイルを取得しています");
    let patience = Duration::from_secs(FILE_WAIT_SECS);
    let fetched = timeout(patience, announced(console, line, all)).await;
    // The next try says that a file is not here.
    fetched.unwrap_or(Ok(()))
}
