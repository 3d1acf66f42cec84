//! The stream of events, and the port's end.

use kukuri_application::testing::{eventually, within};
use reqwest::{Method, Response};
use rustls::RootCertStore;
use serde_json::json;

use crate::site::{Browser, Site, family};

struct Stream {
    response: Response,
    text: String,
}

impl Stream {
    async fn open(site: &Site, browser: &Browser, last_id: Option<&str>) -> Self {
        let mut request = site.request(Method::GET, "/api/events", browser);
        if let Some(id) = last_id {
            request = request.header("last-event-id", id);
        }
        let response = request.send().await.expect("an answer");
        let text = String::new();
        Self { response, text }
    }

    /// Reads until a whole message has this text. Returns the last id so far.
    async fn until(&mut self, part: &str) -> String {
        while !(self.text.contains(part) && self.text.ends_with("\n\n")) {
            let chunk = within(self.response.chunk()).await.expect("it reads");
            let chunk = chunk.unwrap_or_else(|| panic!("no {part} in {}", self.text));
            self.text += &String::from_utf8_lossy(&chunk);
        }
        let mut ids = self
            .text
            .lines()
            .filter_map(|line| line.strip_prefix("id: "));
        ids.next_back().expect("an id").to_owned()
    }
}

#[tokio::test]
async fn a_browser_that_comes_back_gets_what_it_missed_or_reads_again() {
    let site = Site::start().await;
    let browser = site.sign_in().await;
    let is_online = async || {
        site.client
            .browser("Firefox")
            .await
            .expect("there")
            .is_online
    };
    let mut first = Stream::open(&site, &browser, None).await;
    site.client
        .post(family(), "seen live")
        .await
        .expect("posted");
    let id = first.until("seen live").await;
    assert!(is_online().await);
    drop(first);
    eventually("it is away", async || (!is_online().await).then_some(())).await;

    site.client.post(family(), "missed").await.expect("posted");
    let mut second = Stream::open(&site, &browser, Some(&id)).await;
    second.until("missed").await;
    assert!(!second.text.contains("seen live") && !second.text.contains("resync"));
    let mut after_restart = Stream::open(&site, &browser, Some("other-1")).await;
    after_restart.until("resync").await;
}

#[tokio::test]
async fn the_last_browser_hears_that_it_is_signed_out_and_the_port_closes() {
    let site = Site::with(RootCertStore::empty(), |settings| settings.listen = None).await;
    let browser = site.sign_in().await;
    site.client.answer_browser(1, false).await.expect("ended");
    let mut stream = Stream::open(&site, &browser, None).await;
    stream.until("data").await;
    let answer = site.call(&browser, "sign_out", json!({})).await;
    assert_eq!(answer, json!({ "result": null }));
    stream.until("event: signed_out").await;
    assert!(matches!(within(stream.response.chunk()).await, Ok(None)));
    assert_eq!(site.client.browsers().await.expect("listed").address, None);
    let kept = std::fs::read_to_string(site.folder.path().join("web/port")).expect("kept");
    assert!(site.url.ends_with(kept.trim()));
}
