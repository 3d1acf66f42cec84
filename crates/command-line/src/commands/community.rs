//! `kukuri topic founder`, `topic page`, `topic moderator`, `approve`, `hide` and `newcomers`
//!
//! Must never set a founder without the user's word.

use std::time::Duration;

use kukuri_application::{
    catalogue::problems::CommunityProblem,
    views::{AuthorView, FounderView, TopicView, WaitingView},
};
use kukuri_domain::{
    AuthorId, TopicRef, circle::Word, limits::PAGE_DESCRIPTION_CHARS_MAX, topic::Visibility, words,
};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    founding::{self, link_of, person_in},
    language::say,
    quoting::argument,
    references::{author_of, post_ref},
    render::community as lines,
};
use kukuri_wiring::{Access, Need};
use serde_json::json;

use super::{sync, with_client, with_node};
use crate::args::{
    FounderArgs, HostArgs, LabelArgs, ModeratorCommand, NewcomersArgs, ProfileArgs, TopicPageArgs,
};

/// `kukuri topic founder`
pub async fn founder(args: &ProfileArgs, options: &FounderArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.host.topic.parse()?;
    let need = match options {
        FounderArgs { me: true, .. } => Need::Node,
        FounderArgs {
            none: false,
            person: None,
            ..
        } => Need::Read,
        _ => Need::Note,
    };
    with_client(args, need, async |access, console| {
        let client = access.client();
        let mut view = client.topic(&topic).await?;
        let wanted = match &options.person {
            Some(who) => Some(author_of(client, who).await?.pubkey),
            None => options.me.then(|| client.author()),
        };
        if options.none {
            view = client.set_founder(&topic, None).await?;
        } else if let Some(founder) = wanted.filter(|it| !follows(&view, *it)) {
            // It refuses a private topic, before anything is asked.
            client.candidates(&topic).await?;
            if !options.yes && !has_terminal() {
                let message = words!(
                    "kukuri cannot ask here whether to set a founder",
                    "ここでは、創設者を設定してよいか確認できません"
                );
                return Err(Failure::new(Code::NotConfirmed, message).hint(
                    "only approved people will be shown; to agree, add --yes",
                    "承認された人だけが表示されるようになります。よければ --yes を付けてください",
                ));
            }
            if !options.yes && !agrees_to(client, &view, founder).await? {
                let message = words!("the founder was not changed", "創設者は変更していません");
                return Err(Failure::new(Code::NotConfirmed, message));
            }
            view = if options.me {
                let exchange = Exchange::begin(access, console, &options.host).await?;
                let founded = found(client, console, &view, options).await?;
                exchange.hand_over().await?;
                founded
            } else {
                client.set_founder(&topic, Some(founder)).await?
            };
        }
        let Some(founder) = &view.founder else {
            console.answer(&view, |view| lines::without_founder(&view.name))?;
            if !options.none && view.visibility == Visibility::Public {
                let founders = client.founders(&view.named()).await?;
                suggest_founders(client, console, &view, &founders);
            }
            return Ok(());
        };
        if !options.me {
            console.remark(&following(&view, founder));
        }
        let mut answer = json!(view);
        answer["link"] = json!(link_of(&view));
        console.answer(&answer, |_| link_of(&view))
    })
    .await
}

/// Founds a community. It approves only those whom the founder is asked about, or an earlier circle.
async fn found(
    client: &Client,
    console: Console,
    view: &TopicView,
    options: &FounderArgs,
) -> Result<TopicView, Failure> {
    let topic = view.named();
    let offered = client.candidates(&topic).await?;
    let question = say!(
        "Take over {what}?",
        "{what}を引き継ぎますか?",
        what = lines::inheritance(offered.people.len())
    );
    let inherits =
        offered.is_earlier_circle && (options.yes || agrees(&question, &offered.people).await?);
    let people = if options.no_welcome {
        Vec::new()
    } else if inherits {
        offered.people
    } else if options.yes {
        Vec::new()
    } else {
        choose_writers(client, &offered.writers).await?
    };
    let question = say!(
        "Send the link to #{topic}?",
        "#{topic} にリンクを送信しますか?",
        topic = view.name
    );
    let posts =
        offered.has_others && !options.no_post && (options.yes || agrees(&question, &[]).await?);
    let founded = founding::found(client, view, &people, inherits, posts).await?;
    let newcomers = client.community(&topic).await?.map_or(0, |it| it.newcomers);
    if let Some(line) = lines::waiting_in(&view.name, newcomers) {
        console.remark(&line);
    }
    Ok(founded)
}

