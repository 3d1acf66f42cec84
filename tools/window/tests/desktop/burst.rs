//! The desktop app while thousands of posts a second come in: no post and no letter is lost. How
//! long its frames take then says `cargo xtask bench window`.

use kukuri_window_harness::{burst, window::program};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_burst_loses_no_post_and_no_letter() -> anyhow::Result<()> {
    let burst = burst::into_window(&program("kukuri-desktop")?).await?;
    println!("{burst:?}");
    Ok(())
}
