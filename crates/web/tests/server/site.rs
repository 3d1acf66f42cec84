//! A served node, and a browser at it.

use std::{fs, sync::Arc};

use kukuri_application::{
    browsers::BrowserServices,
    testing::{
        browsers::{FakePush, MemoryBrowsers},
        network::Hub,
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    views::WebReach,
};
use kukuri_domain::TopicName;
use kukuri_node::{Client, config::WebSettings};
use kukuri_web::{Server, ServerConfig};
use reqwest::{Method, RequestBuilder, Response, header};
use rustls::{ClientConfig, RootCertStore};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::tunnel::FakeTunnel;

pub struct Site {
    pub client: Client,
    pub profile: FakeProfile,
    pub url: String,
    pub http: reqwest::Client,
    pub folder: TempDir,
    pub tunnel: Arc<FakeTunnel>,
    _node: FakeNode,
}

/// The cookie as a request carries it, and the token.
#[derive(Clone, Default)]
pub struct Browser {
    pub cookie: String,
    pub token: String,
}

pub fn family() -> TopicName {
    "family".parse().expect("a name")
}

#[expect(deprecated, reason = "a test needs no post-quantum key exchange")]
pub fn trusting(roots: RootCertStore) -> ClientConfig {
    ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("ring has them")
        .with_root_certificates(roots)
        .with_no_client_auth()
}

pub async fn json_of(response: Response) -> Value {
    serde_json::from_slice(&response.bytes().await.expect("a body")).expect("JSON")
}

impl Site {
    /// A node with the private topic [`family`], at a port that stays open.
    pub async fn start() -> Self {
        Self::with(RootCertStore::empty(), |_| {}).await
    }

    pub async fn with(roots: RootCertStore, change: impl FnOnce(&mut WebSettings)) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let page = folder.path().join("page");
        fs::create_dir_all(page.join("assets")).expect("made");
        fs::write(page.join("index.html"), "<p>the page").expect("written");
        fs::write(page.join("assets/app-1.js"), "start()").expect("written");
        let mut settings = WebSettings {
            listen: Some(([127, 0, 0, 1], 0).into()),
            page: Some(page),
            ..WebSettings::default()
        };
        change(&mut settings);
        let tunnel = Arc::new(FakeTunnel::default());
        let server = Server::new(ServerConfig {
            settings,
            folder: folder.path().join("web"),
            host_name: Some("shed".to_owned()),
            suggested_topics: Vec::new(),
            local_addresses: || Box::pin(async { Vec::new() }),
            tunnel: Some(tunnel.clone()),
            relay_bytes_max: None,
            client_tls: Arc::new(trusting(roots.clone())),
        });
        let server = Arc::new(server);
        let mut profile = FakeProfile::default();
        profile.browsers = Some(BrowserServices {
            store: Arc::new(MemoryBrowsers::default()),
            listener: Some(server.clone()),
            push: Some(Arc::new(FakePush::default())),
        });
        let node = profile.start(&Hub::new(), &FakeLink::default()).await;
        let client = node.client.clone();
        server.attach(&client);
        client.serve_browsers().await.expect("it serves");
        client.create_private(family()).await.expect("founded");
        let offer = client.add_browser(None, WebReach::Machine, true).await;
        let http = reqwest::Client::builder().tls_backend_preconfigured(trusting(roots));
        Self {
            client,
            profile,
            url: offer.expect("a code").address,
            http: http.no_proxy().build().expect("a client"),
            folder,
            tunnel,
            _node: node,
        }
    }

    pub async fn try_code(
        &self,
        change: impl FnOnce(RequestBuilder) -> RequestBuilder,
    ) -> Response {
        let offer = self.client.add_browser(None, WebReach::Machine, false);
        let body = json!({ "code": offer.await.expect("a code").code, "agent": "Firefox" });
        let request = self.request(Method::POST, "/api/sign-in", &Browser::default());
        change(request.body(body.to_string()))
            .send()
            .await
            .expect("an answer")
    }

    pub async fn sign_in(&self) -> Browser {
        let response = self.try_code(|request| request).await;
        let cookie = response.headers()[header::SET_COOKIE].to_str();
        let cookie = cookie
            .expect("ASCII")
            .split(';')
            .next()
            .expect("a pair")
            .to_owned();
        let token = json_of(response).await["result"]["token"].take();
        let token = token.as_str().expect("a token").to_owned();
        Browser { cookie, token }
    }

    pub fn request(&self, method: Method, path: &str, browser: &Browser) -> RequestBuilder {
        let request = self.http.request(method, format!("{}{path}", self.url));
        request
            .header(header::COOKIE, &browser.cookie)
            .header("kukuri-token", &browser.token)
            // What a proxy with a password passes on.
            .basic_auth("aya", Some("secret"))
    }

    pub fn api(&self, browser: &Browser, method: &str, params: &Value) -> RequestBuilder {
        let body = json!({ "method": method, "params": params });
        self.request(Method::POST, "/api", browser)
            .body(body.to_string())
    }

    pub async fn call(&self, browser: &Browser, method: &str, params: Value) -> Value {
        let sent = self.api(browser, method, &params).send().await;
        json_of(sent.expect("an answer")).await
    }
}