/// Shows each writer with their newest post, and asks whether to approve them.
async fn choose_writers(
    client: &Client,
    writers: &[WaitingView],
) -> Result<Vec<AuthorView>, Failure> {
    let authors = writers.iter().map(|one| one.author.clone()).collect();
    let marks = client.name_marks(authors).await?;
    let mut chosen = Vec::new();
    for (index, one) in writers.iter().enumerate() {
        let line = lines::writer(one, marks.get(index).copied());
        aside(&format!("{}/{}  {line}", index + 1, writers.len()));
        let answer = ask(say!(
            "Approve them? [y/N/stop] ",
            "承認しますか? [y/N/stop] "
        ));
        match answer.await?.to_lowercase().as_str() {
            "s" | "stop" => break,
            answer if is_yes(answer) => chosen.push(one.author.clone()),
            _ => {}
        }
    }
    Ok(chosen)
}

/// Names the founders whom the user could follow, or else says how to become one.
fn suggest_founders(client: &Client, console: Console, view: &TopicView, founders: &[FounderView]) {
    let topic = argument(&view.name);
    let key = match founders {
        [] => {
            return console.remark(&say!(
                "Nobody has announced a community here. To start one: kukuri topic founder {topic} --me",
                "コミュニティを作ったと知らせた人はいません。自分で作るには: kukuri topic founder {topic} --me",
                topic = topic
            ));
        }
        [only] => only.author.pubkey.short(),
        _ => say!("KEY", "鍵"),
    };
    console.remark(&lines::founders(&view.name, founders, client.now()));
    console.remark(&say!(
        "To follow one: kukuri topic founder {topic} {key}",
        "創設者を選ぶには: kukuri topic founder {topic} {key}",
        topic = topic,
        key = key
    ));
}

/// `kukuri topic members` in a topic with a founder
pub async fn members(client: &Client, console: Console, topic: &TopicRef) -> Result<(), Failure> {
    let members = client.circle_members(topic).await?;
    console.answer(&json!({ "members": members }), |_| lines::members(&members))
}

/// Asks whether to follow the founder of a link, and does. Otherwise the topic stays as it is.
pub async fn offer_founder(
    client: &Client,
    console: Console,
    view: &TopicView,
    founder: AuthorId,
    yes: bool,
) -> Result<TopicView, Failure> {
    if follows(view, founder) {
        return Ok(view.clone());
    }
    if yes || (has_terminal() && agrees_to(client, view, founder).await?) {
        let view = client.set_founder(&view.named(), Some(founder)).await?;
        if let Some(founder) = &view.founder {
            console.remark(&following(&view, founder));
        }
        return Ok(view);
    }
    if !has_terminal() {
        // Also with `--json`: a server that a script sets up would keep no circle.
        aside(&say!(
            "warning: the link's founder is not followed, because kukuri cannot ask here; to follow them, add --yes",
            "警告: ここでは確認できないため、リンクの創設者は選んでいません。選ぶには --yes を付けてください"
        ));
        return Ok(view.clone());
    }
    console.remark(&say!(
        "you do not follow the link's founder; to see only the people whom they approve: kukuri topic founder {topic} {key}",
        "リンクの創設者は選んでいません。その人が承認した人だけを表示するには: kukuri topic founder {topic} {key}",
        topic = argument(&view.name),
        key = founder.npub()
    ));
    Ok(view.clone())
}

fn follows(view: &TopicView, founder: AuthorId) -> bool {
    matches!(&view.founder, Some(it) if it.pubkey == founder)
}

fn following(view: &TopicView, founder: &AuthorView) -> String {
    say!(
        "the founder of #{topic} is {founder}",
        "#{topic} の創設者は {founder} さんです",
        topic = view.name,
        founder = lines::name_and_key(founder)
    )
}

