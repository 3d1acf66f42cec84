//! The adapter against a push service of the test's own, with the keys of RFC 8291, section 5.

use std::{
    net::SocketAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use axum::{
    Router,
    body::Bytes,
    extract::Path,
    http::{HeaderMap, StatusCode, header},
    routing::post,
};
use data_encoding::BASE64URL_NOPAD;
use kukuri_application::{
    browsers::{PushError, PushService as _},
    testing::browsers,
    views::PushForm,
};
use kukuri_infra_push::{PushConfig, WebPush};
use p256::ecdsa::{Signature, VerifyingKey, signature::Verifier as _};
use serde_json::Value;
use tokio::{net::TcpListener, task::JoinSet};
use web_push_native::Auth;

const BROWSER_SECRET: &str = "q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94";
const BROWSER_PUBLIC: &str =
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
const AUTH: &str = "BTBZMqHH6r4Tts7J_aSIgg";
const RFC_MESSAGE: &str = "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml\
    mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT\
    pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN";

fn decode(text: &str) -> Vec<u8> {
    BASE64URL_NOPAD.decode(text.as_bytes()).expect("base64url")
}

/// Decrypts as the browser does.
fn decrypt(body: Vec<u8>) -> Vec<u8> {
    let secret = p256::SecretKey::from_slice(&decode(BROWSER_SECRET)).expect("a key");
    let auth = Auth::try_from(decode(AUTH)).expect("16 bytes");
    web_push_native::decrypt(body, &secret, &auth).expect("it is for this browser")
}

fn subscription(endpoint: &str) -> PushForm {
    PushForm {
        p256dh: BROWSER_PUBLIC.to_owned(),
        auth: AUTH.to_owned(),
        ..browsers::subscription(endpoint)
    }
}

#[expect(deprecated, reason = "a test needs no post-quantum key exchange")]
fn sender(secret: u8, allows_loopback: bool) -> WebPush {
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let tls = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .expect("ring has them")
        .with_root_certificates(rustls::RootCertStore::empty())
        .with_no_client_auth();
    let config = PushConfig {
        tls: Arc::new(tls),
        contact: Some("https://node.test".to_owned()),
        allows_loopback,
    };
    WebPush::new(&[secret; 32], config)
}

/// Answers `/STATUS` with that status, and keeps the requests.
struct Service {
    address: SocketAddr,
    requests: Arc<Mutex<Vec<(HeaderMap, Bytes)>>>,
    _task: JoinSet<std::io::Result<()>>,
}

impl Service {
    async fn start() -> Self {
        let requests = Arc::<Mutex<Vec<_>>>::default();
        let kept = requests.clone();
        let answer = move |Path(status): Path<u16>, headers: HeaderMap, body: Bytes| async move {
            kept.lock().expect("no panic").push((headers, body));
            let status = StatusCode::from_u16(status).expect("a status");
            let headers = [(header::LOCATION, "/201"), (header::RETRY_AFTER, "7")];
            (status, headers, r#"{"reason":"BadJwtToken"}"#)
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("it is bound");
        let router = Router::new().route("/{status}", post(answer));
        let mut _task = JoinSet::new();
        _task.spawn(axum::serve(listener, router).into_future());
        Self {
            address,
            requests,
            _task,
        }
    }

    fn at(&self, status: u16) -> PushForm {
        subscription(&format!("http://{}/{status}", self.address))
    }

    fn requests(&self) -> Vec<(HeaderMap, Bytes)> {
        self.requests.lock().expect("no panic").clone()
    }
}

#[test]
fn the_browser_of_these_tests_reads_the_message_of_the_rfc() {
    let text = decrypt(decode(RFC_MESSAGE));
    assert_eq!(text, b"When I grow up, I want to be a watermelon");
}

#[tokio::test]
async fn a_message_is_encrypted_for_the_browser_and_signed_for_the_service() {
    let service = Service::start().await;
    let push = sender(1, true);
    let sent = push.send(&service.at(201), b"at six".to_vec(), false).await;
    assert_eq!(sent, Ok(()));
    let (headers, body) = service.requests().remove(0);
    assert_eq!(decrypt(body.to_vec()), b"at six");
    assert_eq!(headers["content-encoding"], "aes128gcm");
    assert_eq!(headers["ttl"], "86400");

    let authorization = headers["authorization"].to_str().expect("ASCII");
    let vapid = authorization.strip_prefix("vapid t=").expect("RFC 8292");
    let (token, key) = vapid.split_once(", k=").expect("a key");
    assert_eq!(key, sender(1, false).public_key());
    assert_ne!(key, sender(2, false).public_key());
    let (signed, signature) = token.rsplit_once('.').expect("a JWT");
    let key = VerifyingKey::from_sec1_bytes(&decode(key)).expect("a key");
    let signature = Signature::from_slice(&decode(signature)).expect("a signature");
    key.verify(signed.as_bytes(), &signature).expect("it fits");
    let claims = decode(signed.split_once('.').expect("a JWT").1);
    let claims: Value = serde_json::from_slice(&claims).expect("JSON");
    assert_eq!(claims["aud"], format!("http://{}", service.address));
    assert_eq!(claims["sub"], "https://node.test");

    // A new signature would end a second later.
    tokio::time::sleep(Duration::from_secs(1)).await;
    let sent = push.send(&service.at(201), vec![1], false).await;
    assert_eq!(sent, Ok(()));
    assert_eq!(service.requests()[1].0["authorization"], authorization);
}

#[tokio::test]
async fn a_refusal_has_its_reason_and_a_busy_service_its_pause() {
    let service = Service::start().await;
    let push = sender(1, true);
    let cause = "the push service answers 403 Forbidden (BadJwtToken)".to_owned();
    let refused = push.send(&service.at(403), vec![1], false).await;
    assert_eq!(refused, Err(PushError::Failed(cause)));
    for status in [429, 503] {
        let sent = push.send(&service.at(status), vec![1], false).await;
        let Err(PushError::Unavailable { retry_after, .. }) = sent else {
            panic!("{status}: {sent:?}");
        };
        assert_eq!(retry_after, Some(Duration::from_secs(7)));
    }
}

#[tokio::test]
async fn an_ended_subscription_is_gone_and_a_redirect_is_not_followed() {
    let service = Service::start().await;
    let push = sender(1, true);
    for status in [404, 410, 307, 500] {
        let error = push.send(&service.at(status), vec![1], false).await;
        let is_gone = error.expect_err("not delivered") == PushError::Gone;
        assert_eq!(is_gone, [404, 410].contains(&status), "{status}");
    }
    assert_eq!(service.requests().len(), 4);
}

#[tokio::test]
async fn nothing_goes_to_a_private_address() {
    let service = Service::start().await;
    let push = sender(1, false);
    let port = service.address.port();
    for origin in ["http://127.0.0.1", "https://127.0.0.1", "https://localhost"] {
        let to = subscription(&format!("{origin}:{port}/201"));
        let sent = push.send(&to, vec![1], false).await;
        assert!(matches!(sent, Err(PushError::Refused(_))), "{sent:?}");
    }
    assert!(service.requests().is_empty());
}

#[test]
fn a_malformed_subscription_is_refused() {
    let push = sender(1, true);
    let good = subscription("https://push.test/1");
    assert_eq!(push.check(&good), Ok(()));
    let changes: [fn(&mut PushForm); 5] = [
        |form| form.endpoint = "http://push.test/1".to_owned(),
        |form| form.endpoint = "no address".to_owned(),
        |form| form.endpoint += &"1".repeat(3_000),
        |form| form.p256dh = AUTH.to_owned(),
        |form| form.auth = BROWSER_SECRET.to_owned(),
    ];
    for change in changes {
        let mut form = good.clone();
        change(&mut form);
        assert!(matches!(push.check(&form), Err(PushError::Refused(_))));
    }
}

#[tokio::test]
async fn only_a_replaceable_message_has_a_topic() {
    let service = Service::start().await;
    let push = sender(1, true);
    for is_replaceable in [false, true] {
        let sent = push.send(&service.at(201), vec![1], is_replaceable).await;
        assert_eq!(sent, Ok(()));
    }
    let requests = service.requests();
    assert!(!requests[0].0.contains_key("topic"));
    assert_eq!(requests[1].0["topic"], "overflow");
}
