//! A thread pool for slow work, such as reading from the disk or verifying many signatures.
//!
//! It never has more than [`THREADS`] threads. The runtime's own pool starts another thread
//! whenever all are busy, even if one is about to become free. Here a thread counts as free as soon
//! as it has its answer.

use std::{
    collections::VecDeque,
    io,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread,
};

use kukuri_ports::StoreError;
use tokio::sync::oneshot;

/// Enough for a screen, a command and two syncing peers.
pub(crate) const THREADS: usize = 4;

type Job = Box<dyn FnOnce() + Send>;

/// The pool. Threads start on demand. After the pool is dropped, they finish the remaining jobs and
/// end.
#[derive(Default)]
pub(crate) struct Threads {
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    has_changed: Condvar,
}

#[derive(Default)]
struct State {
    jobs: VecDeque<Job>,
    /// The number of jobs that are queued or running.
    unanswered: usize,
    started: usize,
    is_over: bool,
}

impl Threads {
    /// Runs `work` on the pool. It runs to its end even if the caller stops waiting.
    ///
    /// # Errors
    /// [`StoreError::Other`] if it panicked, or if the system has no thread for it.
    pub(crate) async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, StoreError> {
        let (reply, outcome) = oneshot::channel();
        let shared = self.shared.clone();
        let job = move || {
            let done = catch_unwind(AssertUnwindSafe(work));
            shared.state().unanswered -= 1;
            // A panic has already been printed. Dropping `reply` tells the caller about it.
            if let Ok(done) = done {
                // A caller that has gone does not want its answer.
                let _ = reply.send(done);
            }
        };
        self.hand_over(Box::new(job))
            .map_err(|error| StoreError::Other(Box::new(error)))?;
        outcome
            .await
            .map_err(|_| StoreError::Other("the work on the database panicked".into()))
    }

    fn hand_over(&self, job: Job) -> io::Result<()> {
        let mut state = self.shared.state();
        if state.unanswered >= state.started && state.started < THREADS {
            match start(self.shared.clone()) {
                Ok(()) => state.started += 1,
                // The existing threads will run the job.
                Err(error) if state.started > 0 => {
                    tracing::debug!(%error, "the database has fewer threads than it may");
                }
                Err(error) => return Err(error),
            }
        }
        state.unanswered += 1;
        state.jobs.push_back(job);
        self.shared.has_changed.notify_one();
        Ok(())
    }
}

impl Drop for Threads {
    fn drop(&mut self) {
        self.shared.state().is_over = true;
        self.shared.has_changed.notify_all();
    }
}

impl Shared {
    fn state(&self) -> MutexGuard<'_, State> {
        // No job runs under the lock.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The next job; `None` when no more will come.
    fn next(&self) -> Option<Job> {
        let mut state = self.state();
        loop {
            if let Some(job) = state.jobs.pop_front() {
                return Some(job);
            }
            if state.is_over {
                return None;
            }
            state = self
                .has_changed
                .wait(state)
                .unwrap_or_else(PoisonError::into_inner);
        }
    }
}

fn start(shared: Arc<Shared>) -> io::Result<()> {
    let work = move || {
        while let Some(job) = shared.next() {
            job();
        }
    };
    let thread = thread::Builder::new().name("kukuri-reader".to_owned());
    thread.spawn(work).map(|_| ())
}

#[cfg(test)]
mod tests {
    use std::{
        collections::HashSet,
        sync::{Barrier, mpsc},
    };

    use futures_util::future::join_all;

    use super::*;

    #[tokio::test]
    async fn a_thread_that_is_free_is_used_again() {
        let threads = Threads::default();
        let mut ids = HashSet::new();
        for _ in 0..100 {
            let id = threads.run(|| thread::current().id()).await;
            ids.insert(id.expect("it ran"));
        }
        assert_eq!(ids.len(), 1);
    }

    #[tokio::test]
    async fn all_of_them_work_at_once_and_no_more_are_started() {
        let threads = Threads::default();
        let together = Arc::new(Barrier::new(THREADS));
        let meet = || {
            let together = together.clone();
            threads.run(move || {
                together.wait();
                thread::current().id()
            })
        };
        let ids = join_all((0..THREADS * 5).map(|_| meet())).await;
        let ids: HashSet<_> = ids.into_iter().map(|id| id.expect("it ran")).collect();
        assert_eq!(ids.len(), THREADS);
    }

    #[tokio::test]
    async fn a_panic_is_an_error_and_costs_no_thread() {
        let threads = Threads::default();
        for _ in 0..THREADS * 2 {
            let failed = threads.run(|| panic!("on purpose")).await;
            assert!(matches!(failed, Err::<(), _>(StoreError::Other(_))));
        }
        assert_eq!(threads.run(|| 7).await.expect("it ran"), 7);
    }

    #[tokio::test]
    async fn they_end_with_their_owner() {
        let threads = Threads::default();
        let (alive, has_ended) = mpsc::channel::<()>();
        // Held by the thread itself, beyond the job.
        thread_local!(static HELD: std::cell::RefCell<Option<mpsc::Sender<()>>> = const { std::cell::RefCell::new(None) });
        let hold = move || HELD.with(|held| *held.borrow_mut() = Some(alive));
        threads.run(hold).await.expect("it ran");
        assert_eq!(has_ended.try_recv(), Err(mpsc::TryRecvError::Empty));
        drop(threads);
        assert_eq!(has_ended.recv(), Err(mpsc::RecvError));
    }
}
