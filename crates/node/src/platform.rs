//! What only the operating system can say or do: the time, signals, and the mode of new files.
//!
//! Must never be called by a rule: time reaches those as an argument.

#[cfg(windows)]
pub(crate) mod acl;
#[cfg(unix)]
pub mod job;
mod locale;
mod process;
mod signals;

use std::time::{Instant, SystemTime, UNIX_EPOCH};

use kukuri_application::ports::Clock;
use kukuri_domain::{Now, UnixMs};

pub use locale::preferred_language;
pub use process::process;
pub use signals::{StopSignal, StopSignals};

/// Tells systemd, if that has started this process, that the units which wait for it may start.
pub fn tell_ready() {
    #[cfg(unix)]
    if let Err(error) = sd_notify::notify(&[sd_notify::NotifyState::Ready]) {
        tracing::warn!(%error, "failed to tell systemd that this process is ready");
    }
}

/// The machine's clocks.
#[derive(Debug, Clone, Copy)]
pub struct SystemClock {
    start: Instant,
}

impl SystemClock {
    /// Starts the monotonic clock at 0.
    pub fn start() -> Self {
        Self {
            start: Instant::now(),
        }
    }
}

impl Clock for SystemClock {
    fn now(&self) -> Now {
        let ms =
            |duration: std::time::Duration| u64::try_from(duration.as_millis()).unwrap_or(u64::MAX);
        // A clock before 1970 is shown as 1970: peers then refuse nothing of ours as "future".
        let unix = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, ms);
        Now {
            unix: UnixMs(unix),
            mono_ms: ms(self.start.elapsed()),
        }
    }

    fn is_synchronised(&self) -> Option<bool> {
        #[cfg(target_os = "linux")]
        {
            // A process may be shown another time than the kernel's, which no time server sets.
            let kernel = rustix::time::clock_gettime(rustix::time::ClockId::Realtime).tv_sec;
            let shown = i64::try_from(self.now().unix.secs()).ok()?;
            if kernel.abs_diff(shown) > KERNEL_TIME_SECS_MAX {
                return Some(false);
            }
            let (state, error_us) = kernel_clock();
            follows_server(state, error_us)
        }
        #[cfg(not(target_os = "linux"))]
        None
    }
}

/// Between the question for the kernel's time and that for ours passes no more.
#[cfg(target_os = "linux")]
const KERNEL_TIME_SECS_MAX: u64 = 2;

/// The kernel reports this maximum error, in microseconds, until a time server sets a smaller one. Without further
/// news from the server, the error grows back to it within nine hours.
#[cfg(target_os = "linux")]
const UNKNOWN_ERROR_US: libc::c_long = 16_000_000;

/// The state of the kernel's clock and its maximum error in microseconds, by adjtimex(2).
#[cfg(target_os = "linux")]
#[expect(unsafe_code, reason = "no safe crate offers this call")]
fn kernel_clock() -> (i32, libc::c_long) {
    // SAFETY: `timex` is plain numbers, so zeros are valid. They ask for no change: the kernel only
    // fills them in.
    unsafe {
        let mut clock: libc::timex = std::mem::zeroed();
        (libc::adjtimex(&raw mut clock), clock.maxerror)
    }
}

/// Whether a time server, of whatever kind, sets the clock; `None` if the kernel refused to say.
///
/// This is what `timedatectl` shows. The flag `STA_UNSYNC` cannot tell: a time service may set it only to keep the
/// kernel from writing the hardware clock.
#[cfg(target_os = "linux")]
fn follows_server(state: i32, error_us: libc::c_long) -> Option<bool> {
    (state >= 0).then_some(error_us < UNKNOWN_ERROR_US)
}

/// How long the machine has slept since it was started; `None` where the system does not say. On
/// Linux one of its two monotonic clocks goes on in sleep, and the other does not.
pub fn slept_ms() -> Option<u64> {
    #[cfg(any(target_os = "linux", target_os = "android"))]
    {
        use rustix::time::{ClockId, clock_gettime};
        let ms = |clock| {
            let at = clock_gettime(clock);
            at.tv_sec * 1_000 + at.tv_nsec / 1_000_000
        };
        // In this order the difference is never too small by what passes between the two.
        let awake_ms = ms(ClockId::Monotonic);
        u64::try_from(ms(ClockId::Boottime) - awake_ms).ok() // Never negative.
    }
    #[cfg(not(any(target_os = "linux", target_os = "android")))]
    None
}

/// The niceness of a thread in the background, as nice(1) has it: while another thread of the
/// program wants the processor, that one gets five sixths of it.
#[cfg(target_os = "linux")]
const BACKGROUND_NICE: i32 = 7;

/// From now on this thread leaves the processor to those that draw a window. The threads that it
/// starts do so too.
pub fn work_in_background() {
    // To Linux a thread is a process of its own; elsewhere this would slow all threads.
    #[cfg(target_os = "linux")]
    {
        let lowered = rustix::process::getpriority_process(None)
            .and_then(|nice| rustix::process::setpriority_process(None, nice.max(BACKGROUND_NICE)));
        if let Err(error) = lowered {
            tracing::debug!(%error, "a thread keeps its priority");
        }
    }
}

/// From now on every file that this process makes is readable by its owner only, those that
/// libraries make (the database's write-ahead log) included. On Windows they inherit that from the profile's
/// folder.
pub fn make_new_files_private() {
    #[cfg(unix)]
    rustix::process::umask(rustix::fs::Mode::RWXG | rustix::fs::Mode::RWXO);
}

