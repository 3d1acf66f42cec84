//! The profile behind the window: opened once, closed once.
//!
//! Owns where the app stands. Must never start two nodes of a profile: opening waits its turn.

mod closing;
mod erasure;
mod keys;
mod owner_keys;
mod setup;
mod sockets;

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use kukuri_application::{
    backup::Restore,
    catalogue::{
        causes::{Cause, Conclusion},
        problems::FrontEndProblem,
    },
    client::PendingDeletions,
    operations::Progress,
    views::{ChecksView, StatusView},
};
use kukuri_bridge::{
    AppError,
    draft_files::DraftFiles,
    news::PostLocation,
    start::{self, AppState},
};
use kukuri_domain::{TopicName, TopicRef};
use kukuri_node::{
    Client, Failure, Home, Settings,
    logs::{self, LogOptions},
};
use kukuri_window::settings::{self, OfDesktop, SettingsChange, SettingsView, WindowSettings};
use kukuri_wiring::{Access, Need, Place, Role, access, checks};
use tokio::sync::{Mutex, MutexGuard, broadcast, watch};

use crate::{
    activation::Activation,
    draft_files,
    dropping::Dropped,
    link::{Link, Named},
    login::AtLogin,
    person::AtWindow,
    tray::Tray,
};

/// What this program is called, for others who want the profile meanwhile.
const PROGRAM: &str = "kukuri-desktop";

/// Requests that the page has not taken yet. Of more, the oldest are dropped.
const PAGE_REQUESTS_CAPACITY: usize = 8;

/// What the desktop asks the page to show: by a later start, the tray, a notification or the window's frame.
#[derive(Debug, Clone)]
pub enum PageRequest {
    /// A topic.
    Topic(TopicName),
    /// The invite of a link, which the page takes.
    Link,
    /// The inbox.
    Inbox,
    /// A post.
    Post(PostLocation),
    /// The question whether kukuri should keep running.
    AskBeforeClosing,
}

/// The profile, and what the window set.
pub struct App {
    /// Where the profile is.
    pub home: Home,
    /// The token with which the window may come to the front.
    pub activation: Activation,
    /// The icon in the tray.
    pub tray: Tray,
    /// The posts to delete when the program ends.
    pub deletions: PendingDeletions,
    /// The files that were dropped on the window last.
    pub dropped: Mutex<Dropped>,
    /// The files of the drafts.
    pub draft_files: DraftFiles,
    /// The file that was chosen for a draft last. The dialog begins beside it.
    pub last_chosen: Mutex<Option<std::path::PathBuf>>,
    at_login: AtLogin,
    flags: Vec<String>,
    log: Option<String>,
    person: Arc<AtWindow>,
    opened: Mutex<Option<Opened>>,
    /// Changes whenever the profile was opened.
    openings: watch::Sender<()>,
    /// Why opening ahead of the window failed.
    failed_ahead: Mutex<Option<Failure>>,
    window: Mutex<WindowSettings>,
    /// The topic that the first start named, until the window has it.
    named: Mutex<Option<TopicName>>,
    /// The link that was opened last, until the window has it.
    link: Mutex<Option<Link>>,
    page_requests: broadcast::Sender<PageRequest>,
    is_closing: AtomicBool,
    is_erased: AtomicBool,
    /// Whether the program starts again after it has erased the profile.
    starts_over: AtomicBool,
    /// Whether the page has yet to answer the question before closing.
    is_asking: AtomicBool,
    /// The progress of a restore or a pairing at the first start.
    setup: parking_lot::Mutex<Progress>,
    /// The backup from which the profile is to come.
    restore: Mutex<Option<Restore>>,
}

struct Opened {
    access: Access,
    settings: Settings,
}

/// A profile that is being opened.
pub struct Opening(tokio::task::JoinHandle<Result<Opened, Failure>>);

