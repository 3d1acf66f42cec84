//! A desktop that takes notifications, on a bus of its own.
//!
//! Owns the service `org.freedesktop.Notifications`
//! (<https://specifications.freedesktop.org/notification-spec/latest/>), which writes down what it
//! is told. The bus starts no other service, so the user's keyring does not answer on it.

use std::{
    collections::HashMap,
    process::Stdio,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
    time::Instant,
};

use anyhow::{Context as _, bail};
use tempfile::TempDir;
use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    process::{Child, Command},
    time::timeout,
};
use zbus::{message::Header, zvariant::OwnedValue};

use kukuri_application::testing::deadline;

const NAME: &str = "org.freedesktop.Notifications";
const PATH: &str = "/org/freedesktop/Notifications";

/// What a desktop was told.
#[derive(Debug, Clone)]
pub struct Notice {
    /// When.
    pub at: Instant,
    /// By which program, as it calls itself.
    pub program: String,
    /// The first line.
    pub summary: String,
    /// What stands below it.
    pub body: String,
    /// Everything that was told, hints and actions included, but no picture.
    pub all: String,
    /// Whether it has a picture, and names the icon and the menu entry of kukuri.
    pub has_icon: bool,
    /// Whether its program has closed it.
    pub is_closed: bool,
    id: u32,
    /// The connection that sent it.
    sender: String,
}

/// The desktop and its bus, as long as this lives.
#[derive(Debug)]
pub struct Desktop {
    address: String,
    told: Arc<Mutex<Vec<Notice>>>,
    clicks_next: Arc<AtomicBool>,
    connection: zbus::Connection,
    _bus: Child,
    _folder: TempDir,
}

impl Desktop {
    /// Starts the bus and offers the service on it.
    ///
    /// # Errors
    /// When `dbus-daemon` is missing or does not start.
    pub async fn start() -> anyhow::Result<Self> {
        let folder = tempfile::Builder::new().prefix("kukuri-bus-").tempdir()?;
        let config = folder.path().join("bus.conf");
        let text = format!(
            r#"<busconfig>
                <type>session</type>
                <listen>unix:dir={}</listen>
                <auth>EXTERNAL</auth>
                <policy context="default">
                    <allow send_destination="*"/>
                    <allow receive_sender="*"/>
                    <allow own="*"/>
                </policy>
            </busconfig>"#,
            folder.path().display()
        );
        std::fs::write(&config, text)?;
        let mut bus = Command::new("dbus-daemon")
            .arg(format!("--config-file={}", config.display()))
            .args(["--nofork", "--nopidfile", "--print-address=1"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            // In a container it complains there about limits that it cannot set.
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .context("failed to start dbus-daemon")?;
        let printed = bus.stdout.take().context("no standard output")?;
        let mut lines = BufReader::new(printed).lines();
        let Some(address) = timeout(deadline(), lines.next_line())
            .await
            .context("dbus-daemon does not say its address")??
        else {
            bail!("dbus-daemon ended");
        };
        let told = Arc::<Mutex<Vec<Notice>>>::default();
        let clicks_next = Arc::<AtomicBool>::default();
        let service = Service {
            told: told.clone(),
            clicks_next: clicks_next.clone(),
        };
        let connection = zbus::connection::Builder::address(address.as_str())?
            .serve_at(PATH, service)?
            .name(NAME)?
            .build()
            .await
            .context("the service was not taken")?;
        Ok(Self {
            address,
            told,
            clicks_next,
            connection,
            _bus: bus,
            _folder: folder,
        })
    }

    /// Where the bus is, as `DBUS_SESSION_BUS_ADDRESS` wants it.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// What it was told until now.
    pub fn told(&self) -> Vec<Notice> {
        self.told
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// Clicks a notification as GNOME does: only the connection that sent it hears of the click.
    ///
    /// # Errors
    /// When the bus is gone.
    pub async fn click(&self, notice: &Notice) -> anyhow::Result<()> {
        Ok(click(&self.connection, notice).await?)
    }

    /// Clicks the next notification at once, before its program has learnt its id.
    pub fn click_next(&self) {
        self.clicks_next.store(true, Ordering::SeqCst);
    }
}

async fn click(bus: &zbus::Connection, notice: &Notice) -> zbus::Result<()> {
    for (signal, text) in [("ActivationToken", "token"), ("ActionInvoked", "default")] {
        let to = Some(notice.sender.as_str());
        bus.emit_signal(to, PATH, NAME, signal, &(notice.id, text))
            .await?;
    }
    Ok(())
}

struct Service {
    told: Arc<Mutex<Vec<Notice>>>,
    clicks_next: Arc<AtomicBool>,
}

#[zbus::interface(name = "org.freedesktop.Notifications")]
impl Service {
    #[expect(clippy::too_many_arguments, reason = "so it is specified")]
    async fn notify(
        &self,
        program: String,
        replaces: u32,
        icon: String,
        summary: String,
        body: String,
        actions: Vec<String>,
        mut hints: HashMap<String, OwnedValue>,
        expires_ms: i32,
        #[zbus(header)] header: Header<'_>,
        #[zbus(connection)] bus: &zbus::Connection,
    ) -> zbus::fdo::Result<u32> {
        let picture = hints.remove("image-data");
        let has_icon = picture.is_some_and(|data| data.value_signature() == "(iiibiiay)")
            && icon == "kukuri"
            && hints.contains_key("desktop-entry");
        let all = format!(
            "{program:?} {replaces} {icon:?} {summary:?} {body:?} {actions:?} {hints:?} {expires_ms}"
        );
        let notice = {
            let mut told = self.told.lock().unwrap_or_else(PoisonError::into_inner);
            let notice = Notice {
                at: Instant::now(),
                program,
                summary,
                body,
                all,
                has_icon,
                is_closed: false,
                id: u32::try_from(told.len() + 1).unwrap_or(u32::MAX),
                sender: header.sender().map(ToString::to_string).unwrap_or_default(),
            };
            told.push(notice.clone());
            notice
        };
        if self.clicks_next.swap(false, Ordering::SeqCst) {
            click(bus, &notice).await?;
        }
        Ok(notice.id)
    }

    fn close_notification(&self, id: u32) {
        let mut told = self.told.lock().unwrap_or_else(PoisonError::into_inner);
        for notice in told.iter_mut().filter(|notice| notice.id == id) {
            notice.is_closed = true;
        }
    }

    fn get_capabilities(&self) -> Vec<String> {
        ["body", "body-markup", "actions"].map(str::to_owned).into()
    }

    fn get_server_information(&self) -> (String, String, String, String) {
        ["kukuri-tests", "kukuri", "1", "1.2"]
            .map(str::to_owned)
            .into()
    }
}
