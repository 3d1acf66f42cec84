//! The adapter against blossom-rs, which demands a token for each upload, and lets only its owner delete a part.

use std::{
    sync::Arc,
    time::{SystemTime, UNIX_EPOCH},
};

use blossom_rs::{BlobServer, MemoryBackend};
use kukuri_domain::{UnixMs, mailbox::FileServerUrl};
use kukuri_infra_blossom::{BlossomConfig, BlossomServers, Patience};
use kukuri_ports::testing::{clock::TokioClock, file_servers::check_contract};
use rustls::{ClientConfig, RootCertStore, crypto::ring};
use tokio::{net::TcpListener, task::JoinSet};

/// Runs the port's contract with a clock that is this far ahead.
async fn check(ahead_ms: i64) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    let server = BlobServer::builder(MemoryBackend::new(), &url).require_auth();
    let mut tasks = JoinSet::new();
    tasks.spawn(axum::serve(listener, server.build().router()).into_future());

    let url: FileServerUrl = url.parse().expect("a URL");
    let tls = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("versions")
        .with_root_certificates(RootCertStore::empty())
        .with_no_client_auth();
    let config = BlossomConfig {
        is_enabled: true,
        allowed: vec![url.clone()],
        load_tls: Arc::new(move || Ok(tls.clone())),
        find_proxy: Box::new(|_| Ok(None)),
        patience: Patience::default(),
    };
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    let clock = TokioClock::new(UnixMs(now.expect("after 1970").as_millis() as u64));
    clock.set_ahead_ms(ahead_ms);
    check_contract(&BlossomServers::new(config, Arc::new(clock)), &url).await;
}

#[tokio::test]
async fn it_takes_our_tokens_and_refuses_another_keys_deletion() {
    check(0).await;
}

#[tokio::test]
async fn it_takes_them_from_a_clock_that_is_an_hour_off() {
    check(3_600_000).await;
    check(-3_600_000).await;
}
