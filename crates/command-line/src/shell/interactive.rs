//! The shell with a person at the terminal.
//!
//! Owns what Ctrl-C means: at the prompt it clears the line, while a command runs it ends that
//! command. Must never end because a command failed, and never leave the terminal raw.

use std::path::PathBuf;

use clap::CommandFactory as _;
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    console,
    editor::{Editor, LineCompleter, news},
    failure,
    language::say,
    render,
    stopping::StopGuard,
};
use tokio::{runtime::Handle, sync::watch, task::JoinSet};

use super::{Next, Shell, line::is_post};
use crate::args::{ShellLine, in_users_language};

pub(super) async fn run(
    shell: &mut Shell<'_>,
    guard: &StopGuard,
    history: PathBuf,
) -> Result<(), Failure> {
    let client = shell.client();
    welcome(shell).await?;
    let commands = in_users_language(ShellLine::command());
    let mut editor = Editor::new(history, is_post);
    let (topic, followed) = watch::channel(shell.topic.clone());
    let mut news = JoinSet::new();
    news.spawn(news::print(
        client.clone(),
        followed,
        shell.console.render(client.author()),
        shell.console.columns(),
        editor.printer(),
    ));
    loop {
        topic.send_if_modified(|followed| {
            let is_other = *followed != shell.topic;
            followed.clone_from(&shell.topic);
            is_other
        });
        let completer = LineCompleter {
            client: client.clone(),
            topic: shell.topic.clone(),
            commands: commands.clone(),
            runtime: Handle::current(),
        };
        let line = tokio::select! {
            line = async { editor.line(&prompt(shell).await, completer).await } => line,
            () = guard.asked() => return Err(Failure::interrupted()),
        };
        let Some(line) = line else {
            return Ok(());
        };
        let part = guard.begin_part();
        let done = tokio::select! {
            done = shell.run(&line) => done,
            () = part.cancelled() => Err(Failure::interrupted()),
            () = guard.asked() => return Err(Failure::interrupted()),
        };
        guard.part_is_over();
        match done {
            Ok(Next::Line) => {}
            Ok(Next::Exit) => return Ok(()),
            // The terminal has shown ^C.
            Err(failure) if failure.code == Code::Interrupted => console::aside(""),
            Err(failure) if failure.code == Code::OutputGone => return Err(failure),
            Err(failure) => failure::print(&failure, shell.console.is_json),
        }
    }
}

/// The topic in use, and whether it is private.
async fn prompt(shell: &Shell<'_>) -> String {
    let Some(name) = &shell.topic else {
        return String::new();
    };
    // If the topic or the node is gone, the next command says so.
    let view = shell.client().topic(name).await;
    view.map_or_else(|_| format!("#{name}"), |view| render::name_with_kind(&view))
}

/// Where one is, and how to go on.
async fn welcome(shell: &Shell<'_>) -> Result<(), Failure> {
    let client = shell.client();
    match &shell.topic {
        Some(topic) => {
            let view = client.topic(topic).await?;
            shell.console.remark(&render::topic_intro(&view));
        }
        None => shell.console.remark(&say!(
            "you have chosen no topic; choose one: use TOPIC",
            "トピックが選ばれていません。use TOPIC で選びます"
        )),
    }
    shell.console.remark(&say!(
        "'help' lists the commands, Ctrl-D leaves",
        "help でコマンドの一覧、Ctrl-D で終わります"
    ));
    Ok(())
}
