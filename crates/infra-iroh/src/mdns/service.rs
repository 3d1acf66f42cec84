//! The one task that speaks multicast DNS.
//!
//! Owns the sockets. On each interface it asks and answers when [`super::pace`] allows it. Must
//! never end because of an interface: where none works, it says so in the table and looks again.

use std::{
    collections::BTreeSet,
    io,
    net::{IpAddr, SocketAddr},
    task::Poll,
    time::Duration,
};

use iroh::EndpointId;
use kukuri_domain::{PeerAddress, SwarmId, limits::PEER_ADDRESSES_MAX, roster::Call};
use tokio::time::Instant;
use tracing::{debug, info};

use super::{
    Learnt, Mdns,
    interfaces::{LanInterface, Lane, MDNS_PORT, Way, interfaces},
    message::{self, Heard, Shown},
    pace::{Answers, News, Questions},
    table::LanTable,
};
use crate::timer::sleep_until_some;

/// The largest packet that multicast DNS allows (RFC 6762, 17).
const PACKET_BYTES_MAX: usize = 9_000;

/// How soon the interfaces are looked at again while none carries multicast.
const TROUBLE_PAUSE: Duration = Duration::from_secs(10);

/// The shortest pause between two looks at a tentative address. It is usable after a second or two.
const TENTATIVE_PAUSE: Duration = Duration::from_millis(100);

/// The service of one network.
pub(super) struct Service {
    mdns: Mdns,
    learnt: Learnt,
    /// Every address that this service has shown, since it hears itself, too.
    told_of: BTreeSet<SocketAddr>,
    /// Where the endpoint listens.
    bound: Vec<SocketAddr>,
    links: Vec<Link>,
    /// Why the last interface could not be used.
    refused: Option<String>,
    look_at: Option<Instant>,
    /// When the service started, or the interfaces last changed.
    changed_at: Instant,
    news: News,
    /// Whether topics, addresses or interfaces may have changed since it was looked at.
    is_news: bool,
    told: Option<(Vec<SwarmId>, Vec<Call>, Vec<SocketAddr>)>,
}

/// One interface.
struct Link {
    lan: LanInterface,
    lanes: Vec<Speaking>,
    questions: Questions,
    /// The last question as it was sent, since we hear it too.
    asked: Vec<u8>,
}

/// One family of addresses on it.
struct Speaking {
    lane: Lane,
    answers: Answers,
    /// Why the last packet could not be sent.
    trouble: Option<String>,
}

impl Speaking {
    fn open(way: Way) -> io::Result<Self> {
        Ok(Self {
            lane: Lane::open(way, MDNS_PORT)?,
            answers: Answers::default(),
            trouble: None,
        })
    }

    async fn send(&mut self, packet: &[u8]) -> bool {
        self.trouble = match self.lane.send(packet).await {
            Ok(()) => None,
            Err(error) => {
                debug!(way = ?self.lane.way, %error, "multicast was not sent");
                Some(error.to_string())
            }
        };
        self.trouble.is_none()
    }
}

impl Service {
    pub(super) fn new(mdns: Mdns, learnt: Learnt, bound: Vec<SocketAddr>) -> Self {
        Self {
            mdns,
            learnt,
            told_of: BTreeSet::new(),
            bound,
            links: Vec::new(),
            refused: None,
            look_at: None,
            changed_at: Instant::now(),
            news: News::default(),
            is_news: true,
            told: None,
        }
    }

    pub(super) async fn run(mut self) {
        let mut topics = self.mdns.0.topics.changes();
        let mut adverts = self.mdns.0.adverts.changes();
        let mut calls = self.mdns.0.calls.changes();
        let mut addresses = self.mdns.0.addresses.subscribe();
        let mut wakes = self.mdns.0.wakes.subscribe();
        let mut woke = 0;
        let mut buffer = vec![0; PACKET_BYTES_MAX];
        let mut turn = 0;
        self.look().await;
        loop {
            if std::mem::take(&mut self.is_news) {
                self.tell_news();
            }
            let due = self.due();
            tokio::select! {
                (link, lane, packet) = receive(&self.links, &mut buffer, &mut turn) => match packet {
                    Ok((len, from)) => self.hear(link, lane, &buffer[..len], from),
                    Err(error) => {
                        debug!(%error, "an interface is no longer heard");
                        self.links.remove(link);
                        self.look_at = Some(Instant::now() + TROUBLE_PAUSE);
                    }
                },
                () = sleep_until_some(due) => self.speak().await,
                changed = topics.changed() => match changed {
                    Ok(()) => self.is_news = true,
                    Err(_closed) => return,
                },
                changed = adverts.changed() => match changed {
                    Ok(()) => self.is_news = true,
                    Err(_closed) => return,
                },
                changed = calls.changed() => match changed {
                    Ok(()) => self.is_news = true,
                    Err(_closed) => return,
                },
                changed = addresses.changed() => match changed {
                    Ok(()) => self.is_news = true,
                    Err(_closed) => return,
                },
                changed = wakes.changed() => {
                    if changed.is_err() {
                        return;
                    }
                    let wakes = *wakes.borrow_and_update();
                    if std::mem::replace(&mut woke, wakes) != wakes {
                        self.begin_anew();
                    }
                    self.changed_at = Instant::now();
                    self.look().await;
                }
            }
        }
    }

