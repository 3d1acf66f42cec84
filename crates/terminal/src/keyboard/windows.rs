//! Key presses from the input records of the Windows console
//! (<https://learn.microsoft.com/en-us/windows/console/key-event-record-str>).
//!
//! Must never drop a character: it may be part of a passphrase. crossterm's own reader drops emoji, because it pairs
//! the press of a surrogate with its release. It also reports AltGr as Ctrl, and an Alt code as a release.

use std::{io, time::Duration};

use crossterm::{
    event::{Event, KeyCode, KeyEvent, KeyModifiers},
    terminal,
};
use crossterm_winapi::{Console, Handle, InputRecord};

/// The virtual-key code of Alt. Its release carries the character of an Alt code.
const VK_MENU: u16 = 0x12;

/// Waits for a key press, or for a new size of the window.
pub(crate) fn read() -> io::Result<Event> {
    Ok(read_within(None)?.expect("there is no timeout"))
}

/// Like [`read`], but returns `None` if nothing arrives within `timeout`.
pub(crate) fn read_within(timeout: Option<Duration>) -> io::Result<Option<Event>> {
    let console = Console::from(Handle::current_in_handle()?);
    let has_input = || {
        console
            .number_of_console_input_events()
            .map(|count| count > 0)
    };
    let mut decoder = Decoder::default();
    while super::comes_within(timeout, has_input)? {
        let event = match console.read_single_input_event()? {
            InputRecord::KeyEvent(key) => {
                let modifiers = KeyModifiers::from(&key.control_key_state);
                let key = decoder.push(key.key_down, key.virtual_key_code, key.u_char, modifiers);
                key.map(Event::Key)
            }
            InputRecord::WindowBufferSizeEvent(_) => {
                let (columns, rows) = terminal::size()?;
                Some(Event::Resize(columns, rows))
            }
            _ => None,
        };
        if event.is_some() {
            return Ok(event);
        }
    }
    Ok(None)
}

#[derive(Default)]
struct Decoder {
    high_surrogate: Option<u16>,
}

impl Decoder {
    /// Takes a record with its UTF-16 unit, and returns the key press that it completes.
    fn push(
        &mut self,
        is_down: bool,
        virtual_key: u16,
        unit: u16,
        modifiers: KeyModifiers,
    ) -> Option<KeyEvent> {
        if !is_down && virtual_key != VK_MENU {
            return None;
        }
        if let Some(code) = named_key(virtual_key) {
            // With Alt alone, these are the digits of an Alt code while Num Lock is off.
            return (unit != 0 || modifiers != KeyModifiers::ALT)
                .then(|| KeyEvent::new(code, modifiers));
        }
        match unit {
            0x01..=0x1A => {
                let letter = char::from(b'a' + unit as u8 - 1);
                Some(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::CONTROL))
            }
            0x00 | 0x1B..=0x1F => None,
            0xD800..=0xDBFF => {
                self.high_surrogate = Some(unit);
                None
            }
            // The keyboard layout has applied the modifiers already.
            _ => char::decode_utf16(self.high_surrogate.take().into_iter().chain([unit]))
                .find_map(Result::ok)
                .map(|c| KeyCode::Char(c).into()),
        }
    }
}

/// See <https://learn.microsoft.com/en-us/windows/win32/inputdev/virtual-key-codes>.
fn named_key(virtual_key: u16) -> Option<KeyCode> {
    Some(match virtual_key {
        0x08 => KeyCode::Backspace,
        0x09 => KeyCode::Tab,
        0x0D => KeyCode::Enter,
        0x1B => KeyCode::Esc,
        0x21 => KeyCode::PageUp,
        0x22 => KeyCode::PageDown,
        0x23 => KeyCode::End,
        0x24 => KeyCode::Home,
        0x25 => KeyCode::Left,
        0x26 => KeyCode::Up,
        0x27 => KeyCode::Right,
        0x28 => KeyCode::Down,
        0x2E => KeyCode::Delete,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use KeyCode::{Char, Enter, Left};

    use super::*;

    const NONE: KeyModifiers = KeyModifiers::NONE;
    const CONTROL: KeyModifiers = KeyModifiers::CONTROL;
    const ALT: KeyModifiers = KeyModifiers::ALT;

    #[test]
    fn a_press_and_its_release_are_one_key() {
        for (virtual_key, text, modifiers, expected) in [
            (0x41, "a", NONE, Char('a').into()),
            (0, "猫", NONE, Char('猫').into()),
            (0, "😀", NONE, Char('😀').into()),
            // AltGr and Q on a German keyboard.
            (0x51, "@", CONTROL | ALT, Char('@').into()),
            (0x43, "\x03", CONTROL, KeyEvent::new(Char('c'), CONTROL)),
            (0x0D, "\r", NONE, Enter.into()),
            (0x25, "\0", CONTROL, KeyEvent::new(Left, CONTROL)),
        ] {
            let mut decoder = Decoder::default();
            let keys = text.encode_utf16().flat_map(|unit| {
                [true, false].map(|is_down| decoder.push(is_down, virtual_key, unit, modifiers))
            });
            assert_eq!(Vec::from_iter(keys.flatten()), [expected], "{text:?}");
        }
    }

    #[test]
    fn an_alt_code_is_typed_when_alt_is_released() {
        let mut decoder = Decoder::default();
        for virtual_key in [VK_MENU, 0x61, 0x25] {
            assert_eq!(decoder.push(true, virtual_key, 0, ALT), None);
        }
        assert_eq!(
            decoder.push(false, VK_MENU, 0xE9, NONE),
            Some(Char('é').into())
        );
    }
}
