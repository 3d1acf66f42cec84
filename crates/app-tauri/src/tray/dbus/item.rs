//! The icon itself: `org.kde.StatusNotifierItem`.

use std::sync::Arc;

use zbus::{Connection, interface, object_server::SignalEmitter, zvariant::ObjectPath};

use super::{Action, ITEM_PATH, MENU_PATH, Shared};

/// Sides of the pictures in points. The desktop takes the one that fits.
const SIDES: [u8; 3] = [24, 32, 48];

/// A picture on the bus: width, height, and each point as opacity, red, green and blue.
type Pixels = (i32, i32, Vec<u8>);

/// What the desktop shows beside the pointer: the name of an icon, pictures, a title and a text.
type ToolTip = (String, Vec<Pixels>, String, String);

pub(super) struct Item {
    shared: Arc<Shared>,
}

impl Item {
    pub(super) fn new(shared: Arc<Shared>) -> Self {
        Self { shared }
    }

    /// Says that icon and tool tip are others now.
    pub(super) async fn changed(connection: &Connection) -> zbus::Result<()> {
        let item = connection
            .object_server()
            .interface::<_, Self>(ITEM_PATH)
            .await?;
        let emitter = item.signal_emitter();
        Self::new_icon(emitter).await?;
        Self::new_tool_tip(emitter).await
    }
}

#[interface(name = "org.kde.StatusNotifierItem")]
impl Item {
    #[zbus(property)]
    fn category(&self) -> &'static str {
        "Communications"
    }

    #[zbus(property)]
    fn id(&self) -> &'static str {
        "kukuri"
    }

    #[zbus(property)]
    fn title(&self) -> &'static str {
        "kukuri"
    }

    /// Never `NeedsAttention`, for which some desktops blink.
    #[zbus(property)]
    fn status(&self) -> &'static str {
        "Active"
    }

    #[zbus(property)]
    fn window_id(&self) -> i32 {
        0
    }

    #[zbus(property)]
    fn icon_theme_path(&self) -> &'static str {
        ""
    }

    /// None: a name would win over the picture, which has the count.
    #[zbus(property)]
    fn icon_name(&self) -> &'static str {
        ""
    }

    #[zbus(property)]
    fn icon_pixmap(&self) -> Vec<Pixels> {
        let count = self.shared.said().count;
        let pictures = SIDES.into_iter().map(|side| {
            let mut points = self.shared.picture.with_count(side.into(), count);
            for point in points.chunks_exact_mut(4) {
                point.rotate_right(1);
            }
            (side.into(), side.into(), points)
        });
        pictures.collect()
    }

    #[zbus(property)]
    fn tool_tip(&self) -> ToolTip {
        let text = self.shared.said().unread();
        (String::new(), Vec::new(), "kukuri".to_owned(), text)
    }

    /// A click opens the window, and not the menu.
    #[zbus(property)]
    fn item_is_menu(&self) -> bool {
        false
    }

    #[zbus(property)]
    fn menu(&self) -> ObjectPath<'static> {
        ObjectPath::from_static_str_unchecked(MENU_PATH)
    }

    /// A desktop on Wayland calls this before it passes on a click.
    fn provide_xdg_activation_token(&self, token: String) {
        self.shared.activation.provide(token);
    }

    fn activate(&self, _x: i32, _y: i32) {
        self.shared.action(Action::Open);
    }

    fn secondary_activate(&self, _x: i32, _y: i32) {
        self.shared.action(Action::Inbox);
    }

    /// The desktop draws the menu.
    fn context_menu(&self, _x: i32, _y: i32) {}

    fn scroll(&self, _delta: i32, _orientation: &str) {}

    #[zbus(signal)]
    async fn new_icon(emitter: &SignalEmitter<'_>) -> zbus::Result<()>;

    #[zbus(signal)]
    async fn new_tool_tip(emitter: &SignalEmitter<'_>) -> zbus::Result<()>;
}