impl App {
    /// A profile that is not open yet.
    pub fn new(
        home: Home,
        flags: Vec<String>,
        log: Option<String>,
        named: Option<Named>,
        at_login: AtLogin,
    ) -> Self {
        let window = Mutex::new(WindowSettings::read(&home));
        let (topic, link) = match named {
            Some(Named::Topic(topic)) => (Some(topic), None),
            Some(Named::Link(link)) => (None, Some(link)),
            None => (None, None),
        };
        Self {
            draft_files: draft_files::of_window(&home),
            home,
            activation: Activation::default(),
            tray: Tray::default(),
            deletions: PendingDeletions::default(),
            dropped: Mutex::default(),
            last_chosen: Mutex::default(),
            at_login,
            flags,
            log,
            person: Arc::default(),
            opened: Mutex::new(None),
            openings: watch::Sender::new(()),
            failed_ahead: Mutex::default(),
            window,
            named: Mutex::new(topic),
            link: Mutex::new(link),
            page_requests: broadcast::channel(PAGE_REQUESTS_CAPACITY).0,
            is_closing: AtomicBool::new(false),
            is_erased: AtomicBool::new(false),
            starts_over: AtomicBool::new(false),
            is_asking: AtomicBool::new(false),
            setup: parking_lot::Mutex::default(),
            restore: Mutex::default(),
        }
    }

    /// Opens the profile, if it is not open. One that was open through the node of another process
    /// is opened anew when that process has ended.
    ///
    /// # Errors
    /// When the state of an open profile cannot be read.
    pub async fn open(&self) -> Result<AppState, AppError> {
        let mut opened = self.opened.lock().await;
        if let Some(failure) = self.failed_ahead.lock().await.take() {
            return Ok(self.blocked(failure));
        }
        let client = match self.opened_client(&mut opened).await {
            Ok(client) => client,
            Err(failure) => return Ok(self.blocked(failure)),
        };
        drop(opened);
        self.state(&client).await
    }

    /// The client of the profile, which is opened if nothing has it open.
    async fn opened_client(&self, opened: &mut Option<Opened>) -> Result<Client, Failure> {
        if let Some(open) = opened.as_ref()
            && !open.access.client().is_lost()
        {
            return Ok(open.access.client().clone());
        }
        if self.is_closing.load(Ordering::Acquire) {
            return Err(Failure::interrupted());
        }
        // What is left of the old one is a connection to nobody.
        *opened = None;
        let now_open = self.try_open().await?;
        let client = now_open.access.client().clone();
        *opened = Some(now_open);
        self.openings.send_replace(());
        Ok(client)
    }

    /// Tells of each later opening of the profile, and when its node stops for that.
    pub fn openings(&self) -> watch::Receiver<()> {
        self.openings.subscribe()
    }

    /// Whether the profile is open and in use, so that the window has nothing to ask.
    pub async fn is_ready(&self) -> bool {
        let Ok(client) = self.client().await else {
            return false;
        };
        match client.status().await {
            Ok(status) => !self.is_first_start(&status).await,
            Err(_) => false,
        }
    }

    /// Opens the profile while the window is still being made; [`open`](Self::open) tells what
    /// came of it.
    pub async fn open_ahead(&self, begun: Option<Opening>) {
        let mut opened = self.opened.lock().await;
        let Opening(task) = begun.unwrap_or_else(|| self.begin_opening());
        match task
            .await
            .unwrap_or_else(|error| Err(Failure::unexpected(error)))
        {
            Ok(now_open) => {
                *opened = Some(now_open);
                self.openings.send_replace(());
            }
            Err(failure) => *self.failed_ahead.lock().await = Some(failure),
        }
    }

    /// Begins to open the profile on the present runtime, for [`open_ahead`](Self::open_ahead).
    pub fn begin_opening(&self) -> Opening {
        Opening(tokio::spawn(self.try_open()))
    }

    fn try_open(&self) -> impl Future<Output = Result<Opened, Failure>> + use<> {
        let level = self.log.clone();
        let found = self.configured().map(|configured| {
            (
                configured.settings.clone(),
                self.with_typed_passphrase(configured),
            )
        });
        async move {
            let (settings, place) = found?;
            let log = |place: &Place, _: Role| {
                let options = LogOptions::of_process(level.clone());
                let screen = options
                    .flag
                    .is_some()
                    .then(|| logs::Writer::new(std::io::stderr));
                logs::start(&place.home, &options, &place.settings.log, screen)
            };
            let access = Access::open(&place, Need::LastingNode, &log).await?;
            if let Some(node) = access.own_node() {
                node.join_noted_topics().await?;
            }
            Ok(Opened { access, settings })
        }
    }

