//! What views say in English and as data, in the user's language.
//!
//! A node of another version may have said no data, or such as this program does not know: then it
//! stays English.

use kukuri_application::{
    catalogue::{causes::Conclusion, findings::Finding},
    views::{AttemptView, CheckView, SourceView, Standing},
};

use super::is_japanese;
use crate::{profile_flags::ProfileFlags, remedies};

/// Why an attempt of discovery ended as it did.
pub fn detail(attempt: &AttemptView) -> String {
    said(&attempt.detail, attempt.reason.as_ref(), |why| {
        why.words().ja
    })
}

/// Where a source of members stands.
pub fn source_state(source: &SourceView) -> String {
    said(&source.state, source.reasons.as_ref(), |reasons| {
        reasons.state.words().ja
    })
}

/// What came of asking a source of members.
pub fn source_result(source: &SourceView) -> String {
    said(&source.result, source.reasons.as_ref(), |reasons| {
        let result: Vec<String> = reasons.result.iter().map(|why| why.words().ja).collect();
        if result.is_empty() {
            source.result.clone()
        } else {
            result.join("; ")
        }
    })
}

/// What a check found.
pub fn finding(check: &CheckView) -> String {
    said(&check.detail, check.finding.as_ref(), |finding| {
        let words = finding.words();
        match finding {
            // The Japanese wording only explains the code, so append the original text.
            Finding::Failed { text, .. } => format!("{} ({text})", words.ja),
            _ => words.ja,
        }
    })
}

/// Returns the cause of the problem that the checks found, if there is one.
pub fn cause(found: &Conclusion) -> Option<String> {
    let english = found.cause.as_deref()?;
    Some(said(english, found.diagnosis.as_ref(), |diagnosis| {
        diagnosis.cause.words().ja
    }))
}

/// Returns the remedy for that problem.
pub fn remedy(found: &Conclusion) -> Option<String> {
    let english = found.remedy.as_deref()?;
    let remedy = said(
        english,
        found.diagnosis.as_ref(),
        |diagnosis| match &diagnosis.advice {
            Some(advice) => remedies::hint(advice, ProfileFlags::NONE).ja,
            None => diagnosis.cause.remedy_with_command().ja,
        },
    );
    Some(ProfileFlags::of_process().add_to(&remedy))
}

/// Adds the terminal's command to the English remedy of a check that met a failure. It names no
/// profile, because it goes into reports too.
pub fn add_command(found: &mut Conclusion) {
    if let Some(advice) = found
        .diagnosis
        .as_ref()
        .and_then(|found| found.advice.as_deref())
    {
        found.remedy = Some(remedies::hint(advice, ProfileFlags::NONE).en);
    }
}

/// Whether this device belongs to a private topic.
pub fn standing(standing: Standing) -> String {
    if is_japanese() {
        standing.words().ja
    } else {
        standing.to_string()
    }
}

fn said<T>(english: &str, data: Option<&T>, japanese: impl FnOnce(&T) -> String) -> String {
    match data {
        Some(data) if is_japanese() => japanese(data),
        _ => english.to_owned(),
    }
}