/// Says what following a founder means, and asks.
async fn agrees_to(client: &Client, view: &TopicView, founder: AuthorId) -> Result<bool, Failure> {
    aside(&founding::question(client, view, founder).await?);
    let answer = ask(say!("Go on? [y/N] ", "続けますか? [y/N] ")).await?;
    Ok(is_yes(&answer))
}

/// Asks a question whose default is yes. If it concerns people, `list` shows them.
async fn agrees(question: &str, people: &[AuthorView]) -> Result<bool, Failure> {
    let answers = if people.is_empty() { "Y/n" } else { "Y/n/list" };
    loop {
        let answer = ask(format!("{question} [{answers}] "))
            .await?
            .to_lowercase();
        if people.is_empty() || !matches!(answer.as_str(), "l" | "list") {
            return Ok(answer.is_empty() || is_yes(&answer));
        }
        aside(&lines::listed(people));
    }
}

/// `kukuri topic page`
pub async fn page(args: &ProfileArgs, options: &TopicPageArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.host.topic.parse()?;
    let need = match options.about {
        Some(_) => Need::Node,
        None => Need::Read,
    };
    with_client(args, need, async |access, console| {
        let client = access.client();
        if let Some(about) = &options.about {
            // The node would refuse it too, but only after the wait for a member.
            let chars = about.trim().chars().count();
            if chars > PAGE_DESCRIPTION_CHARS_MAX {
                return Err(CommunityProblem::LongTopicDescription { chars }.into());
            }
            let exchange = Exchange::begin(access, console, &options.host).await?;
            client.set_about(&topic, about).await?;
            exchange.hand_over().await?;
        }
        let name = client.readable_topic(&topic).await?.name;
        let view = client.community(&topic).await?;
        let view = view.ok_or_else(|| CommunityProblem::NoFounder {
            topic: name.clone(),
        })?;
        console.answer(&view, |view| lines::page(&name, view))
    })
    .await
}

/// `kukuri topic moderator`
pub async fn moderator(args: &ProfileArgs, command: &ModeratorCommand) -> Result<(), Failure> {
    match command {
        ModeratorCommand::Add { host, person } => {
            label_people(args, host, std::slice::from_ref(person), Word::Moderator).await
        }
        ModeratorCommand::Remove {
            host,
            person,
            keep,
            drop,
        } => dismiss(args, host, person, (*keep || *drop).then_some(*keep)).await,
    }
}

async fn dismiss(
    args: &ProfileArgs,
    host: &HostArgs,
    who: &str,
    keeps_labels: Option<bool>,
) -> Result<(), Failure> {
    let topic: TopicRef = host.topic.parse()?;
    with_node(args, async |access, console| {
        let client = access.client();
        let exchange = Exchange::begin(access, console, host).await?;
        let person = person_in(client, &topic, who).await?;
        let preview = client.dismissal(&topic, person.pubkey).await?;
        let changes = lines::dismissal(&person, &preview);
        if let Some(changes) = &changes {
            console.remark(changes);
        }
        let keeps_labels = match keeps_labels {
            Some(chosen) => chosen,
            None if changes.is_none() => false,
            None if has_terminal() => {
                let question = say!(
                    "Repeat those decisions as yours?",
                    "これらをあなたの決定として引き継ぎますか?"
                );
                agrees(&question, &[]).await?
            }
            None => {
                let message = words!(
                    "kukuri cannot ask here whether to keep the moderator's decisions",
                    "ここでは、モデレーターの決定を引き継ぐかどうか確認できません"
                );
                return Err(Failure::new(Code::NotConfirmed, message).hint(
                    "add --keep to repeat them as yours, or --drop to let them end",
                    "引き継ぐには --keep を、無効にするには --drop を付けてください",
                ));
            }
        };
        client.dismiss(&topic, person.pubkey, keeps_labels).await?;
        exchange.hand_over().await?;
        if keeps_labels && changes.is_some() {
            console.remark(&say!(
                "You repeated those decisions, so they still count.",
                "これらの決定はあなたが引き継いだため、引き続き有効です。"
            ));
        }
        let mut answer = json!(preview);
        answer["kept"] = json!(keeps_labels);
        console.answer(&answer, |_| lines::dismissed(&person))
    })
    .await
}

