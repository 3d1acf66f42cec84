//! `kukuri erase`
//!
//! Must never erase without a yes, and never start a log in the folder that it empties.

use kukuri_application::erase;
use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    failure::nothing_changed,
    language::say,
    render,
};
use kukuri_wiring::{access::hold, keys};
use serde_json::json;

use crate::{
    access::place_of,
    args::{EraseArgs, ProfileArgs},
};

/// Runs the command.
pub async fn run(args: &ProfileArgs, options: &EraseArgs) -> Result<(), Failure> {
    let place = place_of(args)?;
    let console = Console::of_process(args.json);
    erase::check_exists(&place).await?;
    let _lock = hold(&place).await?;
    let preview = erase::preview(&place).await?;
    let warning = render::erase_warning(place.home.profile(), &place.shown_home(), &preview);
    if options.yes {
        console.remark(&warning);
    } else if has_terminal() {
        let question = say!(
            "Erase this profile for ever? [y/N] ",
            "このプロファイルを完全に消去しますか? [y/N] "
        );
        if !is_yes(&ask(format!("{warning}\n{question}")).await?) {
            let message = words!(
                "the profile was not erased",
                "プロファイルは消去していません"
            );
            let failure = Failure::new(Code::NotConfirmed, message);
            return Err(failure.detail(nothing_changed()));
        }
    } else {
        console.remark(&warning);
        let message = words!(
            "kukuri cannot ask here whether to erase the profile",
            "ここでは、プロファイルを消去してよいか確認できません"
        );
        return Err(Failure::new(Code::Usage, message).hint(
            "add --yes to erase the profile",
            "プロファイルを消去するには --yes を付けてください",
        ));
    }
    let recorded = keys::recorded(&place)?.and_then(|file| file.keys);
    let peer_id = recorded.map(|keys| keys.peer_id);
    let erased = erase::erase(&place).await?;
    let answer = json!({
        "erased": place.home.profile(),
        "peer_id": peer_id,
        "owner_keys": preview.owner_keys,
        "files_only_here": preview.files_only_here,
        "undelivered": preview.undelivered,
        "kept": erased.kept,
    });
    console.answer(&answer, |_| render::erased(&erased, peer_id))
}