    fn place(&self) -> Result<Place, Failure> {
        Ok(self.with_typed_passphrase(self.configured()?))
    }

    /// The profile with the settings of its configuration.
    fn configured(&self) -> Result<Place, Failure> {
        let home = self.home.clone();
        let flags = self.flags.clone();
        Place::of(home, flags, PROGRAM, self.person.clone())
    }

    /// Takes the typed passphrase, if there is one, in place of the configured file: that is missing
    /// or has another passphrase.
    fn with_typed_passphrase(&self, mut place: Place) -> Place {
        if self.person.has_typed() {
            place.settings.keyring.passphrase_file = None;
        }
        place
    }

    /// Looks at what a node needs, whether the profile is open or not.
    ///
    /// # Errors
    /// When the configuration cannot be read. What does not work is no error.
    pub async fn check_device(&self) -> Result<ChecksView, AppError> {
        let place = self.place()?;
        Ok(checks::run(&place, |_| Ok(())).await?)
    }

    /// What has to be mended first for a topic that shows this cause, as `kukuri explain` says it.
    ///
    /// # Errors
    /// When the profile is not open, or its configuration cannot be read.
    pub async fn check_cause(&self, shown: Option<Cause>) -> Result<Conclusion, AppError> {
        let client = self.client().await?;
        Ok(checks::behind(&self.place()?, &client, shown).await)
    }

    fn blocked(&self, failure: Failure) -> AppState {
        // Where the configuration cannot be read, that is what the failure says.
        let place = self.place().ok();
        AppState::Blocked {
            keys: place.and_then(|place| keys::step_after(&failure, &place)),
            error: failure.into(),
        }
    }

    async fn state(&self, client: &Client) -> Result<AppState, AppError> {
        let status = client.status().await?;
        if self.is_first_start(&status).await {
            return Ok(AppState::FirstStart {
                author: status.author,
                key_store: status.key_store,
                suggested: self.suggested().await?,
            });
        }
        let topic = self.named.lock().await.take();
        let attached_to = status.pid.filter(|pid| *pid != std::process::id());
        Ok(AppState::Ready {
            status: Box::new(status),
            attached_to,
            topic,
        })
    }

    /// Whether nobody has begun to use this profile.
    async fn is_first_start(&self, status: &StatusView) -> bool {
        start::is_unused(status) && !self.window.lock().await.is_started
    }

    /// Refuses a profile that somebody has begun to use.
    async fn refuse_begun(&self, client: &Client) -> Result<(), AppError> {
        if self.is_first_start(&client.status().await?).await {
            Ok(())
        } else {
            Err(AppError::of(FrontEndProblem::ProfileBegun))
        }
    }

    /// As [`change_stopped`](Self::change_stopped), for a profile that nobody has begun to use.
    async fn change_unused(
        &self,
        change: impl AsyncFnOnce(Place) -> Result<(), Failure>,
    ) -> Result<AppState, AppError> {
        let opened = self.opened.lock().await;
        let client = opened.as_ref().ok_or_else(closed)?.access.client().clone();
        self.refuse_begun(&client).await?;
        self.change_stopped(opened, change).await
    }

    /// Ends the node, and changes the profile under its lock. It opens again in any case, with what it
    /// has then.
    async fn change_stopped(
        &self,
        mut opened: MutexGuard<'_, Option<Opened>>,
        change: impl AsyncFnOnce(Place) -> Result<(), Failure>,
    ) -> Result<AppState, AppError> {
        // A wrong configuration must show before the node ends.
        let place = self.place()?;
        let addresses = self.configured()?.settings.network.bind;
        let access = take_own_node(&mut opened)?;
        // Whoever keeps a client of the old node keeps its port.
        self.openings.send_replace(());
        let changed = async {
            access.close().await?;
            sockets::wait_until_free(&addresses).await;
            let _lock = access::hold(&place).await?;
            change(place.clone()).await
        };
        let changed = changed.await;
        drop(opened);
        let state = self.open().await?;
        changed?;
        Ok(state)
    }

