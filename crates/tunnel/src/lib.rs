//! iroh for a phone's service worker: byte streams to a node, through a relay.
//!
//! `cargo xtask site` compiles it to WebAssembly. All else is in `ui/src/tunnel`, where
//! `module.d.ts` repeats these types. JavaScript closes an endpoint or a stream with `free()`.

#![cfg(target_family = "wasm")]

use std::{rc::Rc, sync::Arc};

use iroh::endpoint::{self, QuicTransportConfig, RecvStream, SendStream, presets};
use iroh::{EndpointAddr, RelayMode, RelayUrl, Watcher as _};
use js_sys::{Promise, Uint8Array};
use rustls::CipherSuite::TLS13_CHACHA20_POLY1305_SHA256;
use tokio::sync::{Mutex, OnceCell};
use tokio_util::sync::CancellationToken;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{future_to_promise, spawn_local};

const ALPN: &[u8] = b"/kukuri/web/1";

/// What one stream may have on its way. More would wait in a slow relay, ahead of the next post.
const WINDOW: u32 = 64 * 1024;

/// The relays that iroh uses by default.
#[wasm_bindgen(js_name = publicRelays)]
pub fn public_relays() -> Vec<String> {
    let relays: Vec<RelayUrl> = RelayMode::Default.relay_map().urls();
    relays.iter().map(ToString::to_string).collect()
}

/// An endpoint with a new key, which will try all `relays` at once to reach `node`.
#[wasm_bindgen]
pub async fn bind(node: String, relays: Vec<String>) -> Result<Endpoint, JsError> {
    let relays = relays.iter().map(|relay| relay.parse());
    let relays: Vec<RelayUrl> = relays.collect::<Result<_, _>>()?;
    let node = (relays.iter().cloned()).fold(
        EndpointAddr::new(node.parse()?),
        EndpointAddr::with_relay_url,
    );
    let transport = QuicTransportConfig::builder()
        .stream_receive_window(WINDOW.into())
        .max_concurrent_bidi_streams(0_u32.into())
        .max_concurrent_uni_streams(0_u32.into())
        .datagram_receive_buffer_size(None);
    // WebAssembly has no instructions for AES, so ChaCha20 comes first.
    let mut crypto = Arc::unwrap_or_clone(iroh::tls::default_provider());
    let suites = &mut crypto.cipher_suites;
    suites.sort_by_key(|suite| suite.suite() != TLS13_CHACHA20_POLY1305_SHA256);
    let endpoint = iroh::Endpoint::builder(presets::Minimal)
        .crypto_provider(Arc::new(crypto))
        .relay_mode(RelayMode::custom(relays))
        .transport_config(transport.build());
    Ok(Endpoint {
        endpoint: endpoint.bind().await?,
        node,
        connection: Rc::default(),
        calls: PendingPromises::default(),
    })
}

/// The phone's end of one connection to a node.
#[wasm_bindgen]
pub struct Endpoint {
    endpoint: iroh::Endpoint,
    node: EndpointAddr,
    connection: Rc<OnceCell<endpoint::Connection>>,
    calls: PendingPromises,
}

#[wasm_bindgen]
impl Endpoint {
    /// Opens a [`Stream`]. The first call dials the node.
    pub fn open(&self) -> Promise {
        let endpoint = self.endpoint.clone();
        let node = self.node.clone();
        let connection = Rc::clone(&self.connection);
        self.calls.start(async move {
            let dial = || endpoint.connect(node, ALPN);
            let (send, receive) = connection.get_or_try_init(dial).await?.open_bi().await?;
            let stream = Stream {
                send: Rc::new(Mutex::new(send)),
                receive: Rc::new(Mutex::new(receive)),
                calls: PendingPromises::default(),
            };
            Ok(stream.into())
        })
    }

    /// Whether a relay has answered.
    #[wasm_bindgen(js_name = hasRelay)]
    pub fn has_relay(&self) -> bool {
        let relays = self.endpoint.home_relay_status().get();
        relays.iter().any(|relay| relay.is_connected())
    }
}

impl Drop for Endpoint {
    fn drop(&mut self) {
        let endpoint = self.endpoint.clone();
        spawn_local(async move { endpoint.close().await });
    }
}

/// A stream in both directions. The phone's half stays open until it is dropped.
#[wasm_bindgen]
pub struct Stream {
    send: Rc<Mutex<SendStream>>,
    receive: Rc<Mutex<RecvStream>>,
    calls: PendingPromises,
}

#[wasm_bindgen]
impl Stream {
    /// Writes all of `bytes`.
    pub fn write(&self, bytes: Vec<u8>) -> Promise {
        let send = Rc::clone(&self.send);
        self.calls.start(async move {
            send.lock().await.write_all(&bytes).await?;
            Ok(JsValue::UNDEFINED)
        })
    }

    /// The next bytes, or `undefined` at the end.
    pub fn read(&self) -> Promise {
        let receive = Rc::clone(&self.receive);
        self.calls.start(async move {
            let mut bytes = vec![0; WINDOW as usize];
            let count = receive.lock().await.read(&mut bytes).await?;
            Ok(count.map(|count| Uint8Array::from(&bytes[..count])).into())
        })
    }
}

/// The calls that wait on an object. They fail when it is dropped.
#[derive(Default)]
struct PendingPromises(CancellationToken);

impl PendingPromises {
    fn start(&self, call: impl Future<Output = Result<JsValue, JsError>> + 'static) -> Promise {
        let dropped = self.0.clone();
        future_to_promise(async move {
            let result = dropped.run_until_cancelled(call).await;
            Ok(result.unwrap_or_else(|| Err(JsError::new("closed")))?)
        })
    }
}

impl Drop for PendingPromises {
    fn drop(&mut self) {
        self.0.cancel();
    }
}
