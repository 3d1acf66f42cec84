//! Joins the waiting requests of many file transfers into one frame, and splits the answer among them.
//!
//! An `Ask` asks a member which pieces it has of some files, and a `Got` tells it that files have arrived. Both can
//! name many files. Must never delay a request to fill a batch, nor give a caller the state of another caller's file.

use std::collections::VecDeque;

use kukuri_domain::{limits::FILES_PER_ASK_MAX, wire::FileFrame};
use tokio::sync::oneshot;

use super::{Answer, PendingRequest};

/// The callers who wait for the answer to one frame, each with the number of files that it has named.
pub(super) struct Waiters(Vec<(oneshot::Sender<Answer>, usize)>);

/// Takes the first waiting request. If it is an `Ask` or a `Got`, the others of its kind are merged in while they fit.
pub(super) fn take(waiting: &mut VecDeque<PendingRequest>) -> Option<(FileFrame, Waiters)> {
    let PendingRequest { mut request, reply } = waiting.pop_front()?;
    let named = match &request {
        FileFrame::Ask(files) | FileFrame::Got(files) => files.len(),
        _ => return Some((request, Waiters(vec![(reply, 0)]))),
    };
    let mut waiters = vec![(reply, named)];
    for pending in std::mem::take(waiting) {
        match (&mut request, &pending.request) {
            (FileFrame::Ask(files), FileFrame::Ask(more))
            | (FileFrame::Got(files), FileFrame::Got(more))
                if files.len() + more.len() <= FILES_PER_ASK_MAX =>
            {
                files.extend_from_slice(more);
                waiters.push((pending.reply, more.len()));
            }
            _ => waiting.push_back(pending),
        }
    }
    Some((request, Waiters(waiters)))
}

impl Waiters {
    /// Splits a `State`, which has one item for each file, among the callers. Any other answer goes to each unchanged.
    pub(super) fn answer(self, mut answer: Answer) {
        let Self(mut waiters) = self;
        let named: usize = waiters.iter().map(|(_, files)| files).sum();
        if let FileFrame::State(states) = &mut answer.frame
            && states.len() != named
        {
            // The member has sent the wrong number of items. Give each caller none, so that each sees the error.
            states.clear();
        }
        while let Some((reply, files)) = waiters.pop() {
            if waiters.is_empty() {
                // The caller may have been cancelled.
                let _ = reply.send(answer);
                return;
            }
            let frame = match &mut answer.frame {
                FileFrame::State(states) => {
                    FileFrame::State(states.split_off(states.len().saturating_sub(files)))
                }
                other => other.clone(),
            };
            // As above.
            let _ = reply.send(Answer { frame, ..answer });
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{
        FileId, PeerId,
        file::FileHash,
        wire::{FileRefusal, FileState},
    };

    use super::{FileFrame::*, *};

    fn files(numbers: std::ops::Range<u8>) -> Vec<FileId> {
        let file = |n| FileId::new(FileHash([n; 32]), 1).expect("a file");
        numbers.map(file).collect()
    }

    fn states(numbers: std::ops::Range<u8>) -> FileFrame {
        let state = |n| FileState {
            holders: vec![PeerId([n; 32])],
            ..FileState::default()
        };
        State(numbers.map(state).collect())
    }

    fn calls(
        requests: Vec<FileFrame>,
    ) -> (VecDeque<PendingRequest>, Vec<oneshot::Receiver<Answer>>) {
        let pending = |request| {
            let (reply, answer) = oneshot::channel();
            (PendingRequest { request, reply }, answer)
        };
        requests.into_iter().map(pending).unzip()
    }

    #[test]
    fn requests_of_a_kind_are_joined_as_far_as_they_fit() {
        let (mut waiting, _answers) = calls(vec![
            Ask(files(0..1)),
            Got(files(0..1)),
            Keep(files(0..1)),
            Ask(files(100..164)),
            Ask(files(1..64)),
            Got(files(1..2)),
            Keep(files(1..2)),
        ]);
        let sent = std::iter::from_fn(|| take(&mut waiting)).map(|(request, _)| request);
        let expected = [
            Ask(files(0..64)),
            Got(files(0..2)),
            Keep(files(0..1)),
            Ask(files(100..164)),
            Keep(files(1..2)),
        ];
        assert_eq!(Vec::from_iter(sent), expected);
    }

    #[test]
    fn each_caller_gets_its_part_of_the_answer() {
        let busy = Refuse(FileRefusal::Busy);
        for (frame, expected) in [
            (states(0..3), [states(0..1), states(1..3)]),
            (states(0..2), [states(0..0), states(0..0)]),
            (busy.clone(), [busy.clone(), busy.clone()]),
        ] {
            let (mut waiting, answers) = calls(vec![Ask(files(0..1)), Ask(files(1..3))]);
            let (_, waiters) = take(&mut waiting).expect("a request");
            let route = crate::ports::Route::Direct;
            waiters.answer(Answer { frame, route });
            let answers = answers.into_iter();
            let got = answers.map(|mut answer| answer.try_recv().expect("answered").frame);
            assert_eq!(Vec::from_iter(got), expected);
        }
    }
}
