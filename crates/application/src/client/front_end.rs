//! Limits what the page in the desktop window or in a browser may ask.
//!
//! The page shows the posts of strangers, so an attacker might find a way to run a script in it. It may therefore call
//! only the requests whose row in `request.rs` names it. It must never get a secret key, name a path on the disk, or
//! add a device to the account. Nor may it reach the topic that the user's devices share, because the entries there
//! make all of them join and leave topics.

use kukuri_domain::{TopicRef, topic::Visibility};
use serde_json::Value;

use super::{Client, Pending, Request, Way, redact_deleted};
use crate::{
    Code, Failure,
    catalogue::problems::{AttachmentProblem, BrowserProblem, FrontEndProblem},
    use_cases::{
        context::Local,
        lookup::scope::Scope,
        messages::{
            posts::{bookmarks::BookmarkQuery, read::ReadQuery, search::FindQuery},
            unread::inbox::InboxQuery,
        },
        values::EntryQuery,
    },
};

/// A front end that may call only the methods whose rows name it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FrontEnd {
    /// The page in the window of the desktop app.
    Window,
    /// The page in a signed-in browser. It may be on a phone that gets lost.
    Browser,
}

impl FrontEnd {
    fn may_call(self, name: &str) -> bool {
        let mut methods = Request::METHODS.iter();
        methods.any(|method| method.name == name && method.front_ends.contains(&self))
    }
}

/// A struct that holds all parameters of a request. It must say which topic it names, so that the topic can be checked.
pub(super) trait Query {
    fn topic(&self) -> Option<&TopicRef>;
}

impl Query for ReadQuery {
    fn topic(&self) -> Option<&TopicRef> {
        Some(&self.topic)
    }
}

impl Query for EntryQuery {
    fn topic(&self) -> Option<&TopicRef> {
        Some(&self.topic)
    }
}

impl Query for FindQuery {
    fn topic(&self) -> Option<&TopicRef> {
        self.topic.as_ref()
    }
}

impl Query for InboxQuery {
    fn topic(&self) -> Option<&TopicRef> {
        None
    }
}

impl Query for BookmarkQuery {
    fn topic(&self) -> Option<&TopicRef> {
        None
    }
}

impl Client {
    /// Makes a request for a front end, after checking that it may, and returns the answer as JSON.
    ///
    /// In moderated topics the answer shows only approved people. The text of deleted posts is removed.
    ///
    /// # Errors
    /// [`Code::Refused`] if the front end may not make it; those of the request's method.
    pub fn call_as(&self, front_end: FrontEnd, request: Request) -> Pending<'_, Value> {
        Box::pin(async move {
            self.check_request(front_end, &request).await?;
            let mut answer = self.in_scope(Scope::Circle).call(request).await?;
            redact_deleted(&mut answer);
            Ok(answer)
        })
    }

    pub(super) async fn check_request(
        &self,
        front_end: FrontEnd,
        request: &Request,
    ) -> Result<(), Failure> {
        let method = request.method();
        if !front_end.may_call(method) {
            let method = method.to_owned();
            return Err(match front_end {
                FrontEnd::Window => FrontEndProblem::MethodNotForWindow { method }.into(),
                FrontEnd::Browser => BrowserProblem::MethodNotForBrowser { method }.into(),
            });
        }
        // The files of a post are paths on the disk, with which the page could publish any file of the user's.
        if matches!(request, Request::Post { files, .. } if !files.is_empty()) {
            return Err(AttachmentProblem::PathFromWindow.into());
        }
        for topic in request.topics() {
            self.refuse_devices_topic(&topic).await?;
        }
        Ok(())
    }

    /// Fails if a front end has named the topic that the user's devices share.
    ///
    /// # Errors
    /// [`Code::Refused`] if it means the devices' topic; those of [`topic`](Self::topic) except
    /// [`Code::NotJoined`].
    pub fn refuse_devices_topic<'a>(&'a self, topic: &'a TopicRef) -> Pending<'a, ()> {
        Box::pin(async move {
            // If the topic is named by its full id and runs in this process, ask the engine, which needs no query.
            let running = match (&self.way, topic) {
                (Way::Local(Local::Running(node)), TopicRef::IdPrefix(digits)) => {
                    digits.parse().ok().and_then(|id| node.engine.topic(&id))
                }
                _ => None,
            };
            let is_meant = match (topic, running) {
                // Refuse the name even while there is no such topic. A pairing may found it before the request runs.
                (TopicRef::Name(name), _) => name.current().is_of_devices(),
                (_, Some(running)) => running.keys().is_of_devices(),
                (_, None) => match self.topic(topic).await {
                    Ok(view) => view.visibility == Visibility::Private && view.name.is_of_devices(),
                    Err(failure) if failure.code == Code::NotJoined => false,
                    Err(failure) => return Err(failure),
                },
            };
            if is_meant {
                Err(FrontEndProblem::DevicesTopic.into())
            } else {
                Ok(())
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_window_reaches_no_owner_key_and_adds_no_device() {
        for method in [
            "topic.owner_key",
            "topic.take_owner_key",
            "topic.forget_owner_key",
            "device.add",
        ] {
            assert!(Request::METHODS.iter().any(|row| row.name == method));
            assert!(!FrontEnd::Window.may_call(method), "{method}");
        }
        assert!(FrontEnd::Window.may_call("topic.members"));
    }

    #[test]
    fn a_browser_reaches_no_key_no_path_no_device_and_no_other_browser() {
        let areas = [
            "backup.",
            "device.",
            "export.",
            "pairing.",
            "operation.",
            "web.",
            "doctor",
        ];
        // These only name devices and topics.
        let lists = ["device.list", "backup.unsaved"];
        for row in Request::METHODS {
            let names_path = format!("{:?}", row.params).contains("\"path\"");
            let is_closed = (areas.iter().any(|area| row.name.starts_with(area))
                && !lists.contains(&row.name))
                || [
                    "topic.return",
                    "topic.return_alone",
                    "topic.admin",
                    "topic.erase",
                ]
                .contains(&row.name)
                || row.name.contains("owner_key")
                || names_path;
            let may_call = FrontEnd::Browser.may_call(row.name);
            assert!(!(is_closed && may_call), "{}", row.name);
            assert!(!may_call || FrontEnd::Window.may_call(row.name));
        }
        assert!(FrontEnd::Browser.may_call("topic.invite"));
    }
}
