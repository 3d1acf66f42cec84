//! The chat's commands, which begin with `/`.
//!
//! Owns their names and arguments. Must never end the chat because a command failed.

use kukuri_application::{
    catalogue::problems::PostRemedy,
    views::{PostView, Standing},
};
use kukuri_domain::{AuthorId, circle::Word, words};
use kukuri_node::{
    Code, Failure,
    client::{Before, FindQuery, ReadQuery},
};

use super::{Chat, Ended};
use crate::{
    asking::is_yes,
    failure,
    heard::{self, Heard},
    language::say,
    quoting::argument,
    references::{APPROVAL, PostName, author_of, learn, post_ref},
    render, text,
};

/// Posts that `/older` and `/search` show at once.
const PAGE_SHOWN: u32 = 50;

/// The commands that Tab completes.
pub(super) const NAMES: [&str; 27] = [
    "/reply",
    "/react",
    "/edit",
    "/delete",
    "/attach",
    "/save",
    "/show",
    "/older",
    "/search",
    "/bookmark",
    "/name",
    "/mute",
    "/unmute",
    "/found",
    "/about",
    "/pin",
    "/newcomers",
    "/approve",
    "/hide",
    "/moderator",
    "/dismiss",
    "/peers",
    "/explain",
    "/status",
    "/leave",
    "/quit",
    "/help",
];

impl Chat {
    /// Runs a command, and prints its error if it fails.
    pub(super) async fn command(&mut self, text: &str) -> Option<Ended> {
        match self.try_command(text).await {
            Ok(ended) => ended,
            Err(failure) => {
                self.output.complain(failure::shown(&failure).trim_end());
                self.restore_refused_line(&failure, text).await;
                None
            }
        }
    }

    async fn try_command(&mut self, text: &str) -> Result<Option<Ended>, Failure> {
        let (name, rest) = split(text);
        match name {
            "/quit" => return Ok(Some(Ended::Left)),
            "/leave" => return self.leave(is_yes(rest)).await,
            "/help" => self.output.print(&render::help()),
            "/status" => self.status().await?,
            "/peers" => {
                let peers = self.client.peers(&self.topic).await?;
                self.output.print(&render::peers(&peers, self.client.now()));
            }
            "/explain" => {
                let explain = self.client.explain(&self.topic).await?;
                self.output
                    .print(&render::explain(&explain, self.client.now()));
            }
            "/reply" => {
                let (id, answer) = with_id(name, rest)?;
                let post = self.post_called(id, None).await?;
                let to = Some(post.event.id());
                let posted = self.client.publish_with_timer(
                    &self.topic,
                    answer,
                    to,
                    Vec::new(),
                    self.shown_timer_ms(),
                );
                let posted = posted.await?;
                learn(&self.client, &self.topic, [&posted], &mut self.render).await?;
                self.show_own(posted);
            }
            "/react" => {
                let (id, sign) = with_id(name, rest)?;
                let sign = if sign.is_empty() { APPROVAL } else { sign };
                let post = self.post_called(id, None).await?;
                let id = post.event.id();
                if post.own_reactions().contains_key(sign) {
                    self.remark(&render::reacted(id, sign, None));
                } else {
                    self.client.react(&self.topic, id, sign).await?;
                }
            }
            "/edit" => {
                let (id, text) = with_id(name, rest)?;
                let post = self.post_called(id, Some(self.client.author())).await?;
                let text = needed(&format!("{name} {id}"), text)?;
                let sent = self.client.edit(&self.topic, post.event.id(), text).await?;
                self.follow_change(sent.id, post.event.id(), sent.state)
                    .await;
            }
            "/delete" => {
                let (id, _) = with_id(name, rest)?;
                let post = self.post_called(id, Some(self.client.author())).await?;
                let sent = self.client.delete(&self.topic, post.event.id()).await?;
                self.remark(&render::deleted_post(&post));
                self.follow_change(sent.id, post.event.id(), sent.state)
                    .await;
                self.output.print(&render::deletion_limits());
            }
            "/show" => {
                let (id, _) = with_id(name, rest)?;
                let post = self.post_called(id, None).await?;
                learn(&self.client, &self.topic, [&post], &mut self.render).await?;
                self.timer.add_post(&post);
                let cut = self.render.layout.rest.take();
                self.render.seen.shows_hidden = true;
                let whole = self.render.post(&post, None, self.output.columns());
                self.render.seen.shows_hidden = false;
                self.render.layout.rest = cut;
                self.output.print(&whole);
                if let Some(first) = self.render.first_text(&post, self.output.columns()) {
                    self.output.print(&first);
                }
            }
            "/attach" => self.attach(needed(name, rest)?).await?,
            "/save" => {
                let (named, path) = with_id(name, rest)?;
                self.save(named, path).await?;
            }
            "/bookmark" => self.bookmark(needed(name, rest)?).await?,
            "/found" => self.found(rest).await?,
            "/about" => self.about(rest).await?,
            "/pin" => self.pin(needed(name, rest)?).await?,
            "/newcomers" => self.newcomers(rest).await?,
            "/approve" => self.label(Word::Welcome, needed(name, rest)?).await?,
            "/hide" => self.label(Word::Hide, needed(name, rest)?).await?,
            "/moderator" => self.label(Word::Moderator, needed(name, rest)?).await?,
            "/dismiss" => self.dismiss(needed(name, rest)?).await?,
            "/older" => self.older().await?,
            "/search" => self.search(needed(name, rest)?).await?,
            "/name" => self.name(rest).await?,
            "/mute" => {
                let author = author_of(&self.client, needed(name, rest)?).await?;
                self.client.mute(author.pubkey).await?;
                let who = self.render.person(Some(&author));
                self.remark(&say!(
                    "{name} is muted: you no longer see their messages",
                    "{name} さんをミュートしました。これからのメッセージは表示しません",
                    name = who
                ));
            }
            "/unmute" => {
                let author = author_of(&self.client, needed(name, rest)?).await?;
                self.client.unmute(author.pubkey).await?;
                let who = self.render.person(Some(&author));
                self.remark(&say!(
                    "you see the messages of {name} again",
                    "{name} さんのメッセージをまた表示します",
                    name = who
                ));
            }
            other => {
                let other = text::one_line(other);
                self.remark(&say!(
                    "there is no command {other}; /help lists them, and //text sends text that begins with /",
                    "{other} というコマンドはありません。/help で一覧を表示します。/ で始まる文は //text と書くと送信できます",
                    other = other
                ));
            }
        }
        Ok(None)
    }

