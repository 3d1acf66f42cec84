//! The frame of the window on X11: its icon, its size on screens of different scales, and the system's
//! colours.
//!
//! Run with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_window_harness::{
    notices::Desktop,
    window::{AppProfile, Screen, Window},
    x11,
};
use zbus::{fdo, message::Header, zvariant::Value};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_the_window_has_its_icon_and_its_size_at_each_scale() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let mut profile = AppProfile::on(&[])?;
    let size = r#"{"width":900,"height":600}"#;
    std::fs::write(profile.home().join("size.json"), size)?;
    // Each window opens with the size that the one before has kept.
    for scale in ["1", "2", "1"] {
        profile = profile.with("GDK_SCALE", scale);
        let window = Window::open(&screen, &profile).await?;
        window.find("main").await?;
        let is_kept = format!(
            "return innerWidth === 900 && innerHeight === 600 && devicePixelRatio === {scale}"
        );
        window.wait_for(&is_kept).await?;
        ensure!(x11::has_icon(screen.display(), window.process())?);
        window.quit().await?;
    }
    Ok(())
}

/// A desktop portal whose user prefers dark colours.
struct DarkPortal;

#[zbus::interface(name = "org.freedesktop.portal.Settings")]
impl DarkPortal {
    /// The real portal refuses a process that is not dumpable. Root cannot see that flag, so this one looks
    /// at the limit for core dumps, which kukuri lowers in the same step.
    async fn read(
        &self,
        _namespace: &str,
        _key: &str,
        #[zbus(header)] header: Header<'_>,
        #[zbus(connection)] bus: &zbus::Connection,
    ) -> fdo::Result<Value<'static>> {
        let sender = header.sender().expect("a call has one").to_owned();
        let bus = fdo::DBusProxy::new(bus).await?;
        let process = bus.get_connection_unix_process_id(sender.into()).await?;
        if core_limit(process) == core_limit(std::process::id()) {
            Ok(Value::Value(Box::new(Value::U32(1))))
        } else {
            Err(fdo::Error::AccessDenied("not dumpable".to_owned()))
        }
    }
}

fn core_limit(process: u32) -> Option<String> {
    let limits = std::fs::read_to_string(format!("/proc/{process}/limits")).ok()?;
    let line = limits.lines().find(|line| line.contains("core file"));
    line.map(str::to_owned)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_the_window_is_dark_when_the_portal_says_so() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let _portal = zbus::connection::Builder::address(desktop.address())?
        .serve_at("/org/freedesktop/portal/desktop", DarkPortal)?
        .name("org.freedesktop.portal.Desktop")?
        .build()
        .await?;
    let profile = AppProfile::on(&[])?.with("DBUS_SESSION_BUS_ADDRESS", desktop.address());
    let window = Window::open(&screen, &profile).await?;
    let is_dark = "return matchMedia('(prefers-color-scheme: dark)').matches";
    window.wait_for(is_dark).await?;
    let limit = core_limit(window.process()).unwrap_or_default();
    ensure!(limit.split_whitespace().nth(5) == Some("0"), "{limit}");
    window.quit().await
}
