//! `kukuri identity name`: how this profile's author wants to be called.
//!
//! Owns what is kept when only a part is given. Must never touch the keys: a name is told to the
//! topics, and changed as often as one likes.

use kukuri_application::views::ProfileView;
use kukuri_domain::{event::Profile, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{language::say, text};
use kukuri_wiring::Need;

use crate::{
    args::{NameArgs, ProfileArgs},
    commands::with_client,
};

/// Stands for the present name, which is fine.
const SOMEBODY: &str = "-";

/// Runs the command.
pub(super) async fn run(args: &ProfileArgs, options: &NameArgs) -> Result<(), Failure> {
    if options.name.is_none() && options.about.is_none() {
        return with_client(args, Need::Read, async |access, console| {
            let client = access.client();
            let profile = client.profile_of(client.author()).await?;
            console.answer(&profile, shown)
        })
        .await;
    }
    // What is too long is refused before anything is opened.
    Profile::new(
        options.name.as_deref().unwrap_or(SOMEBODY),
        options.about.as_deref(),
    )?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let told = set(client, options.name.as_ref(), options.about.as_ref()).await?;
        // A node of our own ends with this command.
        let has_node = client.has_node() && access.own_node().is_none();
        console.answer(&told, |told| {
            let next = if has_node {
                say!(
                    "kukuri has told the members of your topics",
                    "参加しているトピックのメンバーに知らせました"
                )
            } else {
                say!(
                    "no node is running; the next one tells the members of your topics",
                    "ノードは動いていません。次に動くノードが、参加しているトピックのメンバーに知らせます"
                )
            };
            format!("{}\n{next}", shown(told))
        })
    })
    .await
}

/// What is not given stays; an empty description is none.
async fn set(
    client: &Client,
    name: Option<&String>,
    about: Option<&String>,
) -> Result<ProfileView, Failure> {
    let before = client.profile_of(client.author()).await?;
    let name = name.or(before.author.name.as_ref());
    let Some(name) = name else {
        return Err(Failure::new(
            Code::Usage,
            words!(
                "a description needs a name",
                "自己紹介を設定するには名前が必要です"
            ),
        )
        .hint(
            "give both: kukuri identity name NAME --about TEXT",
            "両方を指定してください: kukuri identity name 名前 --about 自己紹介",
        ));
    };
    let about = about.or(before.about.as_ref());
    client.set_profile(name, about.map(String::as_str)).await
}

fn shown(profile: &ProfileView) -> String {
    let Some(name) = &profile.author.name else {
        return say!(
            "you have no name yet; set one: kukuri identity name NAME",
            "名前はまだありません。決めるには: kukuri identity name 名前"
        );
    };
    let name = say!(
        "your name is {name}",
        "名前は {name} です",
        name = text::one_line(name)
    );
    match &profile.about {
        Some(about) => format!("{name}\n{}", text::lines(about).join("\n")),
        None => name,
    }
}