    /// Completes a command, the id of a post, or a name.
    pub(super) fn complete(&self, typed: &str) {
        let (command, rest) = split(typed);
        let is_over = !rest.is_empty() && typed.ends_with(char::is_whitespace);
        if !typed.starts_with('/') || is_over {
            return;
        }
        let start = typed.len() - rest.len();
        let is_command = typed.trim_start() == command;
        let all: Vec<String> = match command {
            _ if is_command => NAMES.iter().copied().map(str::to_owned).collect(),
            "/reply" | "/react" | "/edit" | "/delete" | "/show" | "/save" | "/bookmark"
            | "/pin" => self.render.seen.labels(),
            "/mute" | "/unmute" | "/approve" | "/hide" | "/moderator" | "/dismiss" => {
                self.render.seen.names()
            }
            _ => return,
        };
        let (start, begin) = if is_command {
            (typed.len() - command.len(), command)
        } else {
            (start, rest)
        };
        let found = all.into_iter().filter(|word| word.starts_with(begin));
        let mut found: Vec<String> = found.collect();
        found.sort();
        self.output.complete(typed, start, &found);
    }

    /// Leaves the topic. In a private topic, it first explains the consequences and asks for
    /// confirmation.
    async fn leave(&mut self, is_agreed: bool) -> Result<Option<Ended>, Failure> {
        let view = self.client.topic(&self.topic).await?;
        if view.standing == Some(Standing::In) && !is_agreed {
            let preview = self.client.leave_preview(&self.topic).await?;
            self.remark_plainly(&render::leaving::consequences(&view, &preview));
            self.remark_plainly(&say!(
                "To leave anyway: /leave yes",
                "それでも退出するには: /leave yes"
            ));
            return Ok(None);
        }
        self.client.leave(&self.topic).await?;
        self.has_left = true;
        let heard = match view.standing {
            Some(Standing::In) => {
                Heard::wait(&self.client, &(&self.topic).into(), heard::CONNECTED_WITHIN)
                    .await
                    .after_leave(self.mailbox.is_on)
            }
            _ => Heard::NobodyToTell,
        };
        self.remark(&say!(
            "you left #{topic}; its messages stay here: kukuri read {argument}",
            "#{topic} から退出しました。メッセージはここに残り、読めます: kukuri read {argument}",
            topic = self.topic,
            argument = argument(&self.topic.name)
        ));
        if let Some(line) = heard.line() {
            self.remark_plainly(&line);
        }
        Ok(Some(Ended::Left))
    }

    async fn status(&self) -> Result<(), Failure> {
        let status = self.client.status().await?;
        if let Some(topic) = status.topics.iter().find(|view| view.id == self.topic.id) {
            let peers = self.client.peers(&self.topic).await?;
            let status = render::status(&status, topic, &peers, self.client.now());
            self.output.print(&status);
        }
        // A public topic has no such changes.
        if let Ok(view) = self.client.heard(&self.topic).await
            && let Some(line) = heard::status_line(&self.client, &view).await
        {
            self.output.print(&line);
        }
        Ok(())
    }

