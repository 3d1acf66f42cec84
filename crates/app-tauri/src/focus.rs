//! Whether the window has the keyboard, as its events say.
//!
//! On Windows, `is_focused` is false while the web view inside the window has the keyboard. Tauri's events
//! follow the web view there.

use std::sync::atomic::{AtomicBool, Ordering};

use tauri::WindowEvent;

/// The last word of the window's events.
#[derive(Default)]
pub struct Focus(AtomicBool);

impl Focus {
    /// Takes note of an event of the window.
    pub fn on_event(&self, event: &WindowEvent) {
        if let WindowEvent::Focused(has_focus) = event {
            self.0.store(*has_focus, Ordering::Relaxed);
        }
    }

    /// Whether the window or its web view has the keyboard.
    pub fn is_inside(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_focus_stays_until_an_event_takes_it() {
        let focus = Focus::default();
        assert!(!focus.is_inside());
        for (event, expected) in [
            (WindowEvent::Focused(true), true),
            (WindowEvent::Moved((1, 2).into()), true),
            (WindowEvent::Focused(false), false),
        ] {
            focus.on_event(&event);
            assert_eq!(focus.is_inside(), expected);
        }
    }
}
