//! The congestion controller of every connection: noq's BBRv3, with three corrections (ADR 0078).
//!
//! Owns what BBR is told, and the least rate. Through a relay that limits its clients, an [`Allowance`] replaces BBR's
//! window and pace. Must never hide the losses of an overflowing queue.

mod allowance;

use std::{
    any::Any,
    sync::{Arc, OnceLock},
    time::{Duration, Instant},
};

use iroh::endpoint::{
    Controller, ControllerFactory, ControllerMetrics, QuicTransportConfig,
    QuicTransportConfigBuilder, RttEstimator,
};
use noq_proto::congestion::Bbr3Config;

use crate::relay_limit::PathRelay;
use allowance::{Acknowledged, Allowance};

/// Up to this share, losses count as noise of a radio link or as reordering. noq's BBR slows down in
/// each round trip with a loss, and starts anew after each packet that was only late.
const NOISE_SHARE: f64 = 0.05;

/// The weight of one packet in the moving average of losses. 14 losses in a row pass [`NOISE_SHARE`].
const PACKET_WEIGHT: f64 = 1.0 / 256.0;

/// iroh's parameters with this controller. Each side of a connection controls what it sends.
pub(crate) fn transport() -> QuicTransportConfigBuilder {
    QuicTransportConfig::builder().congestion_controller_factory(Arc::new(Factory))
}

/// Tells a path's controller that the path runs through a relay. QUIC hands out only copies of a controller, which share
/// this with the original.
pub(crate) fn set_relay(controller: Box<dyn Controller>, relay: PathRelay) {
    if let Ok(bbr) = controller.into_any().downcast::<Bbr>() {
        bbr.relay.get_or_init(|| relay);
    }
}

struct Factory;

impl ControllerFactory for Factory {
    fn build(self: Arc<Self>, now: Instant, mtu: u16) -> Box<dyn Controller> {
        Box::new(Bbr::new(Arc::new(Bbr3Config::default()).build(now, mtu)))
    }
}

#[derive(Debug)]
struct Bbr {
    inner: Box<dyn Controller>,
    loss_share: f64,
    /// The smoothed round trip; zero before the first acknowledgement.
    round_trip: Duration,
    /// Stays empty on a direct path.
    relay: Arc<OnceLock<PathRelay>>,
    allowance: Allowance,
}

impl Bbr {
    fn new(inner: Box<dyn Controller>) -> Self {
        Self {
            inner,
            loss_share: 0.0,
            round_trip: Duration::ZERO,
            relay: Arc::default(),
            allowance: Allowance::START,
        }
    }

    fn has_limiting_relay(&self) -> bool {
        self.relay.get().is_some_and(PathRelay::is_limiting)
    }
}

// A method that noq adds with a default body would otherwise never reach BBR.
#[deny(clippy::missing_trait_methods)]
impl Controller for Bbr {
    fn on_sent(&mut self, now: Instant, bytes: u64, largest_pn: u64) {
        self.inner.on_sent(now, bytes, largest_pn);
    }

    fn on_packet_sent(&mut self, now: Instant, bytes: u16, pn: u64) {
        self.inner.on_packet_sent(now, bytes, pn);
    }

    fn on_cwnd_limited(&mut self) {
        self.inner.on_cwnd_limited();
        if let Some(relay) = self.relay.get() {
            relay.record_full_window();
        }
    }

    fn on_ack(
        &mut self,
        now: Instant,
        sent: Instant,
        bytes: u64,
        pn: u64,
        app_limited: bool,
        rtt: &RttEstimator,
    ) {
        self.loss_share *= 1.0 - PACKET_WEIGHT;
        self.round_trip = rtt.get();
        self.inner.on_ack(now, sent, bytes, pn, app_limited, rtt);
        if self.has_limiting_relay() {
            let packet = Acknowledged {
                bytes,
                round_trip: now.duration_since(sent),
                shortest_round_trip: rtt.min(),
                is_app_limited: app_limited,
            };
            self.allowance.adapt(packet);
        }
    }

    fn on_end_acks(&mut self, now: Instant, in_flight: u64, app_limited: bool, pn: Option<u64>) {
        self.inner.on_end_acks(now, in_flight, app_limited, pn);
        // A call that ends an idle phase does not begin the next. BBR would take every second post of a
        // chat for all that the line carries.
        if app_limited && in_flight < self.initial_window() {
            self.inner.on_end_acks(now, in_flight, app_limited, pn);
        }
    }

    fn on_congestion_event(
        &mut self,
        now: Instant,
        sent: Instant,
        is_persistent: bool,
        is_ecn: bool,
        bytes: u64,
        pn: u64,
    ) {
        self.inner
            .on_congestion_event(now, sent, is_persistent, is_ecn, bytes, pn);
    }

    fn on_packet_lost(&mut self, bytes: u16, pn: u64, now: Instant) {
        self.loss_share += (1.0 - self.loss_share) * PACKET_WEIGHT;
        if self.loss_share > NOISE_SHARE {
            self.inner.on_packet_lost(bytes, pn, now);
        }
    }

    fn on_spurious_congestion_event(&mut self) {
        if self.loss_share > NOISE_SHARE {
            self.inner.on_spurious_congestion_event();
        }
    }

    fn on_mtu_update(&mut self, mtu: u16) {
        self.inner.on_mtu_update(mtu);
    }

