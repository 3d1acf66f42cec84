//! Uploads in slices.

use std::fs;

use kukuri_application::testing::eventually;
use reqwest::Method;
use serde_json::{Value, json};

use crate::site::{Browser, Site, json_of};

/// Sends a slice of a file of ten bytes.
async fn put(site: &Site, browser: &Browser, offset: u64, bytes: &'static str) -> Value {
    let path = format!("/api/files?name=a.txt&purpose=post&id=one&size=10&offset={offset}");
    let request = site.request(Method::PUT, &path, browser).body(bytes);
    json_of(request.send().await.expect("an answer")).await
}

/// The contents of the uploads on the disk.
fn uploaded(site: &Site) -> Vec<String> {
    let folders = fs::read_dir(site.folder.path().join("web/uploads")).expect("a folder");
    let paths = folders.flatten().map(|it| it.path().join("a.txt"));
    Vec::from_iter(paths.flat_map(fs::read_to_string))
}

#[tokio::test]
async fn a_slice_is_written_only_at_the_end_of_its_own_upload() {
    let site = Site::start().await;
    let ours = site.sign_in().await;
    let theirs = site.sign_in().await;
    let next = |offset: u64| json!({ "result": { "offset": offset } });
    assert_eq!(put(&site, &ours, 0, "0123").await, next(4));
    assert_eq!(put(&site, &ours, 0, "0123").await, next(4), "repeated");
    assert_eq!(put(&site, &ours, 6, "67").await, next(4), "a gap");
    assert_eq!(put(&site, &ours, 4, "45").await, next(6));
    let too_long = put(&site, &ours, 6, "6789x").await;
    assert_eq!(too_long["error"]["problem"]["kind"], "invalid_request");
    assert_eq!(uploaded(&site), ["012345"]);
    assert_eq!(put(&site, &theirs, 6, "6").await, next(0));
}

#[tokio::test]
async fn an_upload_is_deleted_when_it_is_cancelled_or_its_browser_signs_out() {
    let site = Site::start().await;
    let browser = site.sign_in().await;
    put(&site, &browser, 0, "0123").await;
    let cancel = site.request(Method::DELETE, "/api/files?id=one", &browser);
    assert_eq!(cancel.send().await.expect("an answer").status(), 200);
    assert!(uploaded(&site).is_empty());

    put(&site, &browser, 0, "01").await;
    assert_eq!(uploaded(&site), ["01"]);
    site.call(&browser, "sign_out", json!({})).await;
    let is_deleted = async || uploaded(&site).is_empty().then_some(());
    eventually("it is deleted", is_deleted).await;
}
