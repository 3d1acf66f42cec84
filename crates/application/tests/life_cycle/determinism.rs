//! Runs a future so that equal seeds give equal runs.
//!
//! Three things vary between runs of the product: the time, the system's entropy, and the moment at which
//! blocking work ends. Tokio's paused clock fixes the first, and this file the other two. The product needs
//! no switch for any of them.

use std::{
    panic::resume_unwind,
    sync::{Arc, Condvar, Mutex, MutexGuard, OnceLock, PoisonError},
    thread,
    time::Duration,
};

use tokio::{
    runtime::Builder,
    time::{Instant, sleep_until},
};

/// The futures of the use cases are large in a debug build.
const STACK_BYTES: usize = 32 << 20;

/// Runs `work` on a new thread with paused time. `prepare` runs first on each thread that takes part.
pub fn run_seeded<T: Send>(
    seed: u64,
    prepare: impl Fn() + Send + Sync + 'static,
    work: impl AsyncFnOnce() -> T + Send,
) -> T {
    let run = move || {
        entropy::seed(seed, 0);
        prepare();
        let gate = Arc::new(Gate::default());
        let [spawned, started, stopped, parked] = [(); 4].map(|()| gate.clone());
        let runtime = Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .max_blocking_threads(1)
            .thread_keep_alive(Duration::ZERO)
            .thread_name_fn(move || {
                spawned.lock().has_worker = true;
                "blocking".to_owned()
            })
            .on_thread_start(move || {
                entropy::seed(seed, started.wait_for_turn());
                prepare();
            })
            .on_thread_stop(move || stopped.end_turn())
            .on_thread_park(move || parked.give_turn())
            .build()
            .expect("a runtime");
        let _opened_before_the_runtime_ends = OpenOnDrop(gate);
        runtime.block_on(async {
            align_clock().await;
            work().await
        })
    };
    thread::scope(|scope| {
        let thread = thread::Builder::new().stack_size(STACK_BYTES);
        let thread = thread.spawn_scoped(scope, run).expect("a thread");
        thread.join().unwrap_or_else(|panic| resume_unwind(panic))
    })
}

/// The engine rounds long timers to a grid that all runtimes of a process share, and that begins in the first
/// run. Each later run starts a whole number of seconds after that one, so at the same point of the grid.
async fn align_clock() {
    static FIRST_RUN: OnceLock<Instant> = OnceLock::new();
    if FIRST_RUN.set(Instant::now()).is_err()
        && let Some(first) = FIRST_RUN.get()
    {
        // The first run's paused clock was ahead of the real one when the grid began.
        sleep_until(*first + Duration::from_secs(first.elapsed().as_secs() + 600)).await;
    }
}

/// Lets the blocking thread run only while all tasks are idle, and no task until it has finished.
#[derive(Default)]
struct Gate {
    state: Mutex<GateState>,
    changed: Condvar,
}

#[derive(Default)]
struct GateState {
    has_worker: bool,
    is_open: bool,
    is_over: bool,
    turns: u64,
}

impl Gate {
    fn lock(&self) -> MutexGuard<'_, GateState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the number of the turn, from 1.
    fn wait_for_turn(&self) -> u64 {
        let is_shut = |state: &mut GateState| !state.is_open && !state.is_over;
        let state = self.changed.wait_while(self.lock(), is_shut);
        state.unwrap_or_else(PoisonError::into_inner).turns
    }

    fn end_turn(&self) {
        let mut state = self.lock();
        (state.has_worker, state.is_open) = (false, false);
        self.changed.notify_all();
    }

    fn give_turn(&self) {
        let mut state = self.lock();
        if state.has_worker {
            state.is_open = true;
            state.turns += 1;
            self.changed.notify_all();
            drop(self.changed.wait_while(state, |state| state.has_worker));
        }
    }
}

/// A runtime that ends waits for its blocking thread.
struct OpenOnDrop(Arc<Gate>);

impl Drop for OpenOnDrop {
    fn drop(&mut self) {
        self.0.lock().is_over = true;
        self.0.changed.notify_all();
    }
}

/// Replaces libc's `getrandom` in this test program. Keys, nonces, `rand::rng`, the order of a `HashMap`
/// and the branch that `select!` polls first all come from it.
#[expect(unsafe_code, reason = "it defines a function of libc")]
mod entropy {
    use std::{cell::RefCell, fs::File, io::Read as _};

    use blake3::{Hasher, OutputReader};

    thread_local! {
        static STREAM: RefCell<Option<OutputReader>> = const { RefCell::new(None) };
    }

    /// Gives this thread its own stream of bytes.
    pub fn seed(seed: u64, turn: u64) {
        let mut hasher = Hasher::new();
        hasher.update(&seed.to_le_bytes());
        hasher.update(&turn.to_le_bytes());
        STREAM.set(Some(hasher.finalize_xof()));
    }

    /// # Safety
    /// `buffer` must be valid for writes of `length` bytes.
    #[unsafe(no_mangle)]
    unsafe extern "C" fn getrandom(buffer: *mut u8, length: usize, _flags: u32) -> isize {
        if length == 0 {
            return 0;
        }
        // SAFETY: The caller guarantees the range, and it is initialised before it becomes a slice.
        let buffer = unsafe {
            buffer.write_bytes(0, length);
            std::slice::from_raw_parts_mut(buffer, length)
        };
        let is_filled = STREAM.with_borrow_mut(|stream| match stream {
            Some(stream) => stream.read_exact(buffer).is_ok(),
            None => {
                File::open("/dev/urandom").is_ok_and(|mut file| file.read_exact(buffer).is_ok())
            }
        });
        if is_filled { length.cast_signed() } else { -1 }
    }
}
