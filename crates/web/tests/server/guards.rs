//! Who is let in, and what they may ask.

use kukuri_application::{
    client::{FrontEnd, Method as Row, Params, Request},
    keys::open_or_create_keys,
    testing::eventually,
};
use kukuri_domain::{FileId, file::FileHash};
use reqwest::{Method, RequestBuilder, header};
use serde_json::{Map, Value, json};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpStream,
};

use crate::site::{Browser, Site, family, json_of};

async fn status(request: RequestBuilder) -> u16 {
    request.send().await.expect("an answer").status().as_u16()
}

/// Sends a request without its body, which will have `length` bytes.
async fn send_head(request: RequestBuilder, length: usize) -> TcpStream {
    let request = request.build().expect("a request");
    let url = request.url();
    let address = url.authority();
    let query = url.query().map(|query| format!("?{query}"));
    let target = [url.path(), &query.unwrap_or_default()].concat();
    let mut head = format!("{} {target} HTTP/1.1\r\n", request.method());
    for (name, value) in request.headers() {
        head += &[name.as_str(), ": ", value.to_str().expect("text"), "\r\n"].concat();
    }
    let head = format!("{head}host: {address}\r\ncontent-length: {length}\r\n\r\n");
    let mut stream = TcpStream::connect(address).await.expect("connected");
    stream.write_all(head.as_bytes()).await.expect("sent");
    stream
}

async fn read_status(stream: &mut TcpStream) -> String {
    let mut status = [0; 12];
    stream.read_exact(&mut status).await.expect("an answer");
    String::from_utf8_lossy(&status).into_owned()
}

/// Parameters that the parser takes for a row.
fn params(row: &Row) -> Value {
    let Params::Fields(fields) = row.params else {
        return json!({ "topic": "family", "limit": 9, "text": "a", "prefix": "" });
    };
    let id = "11".repeat(32);
    let value = |rust: &str| match rust.replace(' ', "").as_str() {
        "TopicRef" | "TopicName" | "String" | "EntryKey" => json!("family"),
        "bool" => json!(false),
        "u32" | "u64" | "UnixMs" => json!(1),
        "FileId" => json!(FileId::new(FileHash([1; 32]), 1).expect("a size")),
        "DeviceKind" => json!("limited"),
        "Loss" => json!(kukuri_application::views::Loss::default()),
        "PreviewSize" => json!(kukuri_application::ports::PreviewSize::ALL[0]),
        "Word" => json!("welcome"),
        "WebReach" => json!("machine"),
        "MirrorReport" => json!({}),
        other if other.starts_with("Option<") => Value::Null,
        other if other.starts_with("Vec<") => json!([]),
        _ => json!(id),
    };
    let fields = fields
        .iter()
        .map(|(name, rust)| ((*name).to_owned(), value(rust)));
    Value::Object(Map::from_iter(fields))
}

#[tokio::test]
async fn no_request_passes_without_the_whole_session_at_our_own_origin() {
    let site = Site::start().await;
    let ours = site.sign_in().await;
    let removed = site.sign_in().await;
    site.client
        .remove_browser("Firefox 2", false)
        .await
        .expect("signed out");
    let cookie_alone = Browser {
        token: String::new(),
        ..ours.clone()
    };
    let token_alone = Browser {
        cookie: String::new(),
        ..ours.clone()
    };
    let nobody = Browser::default();
    let rows = Request::METHODS.iter().map(|row| (row.name, params(row)));
    let commands = kukuri_web::COMMANDS.iter().map(|name| (*name, json!({})));
    for (method, params) in rows.chain(commands) {
        let by = |browser| site.api(browser, method, &params);
        assert_eq!(status(by(&cookie_alone)).await, 401, "{method}");
        for stranger in [&nobody, &removed, &token_alone] {
            // Soon they have used up their rate.
            assert!([401, 429].contains(&status(by(stranger)).await), "{method}");
        }
        let elsewhere = by(&ours).header(header::ORIGIN, "http://127.0.0.1:1");
        assert_eq!(status(elsewhere).await, 403, "{method}");
        let rebound = by(&ours).header(header::HOST, "rebound.example");
        assert_eq!(status(rebound).await, 421, "{method}");
    }
    let own_page = site
        .api(&ours, "status", &json!({}))
        .header(header::ORIGIN, &site.url);
    assert_eq!(status(own_page).await, 200);
}