    /// Records that the profile is in use from now on.
    async fn begin(&self) -> Result<(), AppError> {
        let mut window = self.window.lock().await;
        window.is_started = true;
        window.write(&self.home)
    }

    /// The topics that a new profile is offered: the one that was named first.
    async fn suggested(&self) -> Result<Vec<TopicName>, AppError> {
        let opened = self.opened.lock().await;
        let settings = &opened.as_ref().ok_or_else(closed)?.settings;
        let named = self.named.lock().await.clone();
        let others = settings.topics.default.iter();
        let others = others
            .filter(|topic| Some(*topic) != named.as_ref())
            .cloned();
        Ok(named.iter().cloned().chain(others).collect())
    }

    /// A later start of the program named something: has the window show it.
    pub async fn open_named(&self, named: Named) {
        match named {
            Named::Topic(topic) => {
                // Before the window listens, it learns the topic as if it had been named at first.
                if self
                    .page_requests
                    .send(PageRequest::Topic(topic.clone()))
                    .is_err()
                {
                    *self.named.lock().await = Some(topic);
                }
            }
            Named::Link(link) => {
                *self.link.lock().await = Some(link);
                // A window that does not listen yet asks when it does.
                let _ = self.page_requests.send(PageRequest::Link);
            }
        }
    }

    /// The link by which the program was opened, once.
    pub async fn take_link(&self) -> Option<Link> {
        self.link.lock().await.take()
    }

    /// What the page is asked to show from now on.
    pub fn page_requests(&self) -> broadcast::Receiver<PageRequest> {
        self.page_requests.subscribe()
    }

    /// Gives the author a name and joins the topics to begin with.
    ///
    /// # Errors
    /// As the client's; what was done before stays done.
    pub async fn finish_first_start(
        &self,
        name: &str,
        topics: Vec<String>,
    ) -> Result<AppState, AppError> {
        let client = self.client().await?;
        start::begin(&client, name, &topics).await?;
        self.begin().await?;
        self.state(&client).await
    }

    /// The client of the open profile, also when the process that ran its node has ended.
    ///
    /// # Errors
    /// `closed` before it is open and after it was closed.
    pub async fn client(&self) -> Result<Client, AppError> {
        let mut opened = self.opened.lock().await;
        if opened.is_none() {
            return Err(closed());
        }
        Ok(self.opened_client(&mut opened).await?)
    }

    /// The client, for a command about a topic that the page named.
    ///
    /// # Errors
    /// `refused` for the devices' topic; those of [`client`](Self::client).
    pub async fn client_for(&self, topic: &TopicRef) -> Result<Client, AppError> {
        let client = self.client().await?;
        client.refuse_devices_topic(topic).await?;
        Ok(client)
    }

    /// The settings.
    ///
    /// # Errors
    /// When the configuration cannot be read.
    pub async fn settings(&self) -> Result<SettingsView, AppError> {
        let desktop = OfDesktop {
            has_tray: self.tray.is_seen().await,
            start_at_login: self.at_login.is_on(),
        };
        let opened = self.opened.lock().await;
        let running = opened.as_ref().map(|opened| &opened.settings);
        let window = self.window.lock().await;
        settings::view(&self.home, &self.flags, &window, running, desktop)
    }

    /// Changes settings.
    ///
    /// # Errors
    /// As [`settings::change`].
    pub async fn change_settings(&self, change: SettingsChange) -> Result<SettingsView, AppError> {
        if let Some(is_on) = change.start_at_login {
            self.at_login.set(is_on)?;
        }
        let sets_app_url = change.app_url.is_some();
        let mut window = self.window.lock().await;
        settings::change(&self.home, &self.flags, &mut window, change)?;
        let language = window.language;
        drop(window);
        self.tray.speak(language).await;
        if sets_app_url {
            self.apply_app_url().await?;
        }
        self.settings().await
    }

