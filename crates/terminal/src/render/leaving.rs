//! What leaving a private topic costs, and the topics that were left.

use kukuri_application::views::{LeavePreview, LeftTopicView};
use kukuri_domain::TopicName;

use crate::language::say;

/// What the owner or the last admin hears before leaving.
pub fn losses(topic: &TopicName, preview: &LeavePreview) -> String {
    let mut lines = vec![match preview.is_owner {
        true => say!("You own #{topic}.", topic = topic),
        false => say!("You are the last admin of #{topic}.", topic = topic),
    }];
    lines.push(if preview.others == 0 {
        say!("Nobody else is in it, so nobody can let you in again.")
    } else if preview.is_last_admin {
        say!("Without you, none of the others can invite or remove anybody.")
    } else {
        say!("Without you, none of the others can name or remove an admin.")
    });
    if preview.others > 0 && preview.is_last_admin && preview.has_owner_key {
        lines.push(say!(
            "To name an admin before you leave: kukuri topic admin add TOPIC PERSON"
        ));
    }
    if preview.has_owner_key {
        lines.push(say!(
            "The owner key stays on this device. To keep it or pass it on: kukuri topic owner TOPIC --to FILE"
        ));
    } else if preview.is_owner {
        lines.push(say!(
            "The owner key is not on this device, and stays where it is."
        ));
    }
    lines.join("\n")
}

/// `kukuri topic list --left`
pub fn list(left: &[LeftTopicView]) -> String {
    if left.is_empty() {
        return say!("you have left no private topic");
    }
    let line = |topic: &LeftTopicView| {
        let named = format!("id:{}  #{}", topic.id.short(), topic.name);
        match topic.has_owner_key {
            true => say!("{topic}  (the owner key is on this device)", topic = named),
            false => named,
        }
    };
    left.iter().map(line).collect::<Vec<_>>().join("\n")
}
