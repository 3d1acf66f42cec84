//! Opens and closes the port and the tunnel, and says under which address browsers find them.

use std::{
    fs, io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr},
    ops::Range,
    path::PathBuf,
    sync::{Arc, OnceLock},
    time::Duration,
};

use async_trait::async_trait;
use axum::Router;
use futures_util::future::BoxFuture;
use kukuri_application::{
    browsers::{WebAddress, WebListener},
    catalogue::problems::BrowserProblem,
    client::WeakClient,
    ports::{Tunnel, TunnelListener},
    views::{WebObservation, WebReach},
};
use kukuri_domain::TopicName;
use kukuri_node::{
    Client, Code, Failure, config::WebSettings, failure::not_written, home::replace_private,
};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use socket2::{Domain, Socket, Type};
use tokio::{net::TcpListener, sync::Mutex, task::spawn_blocking, time::timeout};
use tokio_util::{
    sync::CancellationToken,
    task::{AbortOnDropHandle, TaskTracker},
};

use crate::{
    PORT_FILE,
    certificate::Certificate,
    connections,
    page::Page,
    probe,
    routes::{self, Site},
    site, tunnel,
};

/// The ports of which a profile draws its own. They lie below those that systems hand out.
const PORTS: Range<u16> = 20_000..32_768;

/// Draws until the system chooses the port.
const DRAWS_MAX: usize = 100;

/// The ports that earlier releases gave to every profile. Only a signed-in browser keeps a profile there.
const SHARED_PORTS: Range<u16> = 4880..4980;

/// How long the end of the node waits for requests that are under way.
const SHUTDOWN_MAX: Duration = Duration::from_secs(1);

/// What a link encodes in the URL of a relay.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-');

/// How long a code waits for a relay.
const RELAY_MAX: Duration = Duration::from_secs(10);

/// Addresses of the machine that a code names. The later ones are those of containers.
const ADDRESSES_MAX: usize = 6;

/// What a [`Server`] needs to know.
#[derive(Clone)]
pub struct ServerConfig {
    /// The configuration.
    pub settings: WebSettings,
    /// Where it keeps its files. It makes the folder when it first listens.
    pub folder: PathBuf,
    /// The machine's name.
    pub host_name: Option<String>,
    /// The topics that a first start offers.
    pub suggested_topics: Vec<TopicName>,
    /// Finds the addresses at which other machines reach this one, the likeliest first.
    pub local_addresses: fn() -> BoxFuture<'static, Vec<IpAddr>>,
    /// The endpoint for browsers anywhere; `None` if the node uses no relays.
    pub tunnel: Option<Arc<dyn Tunnel>>,
    /// The limit for files that pass the tunnel's relays.
    pub relay_bytes_max: Option<u64>,
    /// The authorities that it trusts when it tries its own public address, or the host of the app.
    pub client_tls: Arc<rustls::ClientConfig>,
}

/// The web server of one node. It has no task and no socket while its port and its tunnel are closed.
pub struct Server {
    config: ServerConfig,
    client: OnceLock<WeakClient>,
    open: Mutex<Option<Open>>,
    stop: CancellationToken,
    tasks: TaskTracker,
}

struct Open {
    site: Arc<Site>,
    /// `None` while it is closed, and if a change of the reach has failed.
    port: Option<Port>,
    /// The router of the port, and what ends its connections. Both outlast a change of the reach.
    serving: Option<(Router, CancellationToken)>,
    tunnel: Option<(Arc<dyn TunnelListener>, CancellationToken)>,
}

struct Port {
    address: SocketAddr,
    certificate: Option<Arc<Certificate>>,
    /// Whether it takes IPv6, by its address or by a second socket.
    has_ipv6: bool,
    accept: Vec<AbortOnDropHandle<()>>,
}

impl Server {
    /// A server whose port is closed.
    pub fn new(config: ServerConfig) -> Self {
        Self {
            config,
            client: OnceLock::new(),
            open: Mutex::default(),
            stop: CancellationToken::new(),
            tasks: TaskTracker::new(),
        }
    }

    /// Names the node that it serves. The port does not open before that.
    pub fn attach(&self, client: &Client) {
        self.client.get_or_init(|| client.downgrade());
    }

