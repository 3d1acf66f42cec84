//! The user's certificate, a proxy before the node, and what `doctor` sees of both.

use std::{fs, net::SocketAddr, path::Path};

use kukuri_application::views::{WebObservation, WebReach};
use reqwest::{Method, header};
use rustls::RootCertStore;

use crate::site::{Browser, Site};

/// Writes a certificate for the loopback with its key, and returns a store that trusts it.
fn certify(file: &Path) -> RootCertStore {
    let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("made");
    fs::write(file, made.cert.pem() + &made.signing_key.serialize_pem()).expect("written");
    let mut roots = RootCertStore::empty();
    roots.add(made.cert.der().clone()).expect("a certificate");
    roots
}

async fn observe(site: &Site) -> WebObservation {
    let observed = site.client.check_web().await;
    observed.expect("it listens").expect("it is configured")
}

#[tokio::test]
async fn doctor_tells_its_own_public_address_from_another() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let file = folder.path().join("pair.pem");
    let roots = certify(&file);
    let free = std::net::TcpListener::bind("127.0.0.1:0").and_then(|port| port.local_addr());
    let address: SocketAddr = free.expect("a port");
    let public_url = format!("https://{address}");
    let start = async |listen| {
        Site::with(roots.clone(), |settings| {
            settings.listen = Some(listen);
            settings.certificate = Some(file.clone());
            settings.key = Some(file.clone());
            settings.public_url = public_url.parse().ok();
        })
        .await
    };
    let other = start(([127, 0, 0, 1], 0).into()).await;
    let closed = observe(&other).await.public_url_error;
    assert!(closed.expect("nothing listens").contains("refused"));

    let mut site = start(address).await;
    let observed = observe(&site).await;
    assert_eq!(
        (observed.public_url_error, observed.is_confined),
        (None, false)
    );
    assert!(observed.certificate_ends_at > Some(site.client.now()));
    let mistaken = observe(&other).await.public_url_error;
    assert_eq!(mistaken.as_deref(), Some("another server answers there"));

    let offer = site.client.add_browser(None, WebReach::Network, true).await;
    site.url = offer.expect("a code").address;
    assert_eq!(site.url, public_url);
    let signed_in = site.try_code(|request| request).await;
    let cookie = signed_in.headers()[header::SET_COOKIE].to_str();
    assert!(cookie.expect("ASCII").ends_with("; Secure"));
    assert!(observe(&Site::start().await).await.is_confined);
}

#[tokio::test]
async fn behind_a_proxy_each_address_has_its_own_rate() {
    let public_url = "https://aya.example".parse().ok();
    let site = Site::with(RootCertStore::empty(), |it| it.public_url = public_url).await;
    let status = async |from: &str| {
        let request = site.request(Method::GET, "/", &Browser::default());
        let request = request.header(header::HOST, "aya.example");
        let sent = request.header("x-forwarded-for", from).send().await;
        sent.expect("an answer").status()
    };
    let mut tries = 0..1_000;
    while status("192.0.2.2, 192.0.2.1").await == 200 {
        assert!(tries.next().is_some(), "never refused");
    }
    assert_eq!(status("192.0.2.2").await, 200);
}

#[tokio::test]
async fn a_proxy_may_replace_the_host() {
    const PUBLIC: &str = "https://aya.example";
    let site = Site::with(RootCertStore::empty(), |it| {
        it.public_url = PUBLIC.parse().ok()
    })
    .await;
    let from = |origin| site.try_code(move |request| request.header(header::ORIGIN, origin));
    let signed_in = from(PUBLIC).await;
    let cookie = signed_in.headers()[header::SET_COOKIE].to_str();
    assert!(cookie.expect("ASCII").ends_with("; Secure"));
    assert_eq!(from("https://other.example").await.status(), 403);

    // Without `web.public_url` the page still loads, and shows the refusal.
    let site = Site::start().await;
    let script = site.request(Method::GET, "/assets/app-1.js", &Browser::default());
    let script = script.header(header::ORIGIN, PUBLIC).send().await;
    assert_eq!(script.expect("an answer").status(), 200);
}
