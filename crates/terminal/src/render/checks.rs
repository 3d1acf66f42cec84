//! The lines of `kukuri doctor`, and the last ones of `kukuri explain`.
//!
//! Must never decide what is wrong: the checks have done that.

use kukuri_application::{
    catalogue::causes::Conclusion,
    views::{CheckResult, CheckView, ChecksView},
};

use super::words::check_name;
use crate::{
    language::{self, say},
    text,
};

/// Renders a check on one line: its result, its name and its finding.
pub fn check(check: &CheckView) -> String {
    let mark = match check.result {
        CheckResult::Ok => say!("ok", "正常"),
        CheckResult::Warn => say!("warn", "注意"),
        CheckResult::Fails => say!("fails", "異常"),
        CheckResult::Skipped => "-".to_owned(),
    };
    format!(
        "{}{}{}",
        text::padded(&mark, 7),
        text::padded(&check_name(check.name), 20),
        text::one_line(&language::finding(check))
    )
}

/// Renders the last lines, with the problem and its remedy.
pub fn conclusion(found: &ChecksView) -> Vec<String> {
    let lines = cause(&found.conclusion);
    let has_warning = found.checks.iter().any(|it| it.result == CheckResult::Warn);
    if !lines.is_empty() {
        lines
    } else if has_warning {
        vec![say!(
            "nothing fails, but see the warnings above",
            "異常はありませんが、上の注意を確認してください"
        )]
    } else {
        vec![say!("nothing is wrong", "問題はありません")]
    }
}

/// Renders the problem and its remedy. Empty if there is no problem.
pub(super) fn cause(found: &Conclusion) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(cause) = language::cause(found) {
        lines.push(say!("cause  {cause}", "原因   {cause}", cause = cause));
    }
    if let Some(remedy) = language::remedy(found) {
        lines.push(say!("do     {remedy}", "対処   {remedy}", remedy = remedy));
    }
    lines
}

#[cfg(test)]
mod tests {
    use kukuri_application::{
        catalogue::{
            causes::{Cause, Diagnosis},
            findings::Finding,
            problems::NodeRemedy,
        },
        views::CheckName,
    };

    use super::*;
    use crate::language::in_japanese;

    fn view(name: CheckName, result: CheckResult, finding: Finding) -> CheckView {
        CheckView::new(name, result, finding, 1)
    }

    #[test]
    fn a_check_is_a_line() {
        let lan = view(CheckName::Lan, CheckResult::Ok, Finding::MulticastWorks);
        assert_eq!(check(&lan), "ok     LAN                 multicast works");
        let words = Finding::Failed {
            code: "unexpected".to_owned(),
            text: "x\u{1b}y".to_owned(),
        };
        let node = view(CheckName::Node, CheckResult::Skipped, words);
        assert_eq!(check(&node), "-      node                x\\x1by");
        let silent = Finding::DhtSilent {
            asked: 4,
            secs: 5,
            why: None,
        };
        let dht = view(CheckName::Dht, CheckResult::Fails, silent);
        in_japanese(|| {
            assert!(check(&dht).starts_with("異常   DHT  "), "{}", check(&dht));
            assert!(check(&dht).contains("応答なし"), "{}", check(&dht));
        });
    }

    #[test]
    fn the_last_lines_say_what_to_do() {
        let mut found = ChecksView::default();
        assert_eq!(conclusion(&found), ["nothing is wrong"]);
        found.checks = vec![view(
            CheckName::Node,
            CheckResult::Warn,
            Finding::NodeKilled,
        )];
        assert_eq!(
            conclusion(&found),
            ["nothing fails, but see the warnings above"]
        );
        found.conclusion.cause = Some("the keys cannot be read".to_owned());
        found.conclusion.remedy = Some("try again".to_owned());
        let lines = ["cause  the keys cannot be read", "do     try again"];
        assert_eq!(conclusion(&found), lines);
    }

    #[test]
    fn the_remedy_of_a_failure_gets_its_command() {
        let cause = Cause::Keys;
        let advice = Some(Box::new(NodeRemedy::CloseOtherProgram.into()));
        let mut found = Conclusion::of([Diagnosis { cause, advice }]);
        language::add_command(&mut found);
        let remedy = "do     close that program, or use another profile with --profile NAME";
        assert_eq!(super::cause(&found)[1], remedy);
        let lines = [
            "原因   鍵が読めません。鍵がないとノードは起動しません",
            "対処   そのプログラムを終了してください。--profile NAME で別のプロファイルも使えます",
        ];
        in_japanese(|| assert_eq!(super::cause(&found), lines));
        assert_eq!(found.remedy_words.expect("words").en, "close that program");
    }
}