    /// When something is to be said or looked at.
    fn due(&self) -> Option<Instant> {
        let links = self.links.iter().flat_map(|link| {
            let answers = link.lanes.iter().filter_map(|one| one.answers.next);
            answers.chain([link.questions.next])
        });
        links.chain(self.look_at).min()
    }

    /// Opens sockets on interfaces that have come, and closes those of interfaces that have gone.
    async fn look(&mut self) {
        let now = Instant::now();
        let interfaces = interfaces().await;
        // The pauses grow, because an address stays tentative on an interface without a cable.
        let pause = TENTATIVE_PAUSE.max(now.duration_since(self.changed_at) / 4);
        self.look_at = interfaces.has_tentative.then_some(now + pause);
        self.refused = None;
        self.is_news = true;
        let mut before = std::mem::take(&mut self.links);
        for lan in interfaces.lans {
            let known = before.iter().position(|link| link.lan.name == lan.name);
            let known = known.map(|at| before.swap_remove(at));
            if let Some(link) = self.follow(known, lan, now) {
                self.links.push(link);
            }
        }
        for link in before {
            info!(interface = link.lan.name, "multicast ends here");
            self.forget(&link.lan);
        }
        self.judge(now);
    }

    /// The link of an interface as it is now; `None` if it cannot be used.
    fn follow(&mut self, known: Option<Link>, lan: LanInterface, now: Instant) -> Option<Link> {
        let mut link = match known {
            Some(mut link) if link.lan.is_same_link(&lan) => {
                link.lan = lan;
                link
            }
            Some(mut link) => {
                self.forget(&link.lan);
                link.questions.restart(now);
                link.lanes.clear();
                Link { lan, ..link }
            }
            None => Link {
                lan,
                lanes: Vec::new(),
                questions: Questions::start(now),
                asked: Vec::new(),
            },
        };
        for way in &link.lan.ways {
            if link.lanes.iter().any(|one| one.lane.way == *way) {
                continue;
            }
            match Speaking::open(*way) {
                Ok(mut speaking) => {
                    info!(interface = link.lan.name, ?way, "multicast begins here");
                    if self.told.is_some() {
                        speaking.answers.changed(now);
                    }
                    link.lanes.push(speaking);
                }
                Err(error) => {
                    debug!(interface = link.lan.name, ?way, %error, "no multicast here");
                    self.refused = Some(error.to_string());
                }
            }
        }
        (!link.lanes.is_empty()).then_some(link)
    }

    fn forget(&self, lan: &LanInterface) {
        let forget = |table: &mut LanTable| table.forget_interface(&lan.name);
        self.mdns.0.table.send_modify(forget);
    }

    /// Others may have forgotten us, and new ones may be there.
    fn begin_anew(&mut self) {
        let now = Instant::now();
        for link in &mut self.links {
            link.questions.restart(now);
        }
        self.told = None;
    }

    /// Says in the table whether anything can be sent.
    fn judge(&mut self, now: Instant) {
        let lanes = || self.links.iter().flat_map(|link| &link.lanes);
        let trouble = if lanes().any(|one| one.trouble.is_none()) {
            None
        } else {
            lanes()
                .find_map(|one| one.trouble.clone())
                .or_else(|| self.refused.clone())
                .or_else(|| Some("no network interface is up".to_owned()))
        };
        if trouble.is_some() {
            let latest = now + TROUBLE_PAUSE;
            self.look_at = Some(self.look_at.map_or(latest, |at| at.min(latest)));
        }
        self.mdns.0.table.send_if_modified(|table| {
            let is_new = table.trouble != trouble;
            if is_new {
                info!(?trouble, "multicast");
                table.trouble = trouble;
            }
            is_new
        });
    }