    /// Starts the own node anew if the app's host has changed: its tunnel, its certificate authorities and its
    /// contact for push services all depend on that. The node of another program waits for its next start.
    async fn apply_app_url(&self) -> Result<(), AppError> {
        let wanted = self.configured()?.settings.web.app_url;
        let opened = self.opened.lock().await;
        let is_outdated = opened.as_ref().is_some_and(|open| {
            open.access.own_node().is_some() && open.settings.web.app_url != wanted
        });
        if is_outdated {
            self.change_stopped(opened, async |_| Ok(())).await?;
        }
        Ok(())
    }

    /// The settings that concern the window alone.
    pub async fn window_settings(&self) -> WindowSettings {
        self.window.lock().await.clone()
    }

    /// Asks the page to show something. Returns false if no page listens yet.
    pub fn request(&self, request: PageRequest) -> bool {
        self.page_requests.send(request).is_ok()
    }

    /// Carries out the pending deletions, and ends the node if it is ours.
    pub async fn close(&self) {
        self.is_closing.store(true, Ordering::Release);
        self.setup().cancel();
        // The lock stays taken, so that a second call does not end the program meanwhile.
        let mut guard = self.opened.lock().await;
        let Some(opened) = guard.take() else {
            return;
        };
        if let Err(failure) = setup::cancel_pairing(opened.access.client()).await {
            tracing::debug!(error = failure.in_one_line(), "failed to end a ticket");
        }
        if let Err(failure) = self.deletions.flush(opened.access.client()).await {
            tracing::warn!(error = failure.in_one_line(), "failed to delete posts");
        }
        if let Err(failure) = opened.access.close().await {
            tracing::warn!(
                error = failure.in_one_line(),
                "the node did not end cleanly"
            );
        }
    }
}

/// Takes the open profile in order to end its node. The node of another process is refused.
fn take_own_node(opened: &mut Option<Opened>) -> Result<Access, AppError> {
    match opened.take_if(|open| open.access.own_node().is_some()) {
        Some(open) => Ok(open.access),
        None if opened.is_some() => Err(AppError::of(FrontEndProblem::NodeOfOtherProgram)),
        None => Err(closed()),
    }
}

fn closed() -> AppError {
    AppError::of(FrontEndProblem::ProfileNotOpen)
}

#[cfg(test)]
pub mod tests {
    use kukuri_application::views::{CheckName, CheckResult, Loss};

    use super::*;

    /// An app on a new profile that reaches nobody and keeps its keys in a file.
    pub fn app(folder: &tempfile::TempDir, settings: &[&str]) -> App {
        write_passphrase(folder);
        let home = Home::locate(Some(&folder.path().join("home")), "default");
        let passphrase = folder.path().join("passphrase");
        let file = format!("keyring.passphrase_file={}", passphrase.display());
        let offline = [
            "network.mode=lan",
            "network.bind=127.0.0.1:0",
            "network.port_mapping=false",
            "discovery.mdns.enabled=false",
            "keyring.store=file",
            &file,
        ];
        let flags = offline.iter().chain(settings);
        let flags = flags.map(|flag| (*flag).to_owned()).collect();
        let home = home.expect("a profile");
        let at_login = AtLogin::below(folder.path());
        App::new(home, flags, None, None, at_login)
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn closing_deletes_the_pending_posts_and_not_the_undone_ones() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let topic: TopicRef = "lobby".parse().expect("a name");
        let first = app(&folder, &[]);
        first.open().await.expect("it opens");
        let client = first.client().await.expect("it is open");
        client.join(&topic).await.expect("joined");
        let mut ids = Vec::new();
        for text in ["deleted", "undone"] {
            let id = client.post(&topic, text).await.expect("posted").event.id();
            first.deletions.set(topic.clone(), id, true);
            ids.push(id);
        }
        first.deletions.set(topic.clone(), ids[1], false);
        first.close().await;

        let again = app(&folder, &[]);
        again.open().await.expect("it opens");
        let client = again.client().await.expect("it is open");
        for (id, is_deleted) in ids.into_iter().zip([true, false]) {
            let posts = client.posts(&topic, vec![id]).await.expect("posts");
            assert_eq!(posts[0].deleted_at.is_some(), is_deleted);
        }
        again.close().await;
    }