    /// Closes the port and the tunnel for good, and gives requests that are under way a moment to finish.
    pub async fn shutdown(&self) {
        self.stop.cancel();
        self.close().await;
        self.open.lock().await.take();
        self.tasks.close();
        if timeout(SHUTDOWN_MAX, self.tasks.wait()).await.is_err() {
            tracing::debug!("a request of a browser outlasts the node");
        }
    }

    fn wanted_ip(&self, reach: WebReach) -> IpAddr {
        match (self.config.settings.listen, reach) {
            (Some(address), _) => address.ip(),
            (None, WebReach::Machine) => Ipv4Addr::LOCALHOST.into(),
            (None, _) => Ipv4Addr::UNSPECIFIED.into(),
        }
    }

    /// The site, which the first of port and tunnel opens.
    async fn open_site<'a>(&self, slot: &'a mut Option<Open>) -> Result<&'a mut Open, Failure> {
        if self.stop.is_cancelled() {
            return Err(Failure::closed());
        }
        let open = match slot.take() {
            Some(open) => open,
            None => self.new_site().await?,
        };
        Ok(slot.insert(open))
    }

    async fn new_site(&self) -> Result<Open, Failure> {
        let client = self.client.get().and_then(WeakClient::upgrade);
        let config = self.config.clone();
        let client = client.ok_or_else(Failure::closed)?;
        let stop = self.stop.child_token();
        let tasks = self.tasks.clone();
        let site = spawn_blocking(move || Site::new(client, config, stop, tasks));
        Ok(Open {
            site: Arc::new(site.await.map_err(Failure::unexpected)?),
            port: None,
            serving: None,
            tunnel: None,
        })
    }

    /// Binds the configured port, else the one that the profile keeps: a session belongs to its address.
    async fn bind(&self, ip: IpAddr, may_move: bool) -> Result<TcpListener, Failure> {
        let file = self.config.folder.join(PORT_FILE);
        // A file that is missing or damaged is replaced below.
        let kept = || fs::read_to_string(&file).ok()?.trim().parse::<u16>().ok();
        let configured = self.config.settings.listen.map(|address| address.port());
        let is_kept = |port: &u16| !(may_move && SHARED_PORTS.contains(port));
        if let Some(port) = configured.or_else(|| kept().filter(is_kept)) {
            let bound = TcpListener::bind((ip, port)).await;
            if bound.is_ok() || configured.is_some() || !may_move {
                return bound.map_err(|error| not_served((ip, port).into(), &error));
            }
        }
        let mut draws = 0..DRAWS_MAX;
        loop {
            let port = draws.next().map_or(0, |_| rand::random_range(PORTS));
            match TcpListener::bind((ip, port)).await {
                // It is taken, or Windows has reserved it.
                Err(_) if port != 0 => {}
                Err(error) => return Err(not_served((ip, port).into(), &error)),
                Ok(listener) => {
                    let port = listener.local_addr().map_err(Failure::unexpected)?.port();
                    let written = replace_private(&file, format!("{port}\n").as_bytes());
                    written.map_err(|error| not_written(&file, &error))?;
                    return Ok(listener);
                }
            }
        }
    }

    async fn address_of(&self, port: &Port, reach: WebReach) -> WebAddress {
        let plain = |ip: IpAddr| WebAddress {
            url: format!("http://{}", SocketAddr::new(ip, port.address.port())),
            is_local: true,
            ..WebAddress::default()
        };
        let bound = port.address.ip();
        let mut others = Vec::new();
        let ip = match (reach, &self.config.settings.public_url) {
            (WebReach::Machine, _) if bound.is_loopback() => bound,
            (WebReach::Machine, _) if bound.is_unspecified() => loopback_like(bound),
            (_, Some(url)) => {
                return WebAddress {
                    url: url.origin().ascii_serialization(),
                    ..WebAddress::default()
                };
            }
            _ if bound.is_unspecified() => {
                others = (self.config.local_addresses)().await;
                others.retain(|ip| ip.is_ipv4() || port.has_ipv6);
                others.truncate(ADDRESSES_MAX);
                if others.is_empty() {
                    loopback_like(bound)
                } else {
                    others.remove(0)
                }
            }
            _ => bound,
        };
        if ip.is_loopback() {
            return plain(ip);
        }
        let secure = |ip| format!("https://{}", SocketAddr::new(ip, port.address.port()));
        WebAddress {
            url: secure(ip),
            fingerprint: port.certificate.as_ref().and_then(|it| it.fingerprint()),
            others: others.into_iter().map(secure).collect(),
            ..WebAddress::default()
        }
    }
}