    fn on_ack_frequency_update(&mut self, threshold: u64, delay: Duration) {
        self.inner.on_ack_frequency_update(threshold, delay);
    }

    fn window(&self) -> u64 {
        if self.has_limiting_relay() {
            self.allowance.bytes()
        } else {
            self.inner.window()
        }
    }

    fn metrics(&self) -> ControllerMetrics {
        let mut metrics = self.inner.metrics();
        if self.has_limiting_relay() {
            metrics.congestion_window = self.allowance.bytes();
            metrics.pacing_rate = Some(self.allowance.pacing_rate());
            metrics.send_quantum = None;
            return metrics;
        }
        // However low BBR's estimate falls, a post leaves as fast as on a new connection.
        if !self.round_trip.is_zero() {
            let least = self.initial_window() as f64 / self.round_trip.as_secs_f64();
            metrics.pacing_rate = metrics.pacing_rate.map(|rate| rate.max(least as u64));
        }
        metrics
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(Self {
            inner: self.inner.clone_box(),
            relay: self.relay.clone(),
            ..*self
        })
    }

    fn initial_window(&self) -> u64 {
        self.inner.initial_window()
    }

    fn into_any(self: Box<Self>) -> Box<dyn Any> {
        self
    }
}

#[cfg(test)]
mod tests {
    use iroh::{
        Endpoint, EndpointAddr,
        endpoint::{PathId, PortmapperConfig, presets},
        metrics::SocketMetrics,
    };
    use kukuri_ports::Route;

    use super::*;
    use crate::relay_limit::RelayLimit;

    /// Records the packets that it is told are lost, in its window.
    #[derive(Debug, Clone)]
    struct Losses(u64);

    impl Controller for Losses {
        fn on_packet_lost(&mut self, _: u16, _: u64, _: Instant) {
            self.0 += 1;
        }
        fn window(&self) -> u64 {
            self.0
        }
        fn on_congestion_event(
            &mut self,
            _: Instant,
            _: Instant,
            _: bool,
            _: bool,
            _: u64,
            _: u64,
        ) {
        }
        fn on_mtu_update(&mut self, _: u16) {}
        fn clone_box(&self) -> Box<dyn Controller> {
            Box::new(self.clone())
        }
        fn initial_window(&self) -> u64 {
            0
        }
        fn into_any(self: Box<Self>) -> Box<dyn Any> {
            self
        }
    }

    #[test]
    fn a_few_losses_are_noise_and_many_are_congestion() {
        for (lost, told) in [(1, 0), (13, 0), (14, 1), (100, 87)] {
            let mut bbr = Bbr::new(Box::new(Losses(0)));
            for pn in 0..lost {
                bbr.on_packet_lost(1_200, pn, Instant::now());
            }
            assert_eq!(bbr.window(), told, "of {lost}");
        }
    }

    #[test]
    fn only_a_relay_with_a_limit_narrows_the_window() {
        const WIDE: u64 = 4 << 20;
        let narrow = Allowance::START.bytes();
        for (route, before_notice, after_notice) in [
            (None, WIDE, WIDE),
            (Some(Route::OwnRelay), WIDE, narrow),
            (Some(Route::PublicRelay), narrow, narrow),
        ] {
            let counters = Arc::<SocketMetrics>::default();
            let limit = RelayLimit::default();
            limit.watch(&counters);
            let bbr = Bbr::new(Box::new(Losses(WIDE)));
            if let Some(route) = route {
                set_relay(bbr.clone_box(), PathRelay { route, limit });
            }
            assert_eq!(bbr.window(), before_notice, "{route:?}");
            counters.relay_conns_ratelimited.inc();
            assert_eq!(bbr.window(), after_notice, "{route:?}");
        }
    }

    #[tokio::test]
    async fn a_chat_does_not_lower_the_rate() {
        const ALPN: &[u8] = b"chat";
        let bind = async || {
            let builder = Endpoint::builder(presets::Minimal)
                .transport_config(transport().build())
                .portmapper_config(PortmapperConfig::Disabled)
                .alpns(vec![ALPN.to_vec()])
                .clear_ip_transports()
                .bind_addr("127.0.0.1:0");
            let bound = builder.expect("an address").bind().await;
            bound.expect("loopback is there")
        };
        let a = bind().await;
        let b = bind().await;
        let at = EndpointAddr::new(b.id()).with_ip_addr(b.bound_sockets()[0]);
        let accept = async { b.accept().await.expect("open").await };
        let (at_a, at_b) = tokio::join!(a.connect(at, ALPN), accept);
        let at_a = at_a.expect("reachable");
        let at_b = at_b.expect("a handshake");
        for _ in 0..100 {
            for (from, to) in [(&at_a, &at_b), (&at_b, &at_a)] {
                let mut post = from.open_uni().await.expect("open");
                post.write_all(b"hello").await.expect("open");
                to.accept_uni().await.expect("open");
            }
        }
        let state = at_a.congestion_state(PathId::ZERO).expect("a path");
        let bbr = state.into_any().downcast::<Bbr>().expect("this controller");
        let new = Arc::new(Factory).build(Instant::now(), 1_200);
        let [rate, first] = [bbr.inner, new].map(|bbr| bbr.metrics().pacing_rate);
        assert!(rate >= first, "{rate:?} bytes a second, at first {first:?}");
    }
}
