//! What a front end that shows the posts of strangers may ask.
//!
//! Such a front end may be taken over. It must never get a key or let a device in.

use serde_json::Value;

use super::{Client, Request};
use crate::{Code, Failure};

/// A front end that may call only the methods whose rows name it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FrontEnd {
    /// The page in the window of the desktop app.
    Window,
}

impl FrontEnd {
    fn may_call(self, name: &str) -> bool {
        let mut methods = Request::METHODS.iter();
        methods.any(|method| method.name == name && method.front_ends.contains(&self))
    }
}

impl Client {
    /// Makes a request for a front end, and returns the answer as JSON.
    ///
    /// # Errors
    /// [`Code::Refused`] if the front end may not make it; those of the request's method.
    pub async fn call_as(&self, front_end: FrontEnd, request: Request) -> Result<Value, Failure> {
        let method = request.method();
        if !front_end.may_call(method) {
            let message = format!("the window may not call {method}");
            return Err(Failure::new(Code::Refused, message));
        }
        self.call(request).await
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
}