#[async_trait]
impl WebListener for Server {
    fn is_configured(&self) -> bool {
        self.config.settings.listen.is_some()
    }

    fn is_self_signed(&self) -> bool {
        let settings = &self.config.settings;
        settings.certificate.is_none() && settings.public_url.is_none()
    }

    fn app_url(&self) -> Result<String, BrowserProblem> {
        let url = site::app_url(&self.config.settings, self.config.tunnel.is_some())?;
        Ok(url.origin().ascii_serialization())
    }

    async fn check_site(&self) -> Result<(), BrowserProblem> {
        let url = site::app_url(&self.config.settings, self.config.tunnel.is_some())?;
        site::check_fit(url, &self.config.client_tls).await
    }

    async fn set_tunnel(&self, is_open: bool) -> Result<(), Failure> {
        let mut slot = self.open.lock().await;
        let Some(tunnel) = self.config.tunnel.as_ref().filter(|_| is_open) else {
            if let Some((_, stop)) = slot.as_mut().and_then(|open| open.tunnel.take()) {
                stop.cancel();
            }
            close_if_unused(&mut slot);
            return Ok(());
        };
        let open = self.open_site(&mut slot).await?;
        if open.tunnel.is_none() {
            let listener = tunnel.open().await?;
            let site = open.site.clone();
            let relays = tunnel.address().relays;
            let stop = site.stop.child_token();
            open.tunnel = Some((listener.clone(), stop.clone()));
            self.tasks
                .spawn(tunnel::accept(listener, relays, site, stop));
            tracing::info!("serving browsers through relays");
        }
        Ok(())
    }

    async fn tunnel_address(&self) -> Result<WebAddress, BrowserProblem> {
        let listener = {
            let open = self.open.lock().await;
            open.as_ref().and_then(|open| open.tunnel.clone())
        };
        let (Some(tunnel), Some((listener, _))) = (&self.config.tunnel, listener) else {
            return Err(BrowserProblem::NoRelayForPhones);
        };
        let online = timeout(RELAY_MAX, listener.online()).await;
        online.map_err(|_elapsed| BrowserProblem::NoRelayForPhones)?;
        let address = tunnel.address();
        let relays = address.relays.iter().filter(|_| !address.are_relays_public);
        Ok(WebAddress {
            url: self.app_url()?,
            node: Some(address.peer),
            relays: Vec::from_iter(relays.map(|url| utf8_percent_encode(url, ENCODED).to_string())),
            ..WebAddress::default()
        })
    }

    async fn listen(&self, reach: WebReach, may_move: bool) -> Result<(), Failure> {
        let mut slot = self.open.lock().await;
        let open = self.open_site(&mut slot).await?;
        let (router, stop) = match open.serving.clone() {
            Some(serving) => serving,
            None => {
                let folder = self.config.settings.page.clone();
                let page = spawn_blocking(move || Page::load(folder.as_deref())).await;
                let router = routes::router(&open.site, page.map_err(Failure::unexpected)??);
                let serving = (router, open.site.stop.child_token());
                open.serving.insert(serving).clone()
            }
        };
        let ip = self.wanted_ip(reach);
        if open.port.as_ref().is_some_and(|it| it.address.ip() == ip) {
            return Ok(());
        }
        let config = self.config.clone();
        let certificate = spawn_blocking(move || Certificate::for_address(&config, ip));
        let certificate = certificate
            .await
            .map_err(Failure::unexpected)??
            .map(Arc::new);
        if let Some(port) = open.port.take() {
            port.close().await;
        }
        let listener = self.bind(ip, may_move).await?;
        let address = listener.local_addr().map_err(Failure::unexpected)?;
        let mut listeners = vec![listener];
        if ip.is_unspecified() && !self.is_configured() {
            match bind_ipv6(address.port()) {
                Ok(listener) => listeners.push(listener),
                Err(error) => tracing::debug!(%error, "browsers are served over IPv4 only"),
            }
        }
        let has_ipv6 = ip.is_ipv6() || listeners.len() > 1;
        let accept = Vec::from_iter(listeners.into_iter().map(|listener| {
            let certificate = certificate.clone();
            let site = open.site.clone();
            let accept =
                connections::accept(listener, certificate, router.clone(), site, stop.clone());
            AbortOnDropHandle::new(self.tasks.spawn(accept))
        }));
        open.port = Some(Port {
            address,
            certificate,
            has_ipv6,
            accept,
        });
        tracing::info!(%address, "serving browsers");
        Ok(())
    }

