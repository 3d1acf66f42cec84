//! The icon on Linux, which `ksni` offers as a StatusNotifierItem.
//!
//! Tauri's own tray panics without `libayatana-appindicator3`, and cannot tell whether a panel
//! shows the icon. The app must know that before it runs on without its window.
//!
//! Nothing here may keep the window from opening or closing: a desktop without a tray is as good.

use std::{
    sync::{
        Arc, OnceLock,
        atomic::{AtomicBool, AtomicU32, Ordering},
    },
    time::Duration,
};

use ksni::{
    Category, Handle, Icon, MenuItem, OfflineReason, ToolTip, TrayMethods as _, menu::StandardItem,
};
use kukuri_application::catalogue::Language;
use tauri::{AppHandle, Manager as _};
use tokio::{
    sync::mpsc,
    time::{sleep, timeout},
};
use zbus::{Connection, zvariant::OwnedValue};

use super::{Action, Picture, Said, WISHES_CAPACITY};
use crate::{activation::Activation, app::App};

/// The service that keeps the icons of all programs.
const WATCHER: &str = "org.kde.StatusNotifierWatcher";
const WATCHER_PATH: &str = "/StatusNotifierWatcher";

/// Sides of the pictures in points. The desktop takes the one that fits.
const SIDES: [u8; 3] = [24, 32, 48];

/// How long the desktop may take to answer. `ksni` sets no limit.
const PATIENCE: Duration = Duration::from_secs(2);

/// How long a session that begins may take to have a tray, and how often it is looked.
const TRAY_WITHIN: Duration = Duration::from_secs(15);
const LOOK_EVERY: Duration = Duration::from_millis(250);

/// The icon.
#[derive(Default)]
pub struct Tray {
    item: OnceLock<Handle<Item>>,
    /// Whether the watcher is missing, or has refused the icon.
    is_offline: Arc<AtomicBool>,
    /// The node may tell the count before the icon is there.
    count: AtomicU32,
}

impl Tray {
    /// Puts the icon into the tray, now and whenever there is another one. `act` does what somebody asks
    /// for there.
    pub async fn run(
        &self,
        handle: &AppHandle,
        picture: Picture,
        language: Language,
        act: impl Fn(Action),
    ) {
        let (actions, mut asked) = mpsc::channel(WISHES_CAPACITY);
        let item = Item {
            said: Said { count: 0, language },
            picture,
            activation: handle.state::<App>().activation.clone(),
            actions,
            is_offline: self.is_offline.clone(),
        };
        // At a login the tray may come later than this program.
        let item = match item.assume_sni_available(true).spawn().await {
            Ok(item) => item,
            Err(error) => return tracing::debug!(%error, "failed to offer an icon to the tray"),
        };
        if self.item.set(item).is_err() {
            return tracing::debug!("the icon is in the tray already");
        }
        self.show_count().await;
        while let Some(action) = asked.recv().await {
            act(action);
        }
    }

    /// Whether somebody can see the icon.
    pub async fn is_seen(&self) -> bool {
        self.item.get().is_some()
            && !self.is_offline.load(Ordering::Acquire)
            && matches!(timeout(PATIENCE, has_panel()).await, Ok(Ok(true)))
    }

    /// The same at the start of a session, in which the tray may come later than this program.
    pub async fn comes(&self) -> bool {
        let seen = async {
            while !self.is_seen().await {
                sleep(LOOK_EVERY).await;
            }
        };
        timeout(TRAY_WITHIN, seen).await.is_ok()
    }

    /// Says how much is unread.
    pub async fn count(&self, count: u64) {
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        self.count.store(count, Ordering::SeqCst);
        self.show_count().await;
    }

    async fn show_count(&self) {
        let count = &self.count;
        self.say(|said| said.count = count.load(Ordering::SeqCst))
            .await;
    }

    /// Speaks this language from now on.
    pub async fn speak(&self, language: Language) {
        self.say(|said| said.language = language).await;
    }

    async fn say(&self, change: impl FnOnce(&mut Said)) {
        let Some(item) = self.item.get() else {
            return;
        };
        let updated = item.update(|item| change(&mut item.said));
        if timeout(PATIENCE, updated).await.is_err() {
            tracing::debug!("the tray was not told what is new");
        }
    }
}

/// Whether a panel shows the watcher's icons. A watcher can run without one, and `ksni` does not follow that.
async fn has_panel() -> zbus::Result<bool> {
    let bus = Connection::session().await?;
    let property = (WATCHER, "IsStatusNotifierHostRegistered");
    let interface = Some("org.freedesktop.DBus.Properties");
    let answer = bus
        .call_method(Some(WATCHER), WATCHER_PATH, interface, "Get", &property)
        .await?;
    let value: OwnedValue = answer.body().deserialize()?;
    Ok(bool::try_from(value)?)
}

/// The state from which `ksni` answers the desktop.
struct Item {
    said: Said,
    picture: Picture,
    activation: Activation,
    actions: mpsc::Sender<Action>,
    is_offline: Arc<AtomicBool>,
}

impl Item {
    fn send(&self, action: Action) {
        if let Some(token) = ksni::current_xdg_activation_token() {
            self.activation.provide(token);
        }
        if self.actions.try_send(action).is_err() {
            tracing::debug!(?action, "the program ends, or has enough to do");
        }
    }

    fn line(&self, action: Action) -> MenuItem<Self> {
        let line = StandardItem {
            label: self.said.label(action),
            activate: Box::new(move |item: &mut Self| item.send(action)),
            ..StandardItem::default()
        };
        line.into()
    }

    fn icon(&self, side: u8) -> Icon {
        let mut data = self.picture.with_count(side.into(), self.said.count);
        // From RGBA to ARGB.
        for point in data.as_chunks_mut::<4>().0 {
            point.rotate_right(1);
        }
        Icon {
            width: side.into(),
            height: side.into(),
            data,
        }
    }
}

impl ksni::Tray for Item {
    fn id(&self) -> String {
        "kukuri".to_owned()
    }

    fn title(&self) -> String {
        self.id()
    }

    fn category(&self) -> Category {
        Category::Communications
    }

    fn icon_pixmap(&self) -> Vec<Icon> {
        SIDES.map(|side| self.icon(side)).into()
    }

    fn tool_tip(&self) -> ToolTip {
        ToolTip {
            title: self.title(),
            description: self.said.unread(),
            ..ToolTip::default()
        }
    }

    fn menu(&self) -> Vec<MenuItem<Self>> {
        vec![
            self.line(Action::Open),
            self.line(Action::Inbox),
            MenuItem::Separator,
            self.line(Action::Quit),
        ]
    }

    fn activate(&mut self, _x: i32, _y: i32) {
        self.send(Action::Open);
    }

    fn secondary_activate(&mut self, _x: i32, _y: i32) {
        self.send(Action::Inbox);
    }

    fn watcher_online(&self) {
        self.is_offline.store(false, Ordering::Release);
    }

    fn watcher_offline(&self, reason: OfflineReason) -> bool {
        tracing::debug!(?reason, "the desktop has no tray");
        self.is_offline.store(true, Ordering::Release);
        // Keep waiting for the next one.
        true
    }
}