/// `kukuri approve` and `kukuri hide`
pub async fn label(args: &ProfileArgs, options: &LabelArgs, word: Word) -> Result<(), Failure> {
    let Some(post) = &options.post else {
        return label_people(args, &options.host, &options.people, word).await;
    };
    let topic = options.host.topic.parse::<TopicRef>()?;
    let post = post_ref(post)?;
    with_node(args, async |access, console| {
        let client = access.client();
        let is_hidden = word == Word::Hide;
        let exchange = Exchange::begin(access, console, &options.host).await?;
        let id = post.found(client, &topic, None).await?.event.id();
        client.hide_post(&topic, id, is_hidden).await?;
        exchange.hand_over().await?;
        let answer = json!({ "id": id, "hidden": is_hidden });
        console.answer(&answer, |_| lines::post_labelled(id, is_hidden))
    })
    .await
}

async fn label_people(
    args: &ProfileArgs,
    host: &HostArgs,
    names: &[String],
    word: Word,
) -> Result<(), Failure> {
    let topic: TopicRef = host.topic.parse()?;
    with_node(args, async |access, console| {
        let client = access.client();
        let mut people = Vec::new();
        let exchange = Exchange::begin(access, console, host).await?;
        for who in names {
            people.push(person_in(client, &topic, who).await?);
        }
        let keys = people.iter().map(|person| person.pubkey).collect();
        let changed = client.label(&topic, keys, word).await?;
        if changed > 0 {
            exchange.hand_over().await?;
        }
        let answer = json!({ "people": people, "changed": changed });
        console.answer(&answer, |_| lines::labelled(&people, word, changed))?;
        if word == Word::Moderator {
            console.remark(&link_of(&client.topic(&topic).await?));
        }
        Ok(())
    })
    .await
}

/// `kukuri newcomers`
pub async fn newcomers(args: &ProfileArgs, options: &NewcomersArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let now = access.client().now();
        if options.hidden {
            let hidden = client.hidden(&topic).await?;
            return console.answer(&json!({ "hidden": hidden }), |_| {
                lines::hidden(&hidden, now)
            });
        }
        let waiting = client.newcomers(&topic, options.limit).await?;
        let answer = json!({ "newcomers": waiting });
        let authors = waiting.iter().map(|one| one.author.clone()).collect();
        let marks = client.name_marks(authors).await?;
        console.answer(&answer, |_| lines::newcomers(&waiting, &marks, now))?;
        if waiting.len() == options.limit as usize
            && let Some(view) = client.community(&topic).await?
            && view.newcomers > waiting.len()
        {
            console.remark(&say!(
                "{n} more wait; --limit shows up to 1,000",
                "ほかに {n} 人が待っています。--limit で 1,000 人まで表示できます",
                n = view.newcomers - waiting.len()
            ));
        }
        Ok(())
    })
    .await
}

/// The exchanges round a host's write, for a node that starts and ends with the command.
struct Exchange<'a> {
    access: &'a Access,
    console: Console,
    host: &'a HostArgs,
    /// Whether a member may be there. Nobody is waited for twice.
    has_company: bool,
}

impl<'a> Exchange<'a> {
    /// Fetches what others have decided: a label or a page replaces the earlier one, whether it is here or not.
    async fn begin(
        access: &'a Access,
        console: Console,
        host: &'a HostArgs,
    ) -> Result<Self, Failure> {
        let mut exchange = Self {
            access,
            console,
            host,
            has_company: true,
        };
        exchange.has_company = exchange.sync().await?;
        Ok(exchange)
    }

    /// Gives what was written to a member.
    async fn hand_over(&self) -> Result<(), Failure> {
        if !self.sync().await? {
            self.console.remark(&say!(
                "stored here; the members get it when a node runs: kukuri up",
                "ここに保存しました。メンバーには、ノードを動かしたときに届きます: kukuri up"
            ));
        }
        Ok(())
    }

    /// Returns whether a member answered, or the node goes on running.
    async fn sync(&self) -> Result<bool, Failure> {
        if self.access.own_node().is_none() || !self.has_company {
            return Ok(self.has_company);
        }
        let topic = self.host.topic.parse()?;
        let wait = Duration::from_secs(self.host.wait);
        sync::events(self.access.client(), self.console, topic, wait).await
    }
}