    async fn close(&self) {
        let mut slot = self.open.lock().await;
        if let Some(open) = &mut *slot {
            if let Some((_, stop)) = open.serving.take() {
                stop.cancel();
            }
            if let Some(port) = open.port.take() {
                port.close().await;
            }
        }
        close_if_unused(&mut slot);
    }

    async fn address(&self, reach: WebReach) -> Option<WebAddress> {
        let open = self.open.lock().await;
        Some(self.address_of(open.as_ref()?.port.as_ref()?, reach).await)
    }

    async fn observe(&self) -> Result<Option<WebObservation>, Failure> {
        let (mut observed, instance) = {
            let open = self.open.lock().await;
            let Some(Open {
                site,
                port: Some(port),
                ..
            }) = &*open
            else {
                return check_settings(&self.config.settings).await.map(|()| None);
            };
            let address = self.address_of(port, WebReach::Network).await;
            let observed = WebObservation {
                listen: port.address,
                url: address.url,
                is_confined: self.is_configured() && address.is_local,
                certificate_ends_at: port.certificate.as_ref().and_then(|it| it.ends_at()),
                public_url_error: None,
                asks_for_password: false,
            };
            (observed, site.instance.clone())
        };
        if let Some(url) = &self.config.settings.public_url {
            let found = probe::leads_to(url, &instance, &self.config.client_tls).await;
            observed.asks_for_password = found == Ok(probe::Found::Password);
            observed.public_url_error = found.err();
        }
        Ok(Some(observed))
    }
}

impl Port {
    /// Returns once the socket is free.
    async fn close(self) {
        for accept in self.accept {
            accept.abort();
            // The error says that it was aborted.
            let _ = accept.await;
        }
    }
}

fn close_if_unused(slot: &mut Option<Open>) {
    if let Some(open) = slot.take_if(|open| open.serving.is_none() && open.tunnel.is_none()) {
        open.site.stop.cancel();
    }
}

/// Listens on all addresses of IPv6, beside a socket of IPv4 at the same port.
fn bind_ipv6(port: u16) -> io::Result<TcpListener> {
    let socket = Socket::new(Domain::IPV6, Type::STREAM, None)?;
    socket.set_only_v6(true)?;
    // As tokio does. On Windows it would take the port from another program.
    socket.set_reuse_address(cfg!(unix))?;
    socket.set_nonblocking(true)?;
    socket.bind(&SocketAddr::from((Ipv6Addr::UNSPECIFIED, port)).into())?;
    socket.listen(128)?;
    TcpListener::from_std(socket.into())
}

/// Tries the page, the certificate and the port that the user has set. No server may have that port open.
///
/// # Errors
/// The failure that a [`Server`] would have.
pub async fn check_settings(settings: &WebSettings) -> Result<(), Failure> {
    let listen = settings.listen;
    let settings = settings.clone();
    let read = spawn_blocking(move || {
        if settings.page.is_some() || listen.is_some() {
            Page::load(settings.page.as_deref())?;
        }
        Certificate::of_user(&settings)
    });
    read.await.map_err(Failure::unexpected)??;
    if let Some(address) = listen {
        let bound = TcpListener::bind(address).await;
        bound.map_err(|error| not_served(address, &error))?;
    }
    Ok(())
}

fn loopback_like(ip: IpAddr) -> IpAddr {
    match ip {
        IpAddr::V4(_) => Ipv4Addr::LOCALHOST.into(),
        IpAddr::V6(_) => Ipv6Addr::LOCALHOST.into(),
    }
}

fn not_served(address: SocketAddr, error: &io::Error) -> Failure {
    let address = address.to_string();
    let cause = error.to_string();
    let failure = Failure::from(BrowserProblem::WebNotServed { address, cause });
    match error.kind() {
        io::ErrorKind::AddrInUse => failure.code(Code::PortTaken),
        _ => failure,
    }
}