/// From now on the system writes no core dump of this process, and its memory, in which the keys
/// are, can be read by the administrator only.
pub fn keep_memory_private() {
    #[cfg(unix)]
    {
        use rustix::process::{Resource, Rlimit, setrlimit};
        let none = Rlimit {
            current: Some(0),
            maximum: Some(0),
        };
        // Lowering a limit is always allowed; if it were not, the keys would be as safe as in any
        // other program.
        let _ = setrlimit(Resource::Core, none);
    }
    #[cfg(target_os = "linux")]
    {
        use rustix::process::{DumpableBehavior, set_dumpable_behavior};
        // A kernel that refuses leaves the limit above.
        let _ = set_dumpable_behavior(DumpableBehavior::NotDumpable);
    }
}

/// Waits until nobody reads standard output any more, also while nothing is written. A file, and a
/// system that does not tell, never end it.
pub async fn output_gone() {
    #[cfg(unix)]
    if is_reader_gone(std::io::stdout()).await {
        return;
    }
    std::future::pending().await
}

/// Waits until the other end of a pipe is closed; `false` if that cannot be known.
#[cfg(unix)]
async fn is_reader_gone(output: impl std::os::fd::AsFd) -> bool {
    use tokio::{io::Interest, net::unix::pipe::Sender};
    let closed = async {
        let output = std::fs::File::from(output.as_fd().try_clone_to_owned()?);
        if output.metadata()?.is_file() {
            return Ok(false);
        }
        // Its mode stays as it is: others write to the same pipe.
        let output = Sender::from_file_unchecked(output)?;
        loop {
            // epoll reports an error, and kqueue the end of writing.
            let ready = output.ready(Interest::WRITABLE | Interest::ERROR).await?;
            if ready.is_error() || ready.is_write_closed() {
                return std::io::Result::Ok(true);
            }
            // This error clears the readiness, so that the next round waits.
            let _ = output.try_io::<()>(|| Err(std::io::ErrorKind::WouldBlock.into()));
        }
    };
    closed.await.unwrap_or(false)
}

/// Makes the console the standard input, if the process has one.
///
/// # Errors
/// The system's error if it refuses.
#[cfg(windows)]
#[expect(unsafe_code, reason = "no safe crate offers this call")]
pub fn read_from_console() -> std::io::Result<()> {
    use std::os::windows::io::IntoRawHandle as _;
    use windows_sys::Win32::System::Console::{STD_INPUT_HANDLE, SetStdHandle};

    let Ok(console) = std::fs::File::options()
        .read(true)
        .write(true)
        .open("CONIN$")
    else {
        return Ok(());
    };
    // SAFETY: the handle is valid, and stays open until the process ends.
    match unsafe { SetStdHandle(STD_INPUT_HANDLE, console.into_raw_handle()) } {
        0 => Err(std::io::Error::last_os_error()),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_tells_the_wall_time_and_never_runs_backwards() {
        let clock = SystemClock::start();
        let a = clock.now();
        let b = clock.now();
        assert!(a.unix.0 > 1_700_000_000_000, "{a:?}");
        assert!(b.mono_ms >= a.mono_ms);
    }

    #[tokio::test]
    #[cfg(unix)]
    async fn the_end_of_a_reader_is_known_without_writing() {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        let waiting = tokio::spawn(is_reader_gone(writer));
        tokio::task::yield_now().await;
        assert!(!waiting.is_finished());
        drop(reader);
        assert!(waiting.await.expect("it does not panic"));
        let file = tempfile::tempfile().expect("a temporary file");
        assert!(!is_reader_gone(file).await);
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn the_kernel_knows_whether_a_time_server_sets_its_clock() {
        let (state, error_us) = kernel_clock();
        assert!((0..=libc::TIME_ERROR).contains(&state), "{state}");
        assert_eq!(
            SystemClock::start().is_synchronised(),
            Some(error_us < UNKNOWN_ERROR_US)
        );
        for (state, error_us, expected) in [
            (libc::TIME_OK, 500, Some(true)),
            // The kernel reports this state whenever `STA_UNSYNC` is set.
            (libc::TIME_ERROR, 15_999_999, Some(true)),
            (libc::TIME_ERROR, 16_000_000, Some(false)),
            (libc::TIME_OK, 16_000_000, Some(false)),
            (-1, 0, None),
        ] {
            assert_eq!(
                follows_server(state, error_us),
                expected,
                "{state} {error_us}"
            );
        }
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn sleep_is_counted_and_does_not_grow_while_we_are_awake() {
        let a = slept_ms().expect("counted");
        let b = slept_ms().expect("counted");
        assert!(b.abs_diff(a) < 1_000, "{a} {b}");
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn threads_of_a_background_thread_give_way_and_others_do_not() {
        let nice = || rustix::process::getpriority_process(None).expect("threads have a priority");
        let before = nice();
        let background = std::thread::spawn(move || {
            work_in_background();
            (nice(), std::thread::spawn(nice).join())
        });
        let (own, started) = background.join().expect("it does not panic");
        let expected = before.max(BACKGROUND_NICE);
        assert_eq!(own, expected);
        assert_eq!(started.expect("it does not panic"), expected);
        assert_eq!(nice(), before);
    }
}
