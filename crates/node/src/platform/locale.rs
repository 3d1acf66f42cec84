//! The language that the user has chosen for programs.

use std::ffi::OsString;

use kukuri_domain::language::Language;

/// The language by `LC_ALL`, then `LC_MESSAGES`, then `LANG`, and on Windows then by the display language.
pub fn preferred_language() -> Language {
    let locale = of_variables(|name| std::env::var_os(name));
    #[cfg(windows)]
    let locale = locale.or_else(sys_locale::get_locale);
    match locale {
        Some(locale) if locale.starts_with("ja") => Language::Japanese,
        _ => Language::English,
    }
}

fn of_variables(variable: impl Fn(&str) -> Option<OsString>) -> Option<String> {
    let values = ["LC_ALL", "LC_MESSAGES", "LANG"]
        .into_iter()
        .filter_map(variable);
    // As for every program, an empty variable is none.
    let mut values = values.map(|value| value.to_string_lossy().into_owned());
    values.find(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_variable_with_a_value_decides() {
        for (all, messages, lang, expected) in [
            ("", "", "ja_JP.UTF-8", Some("ja_JP.UTF-8")),
            ("", "en_GB", "ja_JP", Some("en_GB")),
            ("C", "ja", "ja", Some("C")),
            ("", "", "", None),
        ] {
            let found = of_variables(|name| match name {
                "LC_ALL" => Some(all.into()),
                "LC_MESSAGES" => Some(messages.into()),
                _ => Some(lang.into()),
            });
            assert_eq!(found.as_deref(), expected);
        }
        assert_eq!(of_variables(|_| None), None);
    }
}
