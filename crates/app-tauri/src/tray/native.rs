//! The icon on Windows and macOS, which Tauri draws.

use kukuri_application::catalogue::Language;
use tauri::{
    AppHandle,
    image::Image,
    menu::MenuBuilder,
    tray::{MouseButton, MouseButtonState, TrayIcon, TrayIconBuilder, TrayIconEvent},
};
use tokio::sync::{mpsc, watch};

use super::{Action, Picture, Said, WISHES_CAPACITY};

/// The side of the picture. The system scales it.
const SIDE: u8 = 32;

/// The lines of the menu with their ids. A separator stands before the last.
const LINES: [(&str, Action); 3] = [
    ("open", Action::Open),
    ("inbox", Action::Inbox),
    ("quit", Action::Quit),
];

/// The icon.
pub struct Tray {
    said: watch::Sender<Said>,
    /// `None` until it was tried.
    is_shown: watch::Sender<Option<bool>>,
}

impl Default for Tray {
    fn default() -> Self {
        let count = 0;
        let language = Language::English;
        Self {
            said: watch::Sender::new(Said { count, language }),
            is_shown: watch::Sender::new(None),
        }
    }
}

impl Tray {
    /// Keeps the icon in the tray until the program ends. `act` does what somebody asks for there.
    pub async fn run(
        &self,
        handle: &AppHandle,
        picture: Picture,
        language: Language,
        act: impl Fn(Action),
    ) {
        let (actions, mut asked) = mpsc::channel(WISHES_CAPACITY);
        let icon = build(handle, actions);
        self.is_shown.send_replace(Some(icon.is_ok()));
        let icon = match icon {
            Ok(icon) => icon,
            Err(error) => return tracing::debug!(%error, "the desktop has no tray"),
        };
        let mut said = self.said.subscribe();
        self.speak(language).await;
        loop {
            tokio::select! {
                Some(action) = asked.recv() => act(action),
                Ok(()) = said.changed() => {
                    let now = *said.borrow_and_update();
                    if let Err(error) = draw(&icon, &picture, now) {
                        tracing::debug!(%error, "the tray was not told what is new");
                    }
                }
            }
        }
    }

    /// Whether somebody can see the icon.
    pub async fn is_seen(&self) -> bool {
        *self.is_shown.borrow() == Some(true)
    }

    /// The same once [`Self::run`] has tried to show it.
    pub async fn comes(&self) -> bool {
        let mut is_shown = self.is_shown.subscribe();
        let tried = is_shown.wait_for(Option::is_some).await;
        tried.is_ok_and(|is_shown| *is_shown == Some(true))
    }

    /// Says how much is unread.
    pub async fn count(&self, count: u64) {
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        self.said.send_modify(|said| said.count = count);
    }

    /// Speaks this language from now on.
    pub async fn speak(&self, language: Language) {
        self.said.send_modify(|said| said.language = language);
    }
}

fn build(handle: &AppHandle, actions: mpsc::Sender<Action>) -> tauri::Result<TrayIcon> {
    // A full queue has enough to do.
    let ask = move |action| _ = actions.try_send(action);
    let ask_too = ask.clone();
    TrayIconBuilder::new()
        .show_menu_on_left_click(false)
        .on_menu_event(move |_, event| {
            if let Some((_, action)) = LINES.iter().find(|(id, _)| event.id == *id) {
                ask(*action);
            }
        })
        .on_tray_icon_event(move |_, event| {
            if let TrayIconEvent::Click {
                button: MouseButton::Left,
                button_state: MouseButtonState::Up,
                ..
            } = event
            {
                ask_too(Action::Open);
            }
        })
        .build(handle)
}

fn draw(icon: &TrayIcon, picture: &Picture, said: Said) -> tauri::Result<()> {
    let mut menu = MenuBuilder::new(icon.app_handle());
    for (id, action) in LINES {
        if action == Action::Quit {
            menu = menu.separator();
        }
        menu = menu.text(id, said.label(action));
    }
    icon.set_menu(Some(menu.build()?))?;
    let points = picture.with_count(SIDE.into(), said.count);
    icon.set_icon(Some(Image::new_owned(points, SIDE.into(), SIDE.into())))?;
    icon.set_tooltip(Some(format!("kukuri\n{}", said.unread()).trim_end()))
}