    /// Plans an answer to everybody when topics, calls or addresses have changed. New tags alone are
    /// no reason: they change every hour at all nodes at once, the old ones stay valid for another
    /// hour, and the next answer shows the new ones.
    fn tell_news(&mut self) {
        let keys = self.mdns.0.shown_keys();
        let topics: Vec<SwarmId> = keys.iter().map(|keys| keys.swarm).collect();
        let calls = self.mdns.0.calls.all().into_iter();
        let calls: Vec<Call> = calls.map(|(_, call)| call).collect();
        if self.told.is_none() && topics.is_empty() && calls.is_empty() {
            // Nobody looks for this node yet. It still answers questions.
            return;
        }
        let addresses = self.links.iter().flat_map(|link| self.addresses(link));
        let news = Some((topics, calls, addresses.collect()));
        if self.told == news {
            return;
        }
        self.told = news;
        let at = self.news.due(Instant::now());
        for one in self.links.iter_mut().flat_map(|link| &mut link.lanes) {
            one.answers.changed(at);
        }
    }

    /// How this node is reached on a link: by the addresses of that interface first.
    fn addresses(&self, link: &Link) -> Vec<SocketAddr> {
        let port = |ip: &IpAddr| {
            let any = self.bound.iter().find(|bound| {
                bound.ip().is_unspecified() && bound.is_ipv4() == ip.is_ipv4() && bound.port() != 0
            });
            any.map(SocketAddr::port)
        };
        let own = link.lan.addresses.iter();
        let mut addresses: Vec<SocketAddr> = own
            .filter_map(|ip| Some(SocketAddr::new(*ip, port(ip)?)))
            .collect();
        // iroh names loopback where it sees nothing else.
        let is_everywhere = self.bound.iter().any(|bound| bound.ip().is_unspecified());
        let is_useless = |address: &SocketAddr| {
            is_everywhere && address.ip().is_loopback() && !link.lan.is_loopback
        };
        for address in self.mdns.0.addresses.borrow().iter() {
            if !addresses.contains(address) && !is_useless(address) {
                addresses.push(*address);
            }
        }
        addresses.truncate(PEER_ADDRESSES_MAX);
        addresses
    }

    /// Asks and shows where it is time.
    async fn speak(&mut self) {
        let now = Instant::now();
        for at in 0..self.links.len() {
            if self.links[at].questions.next <= now {
                self.ask(at, now).await;
            }
            self.show(at, now).await;
        }
        if self.look_at.is_some_and(|at| at <= now) {
            self.look().await;
        }
        self.judge(now);
    }

    /// Asks by one family only, since every machine that has both hears both.
    async fn ask(&mut self, at: usize, now: Instant) {
        self.mdns
            .0
            .table
            .send_if_modified(|table| table.expire(now));
        let fresh = self.mdns.0.table.borrow().fresh(now);
        let local = self.mdns.0.local;
        let link = &mut self.links[at];
        link.questions.asked(now);
        for one in &mut link.lanes {
            let own = one.answers.is_fresh(now).then_some(local);
            match message::question(own.into_iter().chain(fresh.iter().copied())) {
                Ok(question) => link.asked = question,
                Err(error) => {
                    debug!(%error, "a question that cannot be written");
                    return;
                }
            }
            if one.send(&link.asked).await {
                return;
            }
        }
    }

    async fn show(&mut self, at: usize, now: Instant) {
        let is_due = |one: &Speaking| one.answers.next.is_some_and(|next| next <= now);
        if !self.links[at].lanes.iter().any(is_due) {
            return;
        }
        let shown = Shown {
            id: self.mdns.0.local,
            addresses: self.addresses(&self.links[at]),
            tags: self.mdns.0.tags(),
            calls: self.mdns.0.lan_calls(),
        };
        let shown_now = shown.addresses.iter().map(as_shown);
        self.told_of.extend(shown_now);
        let calls = shown.calls.len();
        for one in self.links[at].lanes.iter_mut().filter(|one| is_due(one)) {
            let mut shown = shown.clone();
            shown.calls.rotate_left(one.answers.first_call(calls));
            let (packet, carried) = message::answer(shown).unwrap_or_else(|error| {
                debug!(%error, "an answer that cannot be written");
                (Vec::new(), calls)
            });
            if one.send(&packet).await {
                one.answers.shown(now);
                one.answers.called(carried, calls, now);
            } else {
                one.answers.failed(now)
            }
        }
    }

