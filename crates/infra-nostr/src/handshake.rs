//! The opening handshake of WebSocket (RFC 6455, section 4.1).

use std::time::UNIX_EPOCH;

use data_encoding::BASE64;
use kukuri_domain::UnixMs;
use kukuri_ports::RelayError;
use reqwest::{Client, StatusCode, Upgraded, header};
use url::Url;

use crate::request_failed;

/// The text that a server appends to the key before it hashes it.
const ACCEPT_SUFFIX: &str = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/// Some front servers refuse a client without a name. It has no version: the kind of a parcel tells as much.
const USER_AGENT: &str = "kukuri";

/// Asks for the upgrade, and returns the stream on which frames follow, with the server's time if it tells it.
pub(crate) async fn upgrade(
    client: &Client,
    url: Url,
) -> Result<(Upgraded, Option<UnixMs>), RelayError> {
    let key = BASE64.encode(&rand::random::<[u8; 16]>());
    let request = client
        .get(url)
        .header(header::USER_AGENT, USER_AGENT)
        .header(header::CONNECTION, "Upgrade")
        .header(header::UPGRADE, "websocket")
        .header(header::SEC_WEBSOCKET_VERSION, "13")
        .header(header::SEC_WEBSOCKET_KEY, &key);
    let response = request.send().await.map_err(request_failed)?;
    let status = response.status();
    if status != StatusCode::SWITCHING_PROTOCOLS {
        return Err(classify(status));
    }
    let accept = response.headers().get(header::SEC_WEBSOCKET_ACCEPT);
    if accept.is_none_or(|accept| *accept != expected_accept(&key)) {
        let detail = "the server does not speak WebSocket".to_owned();
        return Err(RelayError::Unreachable { detail });
    }
    let time = response.headers().get(header::DATE).and_then(parse_date);
    let stream = response.upgrade().await.map_err(request_failed)?;
    Ok((stream, time))
}

fn classify(status: StatusCode) -> RelayError {
    match status {
        StatusCode::TOO_MANY_REQUESTS => RelayError::RateLimited,
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => RelayError::Refused {
            detail: status.to_string(),
        },
        _ => RelayError::Unreachable {
            detail: format!("the server answers {status}"),
        },
    }
}

/// Returns `None` if the header is no date. The relay is of use without one.
fn parse_date(date: &header::HeaderValue) -> Option<UnixMs> {
    let time = httpdate::parse_http_date(date.to_str().ok()?).ok()?;
    let secs = time.duration_since(UNIX_EPOCH).ok()?.as_secs();
    Some(UnixMs(secs * 1_000))
}

fn expected_accept(key: &str) -> String {
    let hash = sha1_smol::Sha1::from(format!("{key}{ACCEPT_SUFFIX}"));
    BASE64.encode(&hash.digest().bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ban_and_a_rate_limit_are_no_outage() {
        let is_outage = |code| classify(StatusCode::from_u16(code).expect("a code")).is_outage();
        assert_eq!(
            [403, 429, 502, 503].map(is_outage),
            [false, false, true, true]
        );
    }

    #[test]
    fn only_a_date_of_http_tells_the_time() {
        for (date, expected) in [
            ("Fri, 01 Jan 2027 00:00:01 GMT", Some(1_798_761_601_000)),
            ("Wed, 31 Dec 1969 23:59:59 GMT", None),
            ("2027-01-01", None),
            ("", None),
        ] {
            let parsed = parse_date(&header::HeaderValue::from_static(date));
            assert_eq!(parsed, expected.map(UnixMs), "{date}");
        }
    }
}