#[tokio::test]
async fn only_its_own_node_tells_a_page_that_its_session_has_ended() {
    let site = Site::start().await;
    let other = Site::start().await;
    let ours = site.sign_in().await;
    let theirs = other.sign_in().await;
    let released = |browser: &Browser| Browser {
        token: browser.token.split_once('.').expect("a node").1.to_owned(),
        // A browser sends the cookies of all ports.
        cookie: format!("{}; {}", ours.cookie, theirs.cookie),
    };
    let answer = async |browser: &Browser| {
        let mut answer = site.call(browser, "status", json!({})).await;
        answer["session_ended"].take()
    };
    assert_eq!(answer(&released(&ours)).await, Value::Null, "it is let in");
    assert_eq!(answer(&released(&theirs)).await, false);
    site.call(&ours, "sign_out", json!({})).await;
    assert_eq!(answer(&ours).await, true);
    assert_eq!(answer(&released(&ours)).await, true);
    assert_eq!(answer(&theirs).await, false);
}

#[tokio::test]
async fn streams_and_files_need_a_session_too() {
    let site = Site::start().await;
    let cookie_alone = Browser {
        token: String::new(),
        ..site.sign_in().await
    };
    for (method, path, with_cookie) in [
        (Method::GET, "/api/events", 401),
        (Method::PUT, "/api/files?name=a&purpose=post", 401),
        (Method::DELETE, "/api/files?id=a", 401),
        (Method::GET, "/picture/a/b/640", 404),
        (Method::GET, "/download/a", 404),
    ] {
        let by = |browser| status(site.request(method.clone(), path, browser));
        let nobody = Browser::default();
        assert_eq!(
            [by(&nobody).await, by(&cookie_alone).await],
            [401, with_cookie],
            "{path}"
        );
    }
}

#[tokio::test]
async fn a_browser_may_call_its_rows_only_and_no_answer_has_a_key() {
    let site = Site::start().await;
    let browser = site.sign_in().await;
    let keys = open_or_create_keys(site.profile.vault.as_ref(), false).await;
    let keys = keys.expect("the keys");
    let hex = |bytes: &[u8; 32]| String::from_iter(bytes.map(|byte| format!("{byte:02x}")));
    let owner_key = Request::TopicOwnerKey {
        topic: family().into(),
    };
    let owner_key = site.client.call(owner_key).await.expect("it is here");
    let secrets = [
        hex(keys.identity_secret.expose()),
        hex(keys.endpoint_key.expose()),
        owner_key.as_str().expect("text").to_owned(),
        "nsec1".to_owned(),
    ];
    for row in Request::METHODS {
        // The other rows need the topic.
        if row.name == "topic.leave" {
            continue;
        }
        let answer = site.call(&browser, row.name, params(row)).await;
        let kind = answer["error"]["problem"]["kind"].as_str();
        assert_ne!(kind, Some("invalid_request"), "{}: {answer}", row.name);
        let is_refused = kind == Some("method_not_for_browser");
        assert_eq!(
            is_refused,
            !row.front_ends.contains(&FrontEnd::Browser),
            "{}",
            row.name
        );
        let answer = answer.to_string();
        assert!(
            !secrets.iter().any(|secret| answer.contains(secret)),
            "{}",
            row.name
        );
    }
    let devices = kukuri_domain::TopicName::of_devices();
    let with_path = json!({ "topic": "family", "text": "", "files": [{ "path": "/a" }] });
    for (method, params, kind) in [
        ("post", with_path, "path_from_window"),
        (
            "read",
            json!({ "topic": devices, "limit": 1 }),
            "devices_topic",
        ),
        (
            "rotate_topic_secret",
            json!({ "topic": devices }),
            "devices_topic",
        ),
        ("export_key", json!({}), "invalid_request"),
    ] {
        let answer = site.call(&browser, method, params).await;
        assert_eq!(answer["error"]["problem"]["kind"], kind, "{answer}");
    }
}

