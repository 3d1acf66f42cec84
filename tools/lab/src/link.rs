//! A line with a rate, a queue, delay, jitter, reordering and loss, for a kernel without netem.
//!
//! Owns the interfaces [`ENDS`] of its network namespace, and carries each frame from one to the other.
//! Must do little for each frame: the lab is not optimised, and 100 Mbit/s are 9,000 frames a second.

use std::{
    ffi::{c_int, c_ulong},
    fmt,
    fs::File,
    io::{self, Read as _, Write as _},
    os::fd::AsRawFd as _,
    str::FromStr,
    sync::{Arc, mpsc},
    thread,
    time::{Duration, Instant},
};

/// The two interfaces.
pub(crate) const ENDS: [&str; 2] = ["late0", "late1"];

/// Frames under way in one direction: more than a gigabit line carries in half a second.
const FRAMES_MAX: usize = 65_536;

/// An Ethernet frame, with room to spare. The kernel splits larger ones before they get here.
const FRAME_BYTES_MAX: usize = 2_048;

/// How much later a reordered frame arrives.
const DETOUR: Duration = Duration::from_millis(5);

/// What a line does to frames, the same in each direction. Written as `mbit=30,delay=20,loss=1`.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Line {
    /// The rate in Mbit/s, headers included.
    pub(crate) mbit: f64,
    /// The time of one way, in milliseconds.
    pub(crate) delay: f64,
    /// A frame that would wait longer for its turn is dropped, in milliseconds.
    pub(crate) queue: f64,
    /// A frame is up to so many milliseconds later, and holds up those behind it, as on Wi-Fi.
    pub(crate) jitter: f64,
    /// The percentage of frames that take a [`DETOUR`], so that others overtake them.
    pub(crate) reorder: f64,
    /// The percentage of frames that are lost.
    pub(crate) loss: f64,
}

impl Line {
    /// A line without faults, with a queue of 100 ms.
    pub(crate) const fn clean(mbit: f64, delay: f64) -> Self {
        Self {
            mbit,
            delay,
            queue: 100.0,
            jitter: 0.0,
            reorder: 0.0,
            loss: 0.0,
        }
    }

    /// How long the line takes to send so many bytes.
    fn time_for(&self, bytes: usize) -> Duration {
        Duration::from_secs_f64(bytes as f64 * 8.0 / (self.mbit * 1e6))
    }

    fn fields(&mut self) -> [(&'static str, &mut f64); 6] {
        [
            ("mbit", &mut self.mbit),
            ("delay", &mut self.delay),
            ("queue", &mut self.queue),
            ("jitter", &mut self.jitter),
            ("reorder", &mut self.reorder),
            ("loss", &mut self.loss),
        ]
    }
}

impl FromStr for Line {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut line = Self::clean(0.0, 0.0);
        for part in text.split(',') {
            let (key, value) = part.split_once('=').unwrap_or((part, ""));
            let field = line.fields().into_iter().find(|(name, _)| *name == key);
            let (_, field) = field.ok_or_else(|| {
                format!("'{key}' is none of mbit, delay, queue, jitter, reorder and loss")
            })?;
            *field = match value.parse() {
                Ok(number) if (0.0..=1e6).contains(&number) => number,
                _ => return Err(format!("{key} needs a number from 0 to 1000000")),
            };
        }
        if line.mbit >= 0.01 {
            Ok(line)
        } else {
            Err("a line needs a rate, such as mbit=20".to_owned())
        }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut line = *self;
        let mut usual = Self::clean(0.0, 0.0);
        let fields = line.fields().into_iter().zip(usual.fields());
        let parts: Vec<_> = fields
            .filter(|(field, usual)| field != usual)
            .map(|((name, value), _)| format!("{name}={value}"))
            .collect();
        f.write_str(&parts.join(","))
    }
}

/// Makes the interfaces, says so in a line of JSON, and carries frames until standard input ends.
pub(crate) fn serve(line: Line) -> io::Result<()> {
    let near = Arc::new(tap(ENDS[0])?);
    let far = Arc::new(tap(ENDS[1])?);
    for (seed, from, to) in [(1, near.clone(), far.clone()), (2, far, near)] {
        thread::spawn(move || carry(line, &from, &to, Dice(seed)));
    }
    println!(r#"{{"type":"ready"}}"#);
    io::copy(&mut io::stdin(), &mut io::sink()).map(drop)
}

/// Reads the frames of one direction, and decides when each arrives.
fn carry(line: Line, mut from: &File, to: &Arc<File>, mut dice: Dice) -> io::Result<()> {
    let millis = |ms: f64| Duration::from_secs_f64(ms / 1e3);
    let delay = millis(line.delay);
    let queue = millis(line.queue);
    let straight = lane(to.clone());
    let detour = lane(to.clone());
    let mut buffer = [0; FRAME_BYTES_MAX];
    // When the last frame in the queue has been sent, and when it arrives.
    let mut sent = Instant::now();
    let mut due = Instant::now();
    loop {
        let bytes = from.read(&mut buffer)?;
        let now = Instant::now();
        if sent > now + queue {
            continue;
        }
        sent = sent.max(now) + line.time_for(bytes);
        if dice.roll() * 100.0 < line.loss {
            continue;
        }
        due = due.max(sent + delay + millis(dice.roll() * line.jitter));
        let frame = buffer[..bytes].to_vec();
        // A full lane loses the frame, as any line would.
        let _ = if dice.roll() * 100.0 < line.reorder {
            detour.try_send((due + DETOUR, frame))
        } else {
            straight.try_send((due, frame))
        };
    }
}

/// Starts a thread that writes frames in their order, each when it is due.
fn lane(to: Arc<File>) -> mpsc::SyncSender<(Instant, Vec<u8>)> {
    let (lane, frames) = mpsc::sync_channel::<(Instant, Vec<u8>)>(FRAMES_MAX);
    thread::spawn(move || {
        for (due, frame) in frames {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            // It fails while the interface is down, and then so is the line.
            let _ = (&*to).write_all(&frame);
        }
    });
    lane
}

/// A linear congruential generator with Knuth's constants. Unoptimised, `rand` is too slow here.
struct Dice(u64);

impl Dice {
    /// A number from 0 to 1.
    fn roll(&mut self) -> f64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005);
        self.0 = self.0.wrapping_add(1_442_695_040_888_963_407);
        self.0 as f64 / u64::MAX as f64
    }
}

/// Makes an interface whose frames are read and written one by one.
#[expect(unsafe_code, reason = "no crate of ours offers this call")]
fn tap(name: &str) -> io::Result<File> {
    // Of linux/if_tun.h and linux/if.h.
    const TUNSETIFF: c_ulong = 0x4004_54ca;
    const IFF_TAP_NO_PI: u16 = 0x1002;
    const IFNAMSIZ: usize = 16;
    const IFREQ_BYTES: usize = 40;
    unsafe extern "C" {
        fn ioctl(fd: c_int, request: c_ulong, ...) -> c_int;
    }
    let file = File::options()
        .read(true)
        .write(true)
        .open("/dev/net/tun")?;
    let mut request = [0_u8; IFREQ_BYTES];
    request[..name.len()].copy_from_slice(name.as_bytes());
    request[IFNAMSIZ..IFNAMSIZ + 2].copy_from_slice(&IFF_TAP_NO_PI.to_ne_bytes());
    // SAFETY: the kernel reads and writes one `struct ifreq`, and `request` has its size.
    match unsafe { ioctl(file.as_raw_fd(), TUNSETIFF, request.as_mut_ptr()) } {
        0 => Ok(file),
        _ => Err(io::Error::last_os_error()),
    }
}
