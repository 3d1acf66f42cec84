//! An account that `kukuri web` or another command has made, and that is in the way of a restore or a pairing.
//!
//! Must never set an account aside unless somebody at a terminal has agreed.

use kukuri_application::{backup, profile::ProfileFiles as _};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::aside,
    language::say,
};
use kukuri_wiring::{Place, access};

/// Passes on the result of a check of the profile, unless it fails for an unused account that the user sets aside.
pub async fn or_set_aside(place: &Place, checked: Result<(), Failure>) -> Result<(), Failure> {
    let Err(refusal) = checked else {
        return Ok(());
    };
    let may_ask = refusal.code == Code::ProfileExists && has_terminal();
    if !may_ask || backup::is_never_used(place).await != Ok(true) {
        return Err(refusal);
    }
    let _lock = access::hold(place).await?;
    let question = say!(
        "Profile \"{profile}\" has an account that was never used: it has no name and no topic.\n\
         Set it aside, and sign its browsers out? [y/N] ",
        "プロファイル「{profile}」には、名前もトピックもない未使用のアカウントがあります。\n\
         これを別のフォルダーに移し、ブラウザーをサインアウトしますか？ [y/N] ",
        profile = place.name()
    );
    if !is_yes(&ask(question).await?) {
        return Err(refusal);
    }
    aside(&say!(
        "the unused account is now in {folder}",
        "未使用のアカウントを {folder} に移しました",
        folder = backup::set_aside_unused(place).await?
    ));
    Ok(())
}
