//! The icon on Linux.
//!
//! Speaks the protocol of StatusNotifierItem
//! (<https://www.freedesktop.org/wiki/Specifications/StatusNotifierItem/>) and, for the menu, that of
//! `com.canonical.dbusmenu`. Nothing here may keep the window from opening or closing: a desktop without
//! a tray is as good.

mod item;
mod menu;

use std::{
    sync::{
        Arc, Mutex, MutexGuard, OnceLock, PoisonError,
        atomic::{AtomicBool, AtomicU32, Ordering},
    },
    time::Duration,
};

use futures_util::StreamExt as _;
use tauri::{AppHandle, Manager as _};
use tokio::{sync::mpsc, time::sleep};
use zbus::{Connection, connection, fdo::DBusProxy};

use kukuri_application::catalogue::Language;

use super::{Action, Picture, Said, WISHES_CAPACITY};
use crate::{activation::Activation, app::App};
use item::Item;
use menu::Menu;

/// Who keeps the icons of all programs.
const WATCHER: &str = "org.kde.StatusNotifierWatcher";
const WATCHER_PATH: &str = "/StatusNotifierWatcher";

const ITEM_PATH: &str = "/StatusNotifierItem";
const MENU_PATH: &str = "/MenuBar";

/// How long the desktop may take to answer.
const PATIENCE: Duration = Duration::from_secs(2);

/// How long a session that begins may take to have a tray, and how often it is looked.
const TRAY_WITHIN: Duration = Duration::from_secs(15);
const LOOK_EVERY: Duration = Duration::from_millis(250);

/// What the objects on the bus share.
struct Shared {
    said: Mutex<Said>,
    picture: Picture,
    activation: Activation,
    actions: mpsc::Sender<Action>,
}

impl Shared {
    fn said(&self) -> MutexGuard<'_, Said> {
        self.said.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn action(&self, action: Action) {
        if self.actions.try_send(action).is_err() {
            tracing::debug!(?action, "the program ends, or has enough to do");
        }
    }
}

/// The icon.
#[derive(Default)]
pub struct Tray {
    shown: OnceLock<(Connection, Arc<Shared>)>,
    is_registered: AtomicBool,
    /// The node may tell the count before the icon is there.
    count: AtomicU32,
}

impl Tray {
    /// Puts the icon into the tray, now and whenever there is another one, until the bus is gone. `act`
    /// does what somebody asks for there.
    pub async fn run(
        &self,
        handle: &AppHandle,
        picture: Picture,
        language: Language,
        act: impl Fn(Action),
    ) {
        let (actions, mut asked) = mpsc::channel(WISHES_CAPACITY);
        let shared = Arc::new(Shared {
            said: Mutex::new(Said { count: 0, language }),
            picture,
            activation: handle.state::<App>().activation.clone(),
            actions,
        });
        let connection = match connect(&shared).await {
            Ok(connection) => connection,
            Err(error) => return tracing::debug!(%error, "there is no bus for an icon in the tray"),
        };
        if self.shown.set((connection.clone(), shared)).is_err() {
            return tracing::debug!("the icon is in the tray already");
        }
        self.show_count().await;
        tokio::select! {
            followed = self.follow(&connection) => if let Err(error) = followed {
                tracing::debug!(%error, "the icon left the tray");
            },
            () = async {
                while let Some(action) = asked.recv().await {
                    act(action);
                }
            } => {}
        }
    }

    /// Registers the icon at every watcher that comes.
    async fn follow(&self, connection: &Connection) -> zbus::Result<()> {
        let bus = DBusProxy::new(connection).await?;
        let mut owners = bus
            .receive_name_owner_changed_with_args(&[(0, WATCHER)])
            .await?;
        self.register(connection).await;
        while let Some(changed) = owners.next().await {
            self.is_registered.store(false, Ordering::Release);
            if changed.args()?.new_owner().is_some() {
                self.register(connection).await;
            }
        }
        Ok(())
    }

    async fn register(&self, connection: &Connection) {
        let name = item_name();
        let registered = connection.call_method(
            Some(WATCHER),
            WATCHER_PATH,
            Some(WATCHER),
            "RegisterStatusNotifierItem",
            &name,
        );
        match registered.await {
            Ok(_) => self.is_registered.store(true, Ordering::Release),
            Err(error) => tracing::debug!(%error, "the desktop has no tray"),
        }
    }

    /// Whether somebody can see the icon.
    pub async fn is_seen(&self) -> bool {
        let Some((connection, _)) = self.shown.get() else {
            return false;
        };
        let asked = connection.call_method(
            Some(WATCHER),
            WATCHER_PATH,
            Some("org.freedesktop.DBus.Properties"),
            "Get",
            &(WATCHER, "IsStatusNotifierHostRegistered"),
        );
        let has_host = asked.await.ok().and_then(|answer| {
            let value = answer.body().deserialize::<zbus::zvariant::OwnedValue>();
            bool::try_from(value.ok()?).ok()
        });
        has_host == Some(true) && self.is_registered.load(Ordering::Acquire)
    }

    /// The same at the start of a session, in which the tray may come later than this program.
    pub async fn comes(&self) -> bool {
        let seen = async {
            while !self.is_seen().await {
                sleep(LOOK_EVERY).await;
            }
        };
        tokio::time::timeout(TRAY_WITHIN, seen).await.is_ok()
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
        let Some((connection, shared)) = self.shown.get() else {
            return;
        };
        {
            let mut said = shared.said();
            let before = *said;
            change(&mut said);
            if *said == before {
                return;
            }
        }
        let told = async {
            Item::changed(connection).await?;
            Menu::changed(connection).await
        };
        if let Err(error) = told.await {
            tracing::debug!(%error, "the tray was not told what is new");
        }
    }
}

async fn connect(shared: &Arc<Shared>) -> zbus::Result<Connection> {
    connection::Builder::session()?
        .method_timeout(PATIENCE)
        .serve_at(ITEM_PATH, Item::new(shared.clone()))?
        .serve_at(MENU_PATH, Menu::new(shared.clone()))?
        .name(item_name())?
        .build()
        .await
}

/// As the specification has it: the process, and the number of its icon.
fn item_name() -> String {
    format!("org.kde.StatusNotifierItem-{}-1", std::process::id())
}
