//! QR codes on a terminal, for another device's camera.

use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use qrcode::{EcLevel, QrCode, render::unicode};

/// The text as a QR code, dark on light whatever the colours of the terminal.
///
/// # Errors
/// [`Code::TooLong`].
pub fn code(text: &str) -> Result<String, Failure> {
    // Upper case takes less room in a QR code, and the invite is not case-sensitive.
    let code = QrCode::with_error_correction_level(text.to_ascii_uppercase(), EcLevel::L);
    let code = code.map_err(|error| {
        Failure::new(
            Code::TooLong,
            words!("{error}", "長すぎて QR コードにできません"),
        )
    })?;
    let picture = code
        .render::<unicode::Dense1x2>()
        .dark_color(unicode::Dense1x2::Dark)
        .light_color(unicode::Dense1x2::Light)
        .build();
    // Black on white, line by line, so that nothing behind the picture is coloured.
    let lines = picture
        .lines()
        .map(|line| format!("\x1b[30;107m{line}\x1b[0m"));
    Ok(lines.collect::<Vec<_>>().join("\n"))
}
