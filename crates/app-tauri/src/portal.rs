//! Asks the desktop portal whether the user prefers dark colours.
//!
//! The portal refuses a process that is not dumpable
//! (<https://github.com/flatpak/xdg-desktop-portal/issues/1490>), so the toolkit's own question comes too
//! late. The portal checks each connection once, and broadcasts later changes to everybody.

use gtk::{
    gio::{self, BusType, Cancellable, DBusCallFlags, DBusConnection},
    glib::Variant,
    prelude::{GtkSettingsExt as _, ToVariant as _},
};

/// How long the portal may delay the start. At a login it may have to start first.
const TIMEOUT_MS: i32 = 3_000;

/// The value of `color-scheme` for "prefer dark".
const PREFER_DARK: u32 = 1;

/// The portal's answer.
#[derive(Debug)]
pub struct Portal {
    /// The connection that GTK shares. While it is open, the portal also serves GTK's file dialog.
    _connection: Option<DBusConnection>,
    prefers_dark: Option<bool>,
}

impl Portal {
    /// Asks the portal. Call it while the process is dumpable and holds no secret.
    pub fn ask() -> Self {
        // Many desktops have no bus or no portal. GTK's theme decides there.
        let connection = gio::bus_get_sync(BusType::Session, Cancellable::NONE).ok();
        let prefers_dark = connection.as_ref().and_then(|connection| {
            // GLib would raise SIGTERM when the bus goes away.
            connection.set_exit_on_close(false);
            let reply = connection.call_sync(
                Some("org.freedesktop.portal.Desktop"),
                "/org/freedesktop/portal/desktop",
                "org.freedesktop.portal.Settings",
                "Read",
                Some(&("org.freedesktop.appearance", "color-scheme").to_variant()),
                None,
                DBusCallFlags::NONE,
                TIMEOUT_MS,
                Cancellable::NONE,
            );
            prefers_dark(&reply.ok()?)
        });
        Self {
            _connection: connection,
            prefers_dark,
        }
    }

    /// Passes the answer to GTK, from which the page takes `prefers-color-scheme`. GTK must be initialised.
    pub fn apply(&self) {
        if let (Some(is_dark), Some(settings)) = (self.prefers_dark, gtk::Settings::default()) {
            settings.set_gtk_application_prefer_dark_theme(is_dark);
        }
    }
}

/// Reads the reply. Portals wrap the number in one variant or in two.
fn prefers_dark(reply: &Variant) -> Option<bool> {
    let mut value = reply.try_child_value(0)?;
    while value.is::<Variant>() {
        value = value.as_variant()?;
    }
    Some(value.get::<u32>()? == PREFER_DARK)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scheme_is_found_in_any_wrapping() {
        let reply = |value: Variant, depth: usize| {
            let wrapped = (0..depth).fold(value, |value, _| Variant::from_variant(&value));
            prefers_dark(&Variant::tuple_from_iter([wrapped]))
        };
        assert_eq!(reply(1_u32.to_variant(), 1), Some(true));
        assert_eq!(reply(1_u32.to_variant(), 2), Some(true));
        assert_eq!(reply(0_u32.to_variant(), 2), Some(false));
        assert_eq!(reply(2_u32.to_variant(), 2), Some(false));
        assert_eq!(reply("dark".to_variant(), 2), None);
    }
}