    fn hear(&mut self, at: usize, lane: usize, packet: &[u8], from: SocketAddr) {
        let now = Instant::now();
        let local = self.mdns.0.local;
        let link = &mut self.links[at];
        if !link.lanes[lane].lane.is_from_here(&link.lan, &from) {
            return;
        }
        let Heard {
            question,
            shown,
            gone,
        } = message::read(packet);
        if let Some(known) = question {
            if !known.contains(&local) {
                link.lanes[lane].answers.asked(now);
            }
            if packet != link.asked && is_ours_too(&self.mdns.0.table.borrow(), &known, local, now)
            {
                link.questions.asked(now);
            }
        }
        let (own, others): (Vec<_>, Vec<_>) = shown.into_iter().partition(|one| one.id == local);
        let own = own.iter().flat_map(|shown| &shown.addresses);
        if let Some(address) = own.copied().find(|address| !self.told_of.contains(address)) {
            let seen_at = self.mdns.0.clock.now().unix;
            // It need not have heard us, since both take our id for their own.
            if self.learnt.copies.see(PeerAddress::Ip(address), seen_at) {
                link.lanes[lane].answers.changed(now);
            }
        }
        let link = &self.links[at];
        for mut shown in others {
            drop_needless_link_local(&mut shown.addresses, |ip| {
                self.links.iter().any(|link| link.lan.has_route_to(ip))
            });
            link.lan.add_scope(&mut shown.addresses);
            let table = &self.mdns.0.table;
            let name = &link.lan.name;
            table.send_if_modified(|table| {
                let news = table.seen(&shown, name, from.ip(), now);
                if let Some(peer) = news {
                    self.learnt.known.add(shown.id, &peer.addresses());
                }
                let is_news = news.is_some();
                table.hear_calls(&shown, now) || is_news
            });
        }
        for id in gone {
            if id == local {
                self.learnt.copies.gone();
            }
            self.mdns.0.table.send_if_modified(|table| table.gone(id));
        }
    }
}

/// Removes the link-local IPv6 addresses of a peer that has another address on one of our subnets.
///
/// Each container adds an interface with only such an address. iroh 1.7 may answer a packet from one
/// on the wrong interface. If that packet comes first, the handshake ignores the good paths.
fn drop_needless_link_local(
    addresses: &mut Vec<SocketAddr>,
    has_route_to: impl Fn(IpAddr) -> bool,
) {
    if addresses.iter().any(|address| has_route_to(address.ip())) {
        addresses.retain(
            |address| !matches!(address.ip(), IpAddr::V6(ip) if ip.is_unicast_link_local()),
        );
    }
}

/// An address as it is read from a packet, which has no interface in it.
fn as_shown(address: &SocketAddr) -> SocketAddr {
    SocketAddr::new(address.ip(), address.port())
}

/// Whether this node would have asked the same: it knows everybody whom the asker knows, and has
/// heard all of them lately.
fn is_ours_too(
    table: &LanTable,
    known: &BTreeSet<EndpointId>,
    local: EndpointId,
    now: Instant,
) -> bool {
    let fresh = table.fresh(now);
    let is_known = |id: &EndpointId| *id == local || fresh.contains(id);
    fresh.len() == table.peers().len() && known.iter().all(is_known)
}

impl Drop for Service {
    /// Says goodbye. A node that does not hear it notices the silence two minutes later.
    fn drop(&mut self) {
        let Ok(packet) = message::goodbye(self.mdns.0.local) else {
            return; // It is as long as the others were.
        };
        let lanes = self.links.iter().flat_map(|link| &link.lanes);
        for one in lanes.filter(|one| one.answers.was_shown()) {
            if let Err(error) = one.lane.try_send(&packet) {
                debug!(%error, "no goodbye");
            }
        }
    }
}

/// The next packet on any lane. Each has its turn, so that none is drowned by another.
async fn receive(
    links: &[Link],
    buffer: &mut [u8],
    turn: &mut usize,
) -> (usize, usize, io::Result<(usize, SocketAddr)>) {
    let lanes: Vec<(usize, usize)> = links
        .iter()
        .enumerate()
        .flat_map(|(at, link)| (0..link.lanes.len()).map(move |lane| (at, lane)))
        .collect();
    std::future::poll_fn(|context| {
        for n in 0..lanes.len() {
            let (at, lane) = lanes[(*turn + n) % lanes.len()];
            let socket = &links[at].lanes[lane].lane;
            if let Poll::Ready(packet) = socket.poll_receive(context, buffer) {
                *turn = (*turn + n + 1) % lanes.len();
                return Poll::Ready((at, lane, packet));
            }
        }
        Poll::Pending
    })
    .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_local_address_is_kept_only_without_another_way() {
        let [link_local, lan, elsewhere] = ["[fe80::1]:1", "192.168.1.5:1", "10.0.0.5:1"]
            .map(|text| text.parse::<SocketAddr>().expect("an address"));
        let kept = |mut addresses: Vec<SocketAddr>| {
            drop_needless_link_local(&mut addresses, |ip| ip == lan.ip());
            addresses
        };
        assert_eq!(kept(vec![link_local, lan]), [lan]);
        assert_eq!(kept(vec![link_local, elsewhere]), [link_local, elsewhere]);
    }
}
