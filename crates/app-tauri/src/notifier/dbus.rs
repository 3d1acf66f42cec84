//! Notifications on Linux (<https://specifications.freedesktop.org/notification-spec/latest/>).
//!
//! Owns one connection to the session bus for the life of the program: GNOME removes the notifications of
//! a connection that closes. A desktop without notifications is no error.

use std::{collections::HashMap, time::Duration};

use futures_util::StreamExt as _;
use tauri::image::Image;
use tokio::sync::Mutex;
use zbus::{
    Connection, MatchRule, Message, MessageStream, connection, message::Type,
    names::OwnedUniqueName, zvariant::Value,
};

use kukuri_application::notices::Subject;

use super::Notification;
use crate::{activation::Activation, app::PageRequest};

/// The name of the service, and of its interface.
const SERVICE: &str = "org.freedesktop.Notifications";
const PATH: &str = "/org/freedesktop/Notifications";

/// The action of a click on the notification itself.
const DEFAULT_ACTION: &str = "default";

/// The desktop decides how long a notification stays.
const DEFAULT_EXPIRY: i32 = -1;

/// How long the desktop may take to answer. The bus may have to start the service first.
const TIMEOUT: Duration = Duration::from_secs(5);

/// A notification that the desktop still has.
struct Shown {
    /// The process that showed it. A restarted service uses the same ids for others' notifications.
    server: OwnedUniqueName,
    id: u32,
    on_click: PageRequest,
}

/// Shows notifications, and hears of clicks on them.
pub struct Notifier {
    connection: Option<Connection>,
    icon: Option<Image<'static>>,
    /// Stays locked until the desktop has named a new notification, so that a click on it waits for its id.
    shown: Mutex<HashMap<Subject, Shown>>,
}

impl Notifier {
    /// Connects to the session bus, if there is one.
    pub async fn connect(icon: Option<Image<'static>>) -> Self {
        let connect = async {
            let builder = connection::Builder::session()?;
            builder.method_timeout(TIMEOUT).build().await
        };
        let connection = connect.await.inspect_err(|error| {
            tracing::debug!(%error, "there is no bus for notifications");
        });
        Self {
            connection: connection.ok(),
            icon,
            shown: Mutex::default(),
        }
    }

    /// Shows a notification in place of the last one of its subject.
    pub async fn show(&self, subject: Subject, notification: Notification) {
        let Some(connection) = &self.connection else {
            return;
        };
        let mut all = self.shown.lock().await;
        // Some desktops update a replaced notification silently, so the old one is closed.
        if let Some(older) = all.remove(&subject) {
            close(connection, older).await;
        }
        match self.notify(connection, notification).await {
            Ok(shown) => drop(all.insert(subject, shown)),
            Err(error) => tracing::debug!(%error, "the desktop takes no notifications"),
        }
    }

    /// Closes all notifications of this program.
    pub async fn withdraw_all(&self) {
        let Some(connection) = &self.connection else {
            return;
        };
        let all = std::mem::take(&mut *self.shown.lock().await);
        for shown in all.into_values() {
            close(connection, shown).await;
        }
    }

    /// Calls `open` for each click, until the bus is gone.
    pub async fn listen(&self, activation: &Activation, open: impl Fn(PageRequest)) {
        let Some(connection) = &self.connection else {
            return;
        };
        let subscribe = async {
            let rule = MatchRule::builder().msg_type(Type::Signal);
            let rule = rule.interface(SERVICE)?.path(PATH)?.build();
            MessageStream::for_match_rule(rule, connection, None).await
        };
        // One stream keeps the order: a click's token comes before its action.
        let mut signals = match subscribe.await {
            Ok(signals) => signals,
            Err(error) => return tracing::debug!(%error, "failed to listen for clicks"),
        };
        while let Some(Ok(signal)) = signals.next().await {
            if let Some(request) = self.on_signal(&signal, activation).await {
                open(request);
            }
        }
    }

    /// Returns what to open, if the signal is a click on one of our notifications.
    async fn on_signal(&self, signal: &Message, activation: &Activation) -> Option<PageRequest> {
        let header = signal.header();
        let body = signal.body();
        let sender = header.sender()?;
        let member = header.member()?.as_str();
        // A malformed signal is ignored.
        let (id, text): (u32, String) = match member {
            "NotificationClosed" => (body.deserialize::<(u32, u32)>().ok()?.0, String::new()),
            _ => body.deserialize().ok()?,
        };
        let mut all = self.shown.lock().await;
        let is_meant = |shown: &Shown| shown.id == id && shown.server.as_str() == sender.as_str();
        let (&subject, shown) = all.iter().find(|(_, shown)| is_meant(shown))?;
        match member {
            "ActionInvoked" => return Some(shown.on_click.clone()),
            "ActivationToken" => activation.provide(text),
            "NotificationClosed" => drop(all.remove(&subject)),
            _ => {}
        }
        None
    }

    async fn notify(&self, bus: &Connection, notification: Notification) -> zbus::Result<Shown> {
        let reply = bus.call_method(Some(SERVICE), PATH, Some(SERVICE), "GetCapabilities", &());
        let capabilities: Vec<String> = reply.await?.body().deserialize()?;
        let body = if capabilities.iter().any(|name| name == "body-markup") {
            escaped(&notification.body)
        } else {
            notification.body
        };
        let mut hints = HashMap::from([
            ("category", Value::from("im.received")),
            ("desktop-entry", Value::from("kukuri-desktop")),
        ]);
        // The desktop knows the icon by name only if kukuri is installed.
        hints.extend(self.icon.as_ref().and_then(image_data));
        let arguments = (
            "kukuri",
            0_u32,
            "kukuri",
            notification.summary,
            body,
            vec![DEFAULT_ACTION, notification.action],
            hints,
            DEFAULT_EXPIRY,
        );
        let reply = bus.call_method(Some(SERVICE), PATH, Some(SERVICE), "Notify", &arguments);
        let reply = reply.await?;
        let header = reply.header();
        let server = header.sender().ok_or(zbus::Error::MissingField)?;
        Ok(Shown {
            server: server.to_owned().into(),
            id: reply.body().deserialize()?,
            on_click: notification.on_click,
        })
    }
}

async fn close(bus: &Connection, Shown { server, id, .. }: Shown) {
    let server = Some(server.as_str());
    let closed = bus.call_method(server, PATH, Some(SERVICE), "CloseNotification", &id);
    if let Err(error) = closed.await {
        tracing::debug!(%error, "the notification is gone already");
    }
}

/// The hint with a picture: width, height, bytes per row, alpha, bits per sample, channels, and RGBA.
fn image_data(icon: &Image<'_>) -> Option<(&'static str, Value<'static>)> {
    let width = i32::try_from(icon.width()).ok()?;
    let height = i32::try_from(icon.height()).ok()?;
    let data = (width, height, width * 4, true, 8, 4, icon.rgba().to_vec());
    Some(("image-data", Value::from(data)))
}

/// Keeps a text from being read as markup.
fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;");
    text.replace('<', "&lt;").replace('>', "&gt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_stays_text() {
        assert_eq!(
            escaped("<img src='a'/> &lt; Tom & Jerry"),
            "&lt;img src='a'/&gt; &amp;lt; Tom &amp; Jerry"
        );
    }
}