#[tokio::test]
async fn the_page_has_its_policy_and_the_cookie_its_attributes() {
    let site = Site::start().await;
    let get = |path| site.request(Method::GET, path, &Browser::default()).send();
    let page = get("/").await.expect("an answer");
    let policy = page.headers()[header::CONTENT_SECURITY_POLICY].to_str();
    assert!(policy.expect("ASCII").contains("frame-ancestors 'none'"));
    assert_eq!(page.headers()[header::CACHE_CONTROL], "no-cache");
    assert_eq!(page.text().await.expect("a body"), "<p>the page");
    let script = get("/assets/app-1.js").await.expect("an answer");
    assert_eq!(script.headers()[header::X_CONTENT_TYPE_OPTIONS], "nosniff");
    assert_eq!(
        get("/assets/%2e%2e/../web/port")
            .await
            .expect("an answer")
            .status(),
        404
    );
    let preflight = site
        .request(Method::OPTIONS, "/api", &Browser::default())
        .send()
        .await;
    let preflight = preflight.expect("an answer");
    assert!(
        !preflight
            .headers()
            .contains_key(header::ACCESS_CONTROL_ALLOW_ORIGIN)
    );

    let signed_in = site.try_code(|request| request).await;
    let cookie = signed_in.headers()[header::SET_COOKIE]
        .to_str()
        .expect("ASCII");
    assert!(cookie.starts_with("kukuri-") && cookie.ends_with("HttpOnly; SameSite=Strict"));
}

#[tokio::test]
async fn what_is_too_large_or_too_often_is_refused() {
    let site = Site::start().await;
    let browser = site.sign_in().await;
    let nobody = Browser::default();
    let long = site
        .request(Method::POST, "/api/sign-in", &nobody)
        .body("x".repeat(2_000));
    assert_eq!(status(long).await, 413);
    let upload = site.request(Method::PUT, "/api/files?name=a&purpose=post", &browser);
    let mut stream = send_head(upload.header(header::CONNECTION, "close"), 5 << 30).await;
    let mut refused = String::new();
    stream
        .read_to_string(&mut refused)
        .await
        .expect("an answer");
    assert!(refused.contains(r#""code":"file_too_large""#), "{refused}");
    assert!(!site.folder.path().join("web").exists());
    assert_eq!(
        status(site.request(Method::POST, "/api", &browser).body("{")).await,
        400
    );

    let mut tries = 0..1_000;
    while status(site.request(Method::GET, "/", &nobody)).await == 200 {
        assert!(tries.next().is_some(), "never refused");
    }
    assert_eq!(status(site.request(Method::GET, "/", &browser)).await, 200);
}

#[tokio::test]
async fn an_upload_leaves_the_disks_reserve() {
    const MIB: usize = 1 << 20;
    let site = Site::start().await;
    let browser = site.sign_in().await;
    let reserve = site.profile.file_settings.disk_free_min;
    let set_room = |bytes: usize| site.profile.files().set_room(Some(reserve + bytes as u64));
    let upload = || site.request(Method::PUT, "/api/files?name=a&purpose=post", &browser);
    let folder = site.folder.path().join("web");

    set_room(9);
    let refused = upload().body("0123456789").send().await.expect("an answer");
    assert_eq!(refused.status(), 507);
    assert_eq!(json_of(refused).await["error"]["code"], "disk_full");
    assert!(!folder.exists());

    // Somebody else fills the disk after the upload has begun.
    set_room(2 * MIB);
    let mut stream = send_head(upload(), MIB + 1).await;
    eventually("the upload begins", async || folder.exists().then_some(())).await;
    set_room(0);
    stream.write_all(&vec![b'x'; MIB + 1]).await.expect("sent");
    assert_eq!(read_status(&mut stream).await, "HTTP/1.1 507");
}

#[tokio::test]
async fn a_request_whose_body_ends_after_the_removal_of_its_browser_does_not_run() {
    let site = Site::start().await;
    let browser = site.sign_in().await;
    let call = json!({ "method": "topic.leave", "params": { "topic": "family" } }).to_string();
    let mut streams = Vec::new();
    for (method, path) in [
        (Method::POST, "/api"),
        (Method::PUT, "/api/files?name=a&purpose=post"),
    ] {
        let request = site.request(method, path, &browser);
        let request = request.header(header::EXPECT, "100-continue");
        let mut stream = send_head(request, call.len()).await;
        // The server has let the request in, and waits for its body.
        let mut go_on = [0; 25];
        stream.read_exact(&mut go_on).await.expect("an answer");
        assert_eq!(&go_on, b"HTTP/1.1 100 Continue\r\n\r\n");
        streams.push(stream);
    }

    let removed = site.client.remove_browser("Firefox", true).await;
    removed.expect("signed out");
    for mut stream in streams {
        stream.write_all(call.as_bytes()).await.expect("sent");
        assert_eq!(read_status(&mut stream).await, "HTTP/1.1 401");
    }
    site.client.topic(family()).await.expect("still joined");
}