    /// Shows the posts before the oldest one that has been shown.
    async fn older(&mut self) -> Result<(), Failure> {
        let query = ReadQuery {
            before: self.oldest.map(|oldest| Before::Event(oldest.id)),
            ..ReadQuery::newest(&self.topic, PAGE_SHOWN)
        };
        let page = self.client.read(&query).await?;
        if let Some(remark) = render::begin_of(&page, PAGE_SHOWN) {
            self.remark(&remark);
        }
        let mut posts = page.posts;
        if posts.is_empty() {
            self.remark(&say!(
                "there is no older message here",
                "これより前のメッセージはここにありません"
            ));
        }
        posts.reverse();
        self.show_page(&posts).await
    }

    async fn search(&mut self, words: &str) -> Result<(), Failure> {
        let query = FindQuery {
            text: words.to_owned(),
            topic: Some((&self.topic).into()),
            limit: PAGE_SHOWN,
            before: None,
        };
        let mut found = self.client.search(&query).await?;
        if found.is_empty() {
            self.remark(&say!("nothing was found", "見つかりませんでした"));
        }
        found.reverse();
        let mut last_at = None;
        for found in &found {
            learn(&self.client, &self.topic, [&found.post], &mut self.render).await?;
            let at = found.post.event.order().at();
            let columns = self.output.columns();
            if let Some(day) = self.render.day(at, last_at, self.client.now(), columns) {
                self.output.print(&day);
            }
            last_at = Some(at);
            self.timer.add_post(&found.post);
            self.output.print(&self.render.found(found, columns));
        }
        // The screen now ends on the day of the last result, so the next post may need its date
        // again.
        self.last_at = last_at.or(self.last_at);
        Ok(())
    }

    /// Sets or removes the bookmark of a post.
    async fn bookmark(&self, digits: &str) -> Result<(), Failure> {
        let post = self.post_called(digits, None).await?;
        let id = post.event.id();
        let shown = self.render.seen.id_of(id);
        self.remark(&match post.bookmarked_at {
            Some(_) => {
                self.client.remove_bookmark(id.into()).await?;
                say!(
                    "{id} is no longer bookmarked",
                    "{id} をブックマークから外しました",
                    id = shown
                )
            }
            None => {
                self.client.add_bookmark(&self.topic, id).await?;
                if let Some(warning) = render::timer::still_disappears(&post) {
                    self.remark(&warning);
                }
                say!(
                    "{id} is bookmarked",
                    "{id} をブックマークしました",
                    id = shown
                )
            }
        });
        Ok(())
    }

    async fn name(&self, name: &str) -> Result<(), Failure> {
        let mut profile = self.client.profile_of(self.client.author()).await?;
        if !name.is_empty() {
            let about = profile.about.as_deref();
            profile = self.client.set_profile(name, about).await?;
        }
        self.remark(&match profile.author.name.as_deref() {
            Some(name) => say!(
                "your name is {name}",
                "名前は {name} です",
                name = text::one_line(name)
            ),
            None => say!(
                "you have no name yet; set one: /name NAME",
                "まだ名前がありません。付けるには: /name 名前"
            ),
        });
        Ok(())
    }

    /// Finds the post that these digits name, on the screen or else anywhere in the topic. `last`
    /// means the newest post, or that of `author` if one is given.
    pub(super) async fn post_called(
        &self,
        digits: &str,
        author: Option<AuthorId>,
    ) -> Result<PostView, Failure> {
        let shown = self.render.seen.posts_called(digits);
        if shown.len() > 1 {
            let message = words!(
                "{digits} matches more than one message",
                "{digits} は複数のメッセージに当てはまります"
            );
            let failure = shown
                .iter()
                .fold(Failure::new(Code::Ambiguous, message), |failure, id| {
                    failure.detail(self.render.seen.id_of(*id))
                });
            return Err(failure.remedy(PostRemedy::GiveMoreDigits));
        }
        let post = match shown.first() {
            Some(id) => PostName::Id((*id).into()),
            None => post_ref(digits).map_err(|_| {
                let digits = text::one_line(digits);
                let message = words!(
                    "there is no message {digits} on the screen",
                    "画面にメッセージ {digits} はありません"
                );
                Failure::new(Code::Usage, message).hint(
                    "give the digits that stand before the message",
                    "メッセージの前にある文字を指定してください",
                )
            })?,
        };
        let topic = (&self.topic).into();
        post.found(&self.client, &topic, author).await
    }
}

/// The first word, and the rest as it was typed.
fn split(text: &str) -> (&str, &str) {
    let text = text.trim();
    let end = text.find(char::is_whitespace).unwrap_or(text.len());
    let (word, rest) = text.split_at(end);
    (word, rest.trim_start())
}

fn needed<'a>(command: &str, rest: &'a str) -> Result<&'a str, Failure> {
    if rest.is_empty() {
        let message = words!(
            "{command} needs more words after it",
            "{command} の後に引数が必要です"
        );
        Err(Failure::new(Code::Usage, message).hint(
            "see how to use each command: /help",
            "各コマンドの使い方は /help で見られます",
        ))
    } else {
        Ok(rest)
    }
}

fn with_id<'a>(command: &str, rest: &'a str) -> Result<(&'a str, &'a str), Failure> {
    Ok(split(needed(command, rest)?))
}
