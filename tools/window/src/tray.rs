//! The tray of a desktop: the service `org.kde.StatusNotifierWatcher`, and what a person does with an icon.
//!
//! Owns a connection to the bus of the test. Asks the icon itself, as a panel does.

use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context as _, ensure};
use zbus::zvariant::{OwnedValue, Value};

const NAME: &str = "org.kde.StatusNotifierWatcher";
const ITEM: (&str, &str) = ("/StatusNotifierItem", "org.kde.StatusNotifierItem");
const MENU: &str = "com.canonical.dbusmenu";

/// A tray, as long as this lives.
#[derive(Debug)]
pub struct Tray {
    connection: zbus::Connection,
    items: Arc<Mutex<Vec<String>>>,
}

/// Lines of a menu with their ids.
type Layout = (u32, (i32, OwnedProperties, Vec<OwnedValue>));
type OwnedProperties = std::collections::HashMap<String, OwnedValue>;

impl Tray {
    /// Offers the service on this bus.
    ///
    /// # Errors
    /// When another program does.
    pub async fn start(address: &str) -> anyhow::Result<Self> {
        let items = Arc::<Mutex<Vec<String>>>::default();
        let watcher = Watcher {
            items: items.clone(),
        };
        let connection = zbus::connection::Builder::address(address)?
            .serve_at("/StatusNotifierWatcher", watcher)?
            .name(NAME)?
            .build()
            .await
            .context("the service was not taken")?;
        Ok(Self { connection, items })
    }

    /// The icon that came last, if there is one.
    pub fn item(&self) -> Option<String> {
        let items = self.items.lock().unwrap_or_else(PoisonError::into_inner);
        items.last().cloned()
    }

    async fn ask(
        &self,
        (path, interface): (&str, &str),
        method: &str,
        body: &(impl serde::Serialize + zbus::zvariant::DynamicType + Sync),
    ) -> anyhow::Result<zbus::Message> {
        let item = self.item().context("there is no icon")?;
        let asked =
            self.connection
                .call_method(Some(item.as_str()), path, Some(interface), method, body);
        asked.await.with_context(|| format!("asking for {method}"))
    }

    /// A property of the icon.
    ///
    /// # Errors
    /// When there is no icon, or it does not answer.
    pub async fn property(&self, name: &str) -> anyhow::Result<OwnedValue> {
        let properties = (ITEM.0, "org.freedesktop.DBus.Properties");
        let answer = self.ask(properties, "Get", &(ITEM.1, name)).await?;
        Ok(answer.body().deserialize()?)
    }

    /// What stands beside the pointer.
    ///
    /// # Errors
    /// As [`property`](Self::property).
    pub async fn tool_tip(&self) -> anyhow::Result<String> {
        type Pixels = Vec<(i32, i32, Vec<u8>)>;
        let tip = self.property("ToolTip").await?;
        let (_, _, _, text): (String, Pixels, String, String) = tip.try_into()?;
        Ok(text)
    }

    /// Clicks the icon.
    ///
    /// # Errors
    /// As [`property`](Self::property).
    pub async fn click(&self) -> anyhow::Result<()> {
        self.ask(ITEM, "Activate", &(0, 0)).await.map(drop)
    }

    /// The lines of the menu with their ids, from the top.
    ///
    /// # Errors
    /// As [`property`](Self::property).
    pub async fn menu(&self) -> anyhow::Result<Vec<(i32, String)>> {
        let path = self.menu_path().await?;
        let none = Vec::<String>::new();
        let answer = self.ask((&path, MENU), "GetLayout", &(0, -1, none)).await?;
        let (_, (_, _, lines)): Layout = answer.body().deserialize()?;
        let lines = lines.into_iter().map(|line| {
            let (id, properties, _): (i32, OwnedProperties, Vec<OwnedValue>) = line.try_into()?;
            let label = properties.get("label").map(|label| &**label);
            let label = match label {
                Some(Value::Str(label)) => label.to_string(),
                _ => String::new(),
            };
            anyhow::Ok((id, label))
        });
        lines.collect()
    }

    /// Chooses a line of the menu. It asks for no answer, because the app may quit before it has sent one.
    ///
    /// # Errors
    /// When there is no such line.
    pub async fn choose(&self, label: &str) -> anyhow::Result<()> {
        let menu = self.menu().await?;
        let line = menu.iter().find(|(_, known)| known == label);
        ensure!(line.is_some(), "{label} is none of {menu:?}");
        let id = line.map_or(0, |(id, _)| *id);
        let path = self.menu_path().await?;
        let event = (id, "clicked", Value::from(0), 0_u32);
        let message = zbus::Message::method_call(path, "Event")?
            .destination(self.item().context("there is no icon")?)?
            .interface(MENU)?
            .with_flags(zbus::message::Flags::NoReplyExpected)?
            .build(&event)?;
        Ok(self.connection.send(&message).await?)
    }

    async fn menu_path(&self) -> anyhow::Result<String> {
        let path = self.property("Menu").await?;
        let path: zbus::zvariant::OwnedObjectPath = path.try_into()?;
        Ok(path.to_string())
    }
}

struct Watcher {
    items: Arc<Mutex<Vec<String>>>,
}

#[zbus::interface(name = "org.kde.StatusNotifierWatcher")]
impl Watcher {
    fn register_status_notifier_item(&self, item: String) {
        let mut items = self.items.lock().unwrap_or_else(PoisonError::into_inner);
        items.push(item);
    }

    #[zbus(property)]
    fn is_status_notifier_host_registered(&self) -> bool {
        true
    }
}