    fn write_passphrase(folder: &tempfile::TempDir) {
        let passphrase = folder.path().join("passphrase");
        std::fs::write(&passphrase, "correct horse\n").expect("written");
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt as _;
            let private = std::fs::Permissions::from_mode(0o600);
            std::fs::set_permissions(&passphrase, private).expect("set");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn what_was_opened_ahead_is_what_the_window_shows() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let first = app(&folder, &[]);
        first.open_ahead(None).await;
        let opened = first.client().await.expect("it is open already");
        let state = first.open().await.expect("it is open");
        let AppState::FirstStart { author, .. } = state else {
            panic!("expected a first start: {state:?}");
        };
        let status = opened.status().await.expect("the same node answers");
        assert_eq!(author.pubkey, status.author.pubkey);
        let begun = first.finish_first_start("Mika", vec!["lobby".to_owned()]);
        begun.await.expect("it begins");
        first.close().await;

        let again = app(&folder, &[]);
        again.open_ahead(None).await;
        let state = again.open().await.expect("it is open");
        let AppState::Ready { status, .. } = state else {
            panic!("expected the open profile: {state:?}");
        };
        assert_eq!(status.author.pubkey, author.pubkey);
        assert_eq!(status.topics.len(), 1);
        again.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn why_opening_ahead_failed_is_shown_once() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        std::fs::remove_file(folder.path().join("passphrase")).expect("removed");
        app.open_ahead(None).await;
        // Mended meanwhile: what is shown is still what was found.
        write_passphrase(&folder);
        let state = app.open().await.expect("a state");
        let AppState::Blocked { error, .. } = state else {
            panic!("expected to be blocked: {state:?}");
        };
        assert!(error.message.contains("passphrase"), "{error:?}");
        // Trying again opens it.
        let state = app.open().await.expect("a state");
        let AppState::FirstStart { .. } = state else {
            panic!("expected a first start: {state:?}");
        };
        app.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_typed_passphrase_is_no_changed_setting() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let first = app(&folder, &[]);
        first.open().await.expect("it opens");
        first.close().await;

        let again = app(&folder, &[]);
        std::fs::remove_file(folder.path().join("passphrase")).expect("removed");
        let state = again.open().await.expect("a state");
        assert!(matches!(state, AppState::Blocked { .. }), "{state:?}");
        let state = again.unlock("correct horse".to_owned()).await;
        let state = state.expect("a state");
        assert!(matches!(state, AppState::FirstStart { .. }), "{state:?}");
        let settings = again.settings().await.expect("the configuration is right");
        assert!(!settings.needs_restart);
        again.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_address_of_the_app_acts_without_a_restart() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        app.open().await.expect("it opens");
        let set = async |typed: &str| {
            let mut change = SettingsChange::default();
            change.app_url = Some(typed.to_owned());
            let settings = app.change_settings(change).await.ok()?;
            Some((settings.app_url, settings.needs_restart))
        };
        let origin = "https://app.invalid".to_owned();
        assert_eq!(set(" app.invalid/ ").await, Some((origin, false)));
        assert_eq!(set("app.invalid/kukuri").await, None);
        assert_eq!(set("").await, Some((String::new(), false)));
        app.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_key_that_cannot_be_imported_leaves_the_profile_open() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        app.open().await.expect("it opens");
        std::fs::write(app.home.config_file(), "colour = 1").expect("written");
        let imported = app.import_key("01".repeat(32), None).await;
        assert_eq!(imported.expect_err("no such setting").code, "config");
        let client = app.client().await.expect("the profile is open");
        client.status().await.expect("its node runs");
        app.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_backup_comes_back_at_the_first_start_and_nowhere_else() {
        let passphrase = || "correct horse battery".to_owned();
        let folder = tempfile::tempdir().expect("a temporary folder");
        let file = folder.path().join("kukuri.backup").display().to_string();
        let first = app(&folder, &[]);
        first.open().await.expect("it opens");
        let begun = first.finish_first_start("Mika", vec!["lobby".to_owned()]);
        begun.await.expect("it begins");
        let made = setup::tests::back_up(&first, &file).await;
        assert_eq!(Some(made), first.home.last_backup());
        let used = first.open_backup(&file, passphrase()).await;
        assert_eq!(used.expect_err("it is in use").code, "profile_exists");
        let author = first.client().await.expect("it is open").author();
        first.close().await;

        let other = tempfile::tempdir().expect("a temporary folder");
        let second = app(&other, &[]);
        let state = second.open().await.expect("it opens");
        assert!(matches!(state, AppState::FirstStart { .. }), "{state:?}");
        let missing = second.open_backup("/no/such/file", String::new()).await;
        assert_eq!(missing.expect_err("no file").code, "not_found");
        let wrong = second.open_backup(&file, "wrong".to_owned()).await;
        assert_eq!(wrong.expect_err("wrong").code, "wrong_passphrase");
        let opened = second.open_backup(&file, passphrase()).await;
        let opened = opened.expect("it opens");
        assert_eq!(opened.author.name.as_deref(), Some("Mika"));
        assert_eq!((opened.topics, opened.private_topics), (1, 0));
        assert_eq!(opened.devices, []);
        let state = second.restore_backup(&[], Loss::default()).await;
        let state = state.expect("it comes back");
        let AppState::Ready { status, .. } = state else {
            panic!("expected the profile: {state:?}");
        };
        assert_eq!(status.author.pubkey, author);
        assert_eq!(status.author.name.as_deref(), Some("Mika"));
        assert_eq!(status.topics[0].name.as_str(), "lobby");
        assert!(second.home.last_backup().is_some());
        second.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_first_start_offers_the_configured_topics() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &["topics.default=#Weaving,東京"]);
        let state = app.open().await.expect("it opens");
        let AppState::FirstStart { suggested, .. } = state else {
            panic!("expected a first start: {state:?}");
        };
        let names: Vec<String> = suggested.iter().map(ToString::to_string).collect();
        assert_eq!(names, ["weaving", "東京"]);
        let ticket = format!("kukuri1{}", "a2b3c4d5".repeat(20));
        for (name, topics) in [("Mika", vec![ticket.clone()]), (&ticket[..64], Vec::new())] {
            let refused = app.finish_first_start(name, topics).await;
            refused.expect_err("a ticket is no name");
        }
        let state = app.open().await.expect("it is open");
        assert!(matches!(state, AppState::FirstStart { .. }), "{state:?}");
        let chosen = names[1..].to_vec();
        let state = app.finish_first_start("Mika", chosen).await;
        let AppState::Ready { status, .. } = state.expect("it begins") else {
            panic!("expected to begin");
        };
        let joined: Vec<&str> = status
            .topics
            .iter()
            .map(|topic| topic.name.as_str())
            .collect();
        assert_eq!(joined, ["東京"]);
        assert_eq!(status.author.name.as_deref(), Some("Mika"));
        app.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_device_is_checked_before_and_after_the_profile_is_open() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        let results = async || -> Vec<(CheckName, CheckResult)> {
            let found = app
                .check_device()
                .await
                .expect("the configuration is right");
            let checks = found.checks.into_iter();
            checks.map(|check| (check.name, check.result)).collect()
        };
        let before = results().await;
        let names: Vec<CheckName> = before.iter().map(|(name, _)| *name).collect();
        let own = [CheckName::Node, CheckName::Database, CheckName::Keyring];
        let network = [
            CheckName::Clock,
            CheckName::Port,
            CheckName::Dht,
            CheckName::Lan,
            CheckName::Udp,
            CheckName::Relay,
        ];
        assert_eq!(names, [own.as_slice(), &network].concat());
        // The system knows about the clock and its ports without a profile.
        let is_skipped = |(name, result): &(CheckName, CheckResult)| {
            matches!(name, CheckName::Clock | CheckName::Port) || *result == CheckResult::Skipped
        };
        assert!(before.iter().all(is_skipped), "{before:?}");
        assert!(!app.home.folder().exists(), "looking makes nothing");
        app.open().await.expect("it opens");
        let after = results().await;
        assert_eq!(after[..3], own.map(|name| (name, CheckResult::Ok)));
        app.close().await;
    }
}
