//! Whether the machine's connection is metered, as NetworkManager says on Linux.
//!
//! Owns the cached answer. Must never start NetworkManager, nor let a bus that hangs hold a caller for
//! long.

use std::time::Duration;

use async_trait::async_trait;
use kukuri_ports::Metering;
use tokio::{
    sync::Mutex,
    time::{Instant, timeout},
};
use tracing::debug;

/// How long an answer counts, and so how long a change of the network goes unnoticed.
const CACHED_FOR: Duration = Duration::from_secs(30);

/// How long the bus may take.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

/// The [`Metering`] of this machine. It does no I/O until it is asked.
#[derive(Debug)]
pub struct SystemMetering {
    /// The D-Bus address of the bus; `None` for the system bus.
    bus: Option<String>,
    timeout: Duration,
    /// The last answer and its time. Locked while the bus is asked, so that callers share a question.
    cached: Mutex<Option<(bool, Instant)>>,
}

impl Default for SystemMetering {
    fn default() -> Self {
        Self {
            bus: None,
            timeout: ANSWER_TIMEOUT,
            cached: Mutex::default(),
        }
    }
}

#[async_trait]
impl Metering for SystemMetering {
    async fn is_metered(&self) -> bool {
        let mut cached = self.cached.lock().await;
        if let Some((is_metered, at)) = *cached
            && at.elapsed() < CACHED_FOR
        {
            return is_metered;
        }
        let answer = timeout(self.timeout, ask(self.bus.as_deref())).await;
        let is_metered = answer
            .unwrap_or_else(|elapsed| Err(elapsed.into()))
            .unwrap_or_else(|error| {
                debug!(%error, "the system does not say whether the connection is metered");
                false
            });
        *cached = Some((is_metered, Instant::now()));
        is_metered
    }
}

type Error = Box<dyn std::error::Error + Send + Sync>;

#[cfg(target_os = "linux")]
const NAME: &str = "org.freedesktop.NetworkManager";

#[cfg(target_os = "linux")]
const PATH: &str = "/org/freedesktop/NetworkManager";

/// Reads the property `Metered`, which describes the primary connection.
#[cfg(target_os = "linux")]
async fn ask(bus: Option<&str>) -> Result<bool, Error> {
    use zbus::{Proxy, connection::Builder, proxy::MethodFlags, zvariant::OwnedValue};

    /// `NM_METERED_YES`, and `NM_METERED_GUESS_YES` as for a phone's hotspot.
    const METERED: [u32; 2] = [1, 3];

    let connection = bus
        .map_or_else(Builder::system, Builder::address)?
        .build()
        .await?;
    let properties = Proxy::new(&connection, NAME, PATH, "org.freedesktop.DBus.Properties").await?;
    let flags = MethodFlags::NoAutoStart.into();
    let value: Option<OwnedValue> = properties
        .call_with_flags("Get", flags, &(NAME, "Metered"))
        .await?;
    Ok(METERED.contains(&u32::try_from(value.ok_or("no reply")?)?))
}

#[cfg(not(target_os = "linux"))]
async fn ask(_bus: Option<&str>) -> Result<bool, Error> {
    Ok(false)
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::{
        os::unix::net::UnixListener,
        path::Path,
        process::Stdio,
        sync::{
            Arc,
            atomic::{AtomicU32, Ordering},
        },
    };

    use kukuri_ports::testing::{deadline, within};
    use tokio::{
        io::{AsyncBufReadExt as _, BufReader},
        process::{Child, Command},
    };

    use super::*;

    struct NetworkManager(Arc<AtomicU32>);

    #[zbus::interface(name = "org.freedesktop.NetworkManager")]
    impl NetworkManager {
        #[zbus(property)]
        fn metered(&self) -> u32 {
            self.0.load(Ordering::Relaxed)
        }
    }

    fn address(socket: &Path) -> String {
        format!("unix:path={}", socket.display())
    }

    fn metering(socket: &Path, timeout: Duration) -> SystemMetering {
        SystemMetering {
            bus: Some(address(socket)),
            timeout,
            ..SystemMetering::default()
        }
    }

    async fn start_bus(socket: &Path) -> Child {
        let config = socket.with_extension("conf");
        let text = format!(
            r#"<busconfig><listen>{}</listen><auth>EXTERNAL</auth><policy context="default">
            <allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/></policy></busconfig>"#,
            address(socket)
        );
        std::fs::write(&config, text).expect("written");
        let mut bus = Command::new("dbus-daemon")
            .arg(format!("--config-file={}", config.display()))
            .args(["--nofork", "--print-address"])
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .expect("dbus-daemon is installed");
        let mut lines = BufReader::new(bus.stdout.take().expect("piped")).lines();
        within(lines.next_line())
            .await
            .expect("text")
            .expect("it prints its address");
        bus
    }

    #[tokio::test]
    async fn without_an_answer_nothing_is_metered() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let socket = folder.path().join("bus");
        assert!(!metering(&socket, deadline()).is_metered().await);
        let _silent = UnixListener::bind(&socket).expect("a socket");
        assert!(!within(metering(&socket, Duration::from_millis(50)).is_metered()).await);
    }

    #[tokio::test]
    #[ignore = "needs dbus-daemon: cargo xtask test dbus"]
    async fn dbus_network_manager_says_what_is_metered() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let socket = folder.path().join("bus");
        let _bus = start_bus(&socket).await;
        assert!(!metering(&socket, deadline()).is_metered().await);

        let state = Arc::new(AtomicU32::new(0));
        let service = zbus::connection::Builder::address(address(&socket).as_str())
            .and_then(|builder| builder.serve_at(PATH, NetworkManager(state.clone())))
            .and_then(|builder| builder.name(NAME));
        let _service = within(service.expect("valid").build())
            .await
            .expect("the bus answers");
        for (value, expected) in [(0, false), (1, true), (2, false), (3, true), (4, false)] {
            state.store(value, Ordering::Relaxed);
            assert_eq!(
                metering(&socket, deadline()).is_metered().await,
                expected,
                "{value}"
            );
        }

        let metering = metering(&socket, deadline());
        assert!(!metering.is_metered().await);
        state.store(1, Ordering::Relaxed);
        assert!(!metering.is_metered().await, "the answer is cached");
        tokio::time::pause();
        tokio::time::advance(CACHED_FOR).await;
        tokio::time::resume();
        assert!(metering.is_metered().await);
    }
}
