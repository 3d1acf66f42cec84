//! The queue in which look-ups wait for a slot.
//!
//! Few look-ups run at a time, so that each gets its datagrams soon and finishes. The foreground
//! goes first, and there the latest request: it is the topic that somebody has just opened.

use std::collections::VecDeque;
use std::sync::Arc;

use kukuri_ports::Priority;
use n0_mainline::Id;
use parking_lot::Mutex;
use tokio::sync::oneshot;

/// Look-ups that run at a time.
const RUNNING_MAX: usize = 32;

/// Background look-ups start only while fewer run. So many use up the budget.
const BACKGROUND_BELOW: usize = 16;

/// Hands out the slots; cloning it is cheap.
#[derive(Debug, Clone, Default)]
pub(super) struct Queue(Arc<Mutex<State>>);

#[derive(Debug, Default)]
struct State {
    /// The targets of the running look-ups.
    running: Vec<Id>,
    waiting: VecDeque<Waiter>,
}

#[derive(Debug)]
struct Waiter {
    target: Id,
    priority: Priority,
    slot: oneshot::Sender<Slot>,
}

/// The right to run one look-up. Dropping it admits the next.
#[derive(Debug)]
pub(super) struct Slot {
    queue: Queue,
    target: Id,
}

impl Queue {
    /// Waits for a slot. Dropping the future leaves the queue.
    pub(super) async fn acquire(&self, target: Id, priority: &Priority) -> Slot {
        let (slot, acquired) = oneshot::channel();
        self.0.lock().waiting.push_back(Waiter {
            target,
            priority: priority.clone(),
            slot,
        });
        self.admit();
        acquired.await.expect("the queue drops no live waiter")
    }

    /// Whether a look-up of this priority would have to wait.
    pub(super) fn is_full_for(&self, priority: &Priority) -> bool {
        let limit = if priority.is_foreground() {
            RUNNING_MAX
        } else {
            BACKGROUND_BELOW
        };
        self.0.lock().running.len() >= limit
    }

    fn admit(&self) {
        loop {
            let Some(waiter) = self.0.lock().pop_next() else {
                return;
            };
            let slot = Slot {
                queue: self.clone(),
                target: waiter.target,
            };
            // If the waiter has just left, the slot drops and frees itself.
            let _ = waiter.slot.send(slot);
        }
    }
}

impl State {
    /// Takes the waiter that may run now, and counts it as running.
    fn pop_next(&mut self) -> Option<Waiter> {
        if self.running.len() >= RUNNING_MAX {
            return None;
        }
        self.waiting.retain(|waiter| !waiter.slot.is_closed());
        let is_crowded = self.running.len() >= BACKGROUND_BELOW;
        // After a look-up of the same target, only the nearest nodes need asking.
        let is_new = |waiter: &Waiter| !self.running.contains(&waiter.target);
        let foreground = |w: &Waiter| w.priority.is_foreground() && (!is_crowded || is_new(w));
        let background = |w: &Waiter| !is_crowded && is_new(w);
        let index = self.waiting.iter().rposition(foreground);
        let index = index.or_else(|| self.waiting.iter().position(background))?;
        let waiter = self.waiting.remove(index)?;
        self.running.push(waiter.target);
        Some(waiter)
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut state = self.queue.0.lock();
        if let Some(index) = state.running.iter().position(|id| *id == self.target) {
            state.running.swap_remove(index);
        }
        drop(state);
        self.queue.admit();
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use futures_util::FutureExt as _;

    use super::super::contact::contact;
    use super::*;

    fn fill(queue: &Queue, priority: &Priority) -> Vec<Slot> {
        let slots = (100..).map(|n| queue.acquire(contact(n).id, priority).now_or_never());
        slots.map_while(|slot| slot).collect()
    }

    #[test]
    fn a_topic_that_somebody_opens_overtakes_the_background() {
        let queue = Queue::default();
        let opened = Priority::background();
        let idle = Priority::background();
        let mut running = fill(&queue, &idle);
        assert_eq!(running.len(), BACKGROUND_BELOW);
        let mut first = pin!(queue.acquire(contact(1).id, &idle));
        let mut second = pin!(queue.acquire(contact(2).id, &opened));
        assert!((&mut first).now_or_never().is_none() && (&mut second).now_or_never().is_none());

        opened.set_foreground(true);
        running.pop();
        let slot = second.now_or_never().expect("it overtook");
        assert!((&mut first).now_or_never().is_none());
        drop(slot);
        assert!(first.now_or_never().is_some());
    }

    #[test]
    fn the_latest_in_the_foreground_goes_first() {
        let queue = Queue::default();
        let priority = Priority::foreground();
        let mut running = fill(&queue, &priority);
        assert_eq!(running.len(), RUNNING_MAX);
        let mut waiting = [1, 2].map(|n| Box::pin(queue.acquire(contact(n).id, &priority)));
        assert!(waiting.iter_mut().all(|slot| slot.now_or_never().is_none()));
        running.pop();
        let slots = waiting.each_mut().map(|slot| slot.now_or_never());
        assert!(matches!(slots, [None, Some(_)]));
    }

    #[test]
    fn the_background_waits_for_a_lookup_of_the_same_target() {
        let queue = Queue::default();
        let priority = Priority::background();
        let running = queue.acquire(contact(1).id, &priority).now_or_never();
        let mut same = pin!(queue.acquire(contact(1).id, &priority));
        assert!((&mut same).now_or_never().is_none());
        drop(running.expect("the queue was empty"));
        assert!(same.now_or_never().is_some());
    }
}
