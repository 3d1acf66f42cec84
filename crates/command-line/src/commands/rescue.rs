//! `kukuri rescue`

use kukuri_application::{erase, rescue::rescue};
use kukuri_node::Failure;
use kukuri_terminal::{console::Console, language::say, render};
use serde_json::json;

use crate::{
    access::{hold, place_of},
    args::ProfileArgs,
};

/// Runs the command.
pub async fn run(args: &ProfileArgs) -> Result<(), Failure> {
    let place = place_of(args)?;
    let console = Console::of_process(args.json);
    erase::check_exists(&place).await?;
    let _lock = hold(args, &place).await?;
    let rescued = Box::pin(rescue(&place, &place)).await?;
    console.answer(&json!({ "rescued": rescued }), |_| match &rescued {
        Some(rescued) => render::rescued(rescued),
        None => say!(
            "the database is not damaged, and was left as it is",
            "データベースは壊れていないので、そのままにしました"
        ),
    })
}
