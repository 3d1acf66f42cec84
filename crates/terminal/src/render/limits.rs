//! The warnings of a public topic that has reached a limit.

use kukuri_application::views::{LimitsView, TopicView};
use kukuri_domain::TopicName;

use crate::language::say;

/// Returns a line for each limit that a topic has reached, and in a community one about the
/// messages of approved people.
pub(super) fn of_topic(topic: &TopicView) -> Vec<String> {
    let mut lines = reached(topic.limits);
    if topic.founder.is_some() && topic.limits.is_some_and(|it| !it.is_circle_flooded) {
        lines.push(say!(
            "the messages and names of approved people still arrive",
            "承認された人のメッセージと名前は、引き続き届きます"
        ));
    }
    lines
}

fn reached(limits: Option<LimitsView>) -> Vec<String> {
    let mut lines = Vec::new();
    if limits.is_some_and(|limits| limits.is_flooded || limits.is_circle_flooded) {
        lines.push(say!(
            "too much came at once, so kukuri takes nothing from others for up to 20 minutes; if this happens often, raise storage.topic_bytes_max or use a private topic",
            "一度に大量に届いたため、最長 20 分ほど、ほかの人からの受信を止めています。たびたび起きるときは、storage.topic_bytes_max を増やすか、非公開トピックを使ってください"
        ));
    }
    if limits.is_some_and(|limits| limits.is_full) {
        lines.push(say!(
            "the topic is full, so kukuri takes messages from others, but no values or profiles; raise storage.topic_bytes_max above their size or use a private topic",
            "トピックがいっぱいのため、ほかの人のメッセージは受け取りますが、値とプロフィールは受け取りません。storage.topic_bytes_max をその合計より大きくするか、非公開トピックを使ってください"
        ));
    }
    lines
}

/// Returns a warning for each limit that a topic has reached, for standard error.
pub fn limit_warnings(topic: &TopicName, limits: Option<LimitsView>) -> Vec<String> {
    let warning = |line: String| {
        say!(
            "warning: #{topic}: {line}",
            "警告: #{topic}: {line}",
            topic = topic,
            line = line
        )
    };
    reached(limits).into_iter().map(warning).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_limit_has_its_line_with_advice() {
        let birds = "birds".parse().expect("a name");
        let lines =
            |is_flooded, is_full| limit_warnings(&birds, LimitsView::reached(is_flooded, is_full));
        assert_eq!(lines(false, false), [""; 0]);
        let both = lines(true, true);
        assert_eq!(both, [lines(true, false), lines(false, true)].concat());
        assert!(both[0].starts_with("warning: #birds: too much came at once"));
        assert!(both[1].starts_with("warning: #birds: the topic is full"));
    }
}
