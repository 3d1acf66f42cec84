//! Which addresses a push message may go to: those of the public internet, over TLS.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use kukuri_application::browsers::PushError;
use url::{Host, Url};

/// Checks what the URL itself shows.
pub(crate) fn check(url: &Url, allows_loopback: bool) -> Result<(), PushError> {
    let ip = literal(url);
    let is_test = allows_loopback && ip.is_some_and(|ip| ip.is_loopback());
    if url.scheme() != "https" && !(is_test && url.scheme() == "http") {
        return Err(PushError::Refused("its address is not https".to_owned()));
    }
    check_all(ip, allows_loopback)
}

/// The sockets of the URL's host, if all of them are allowed.
pub(crate) async fn resolve(
    url: &Url,
    allows_loopback: bool,
) -> Result<Vec<SocketAddr>, PushError> {
    let port = url.port_or_known_default().unwrap_or_default();
    let sockets = match literal(url) {
        Some(ip) => vec![SocketAddr::new(ip, port)],
        None => tokio::net::lookup_host((url.host_str().unwrap_or_default(), port))
            .await
            .map_err(|error| crate::unavailable(&error))?
            .collect(),
    };
    check_all(sockets.iter().map(SocketAddr::ip), allows_loopback)?;
    Ok(sockets)
}

fn literal(url: &Url) -> Option<IpAddr> {
    match url.host()? {
        Host::Ipv4(ip) => Some(ip.into()),
        Host::Ipv6(ip) => Some(ip.into()),
        Host::Domain(_) => None,
    }
}

fn check_all(
    ips: impl IntoIterator<Item = IpAddr>,
    allows_loopback: bool,
) -> Result<(), PushError> {
    let is_allowed = |ip: IpAddr| is_public(ip) || (allows_loopback && ip.is_loopback());
    if ips.into_iter().all(is_allowed) {
        Ok(())
    } else {
        Err(PushError::Refused("its address is private".to_owned()))
    }
}

/// Whether an address is outside the special-purpose ranges of RFC 6890.
fn is_public(ip: IpAddr) -> bool {
    match ip.to_canonical() {
        IpAddr::V4(ip) => {
            let is_special = matches!(
                ip.octets(),
                [0 | 224.., ..] | [100, 64..=127, ..] | [192, 0, 0, _] | [198, 18 | 19, ..]
            );
            let is_local = ip.is_private() || ip.is_loopback() || ip.is_link_local();
            !(is_special || is_local || ip.is_documentation())
        }
        IpAddr::V6(ip) => match ip.segments() {
            // NAT64 and 6to4 lead to the IPv4 address in them.
            [0x64, 0xff9b, 0, 0, 0, 0, high, low] | [0x2002, high, low, ..] => {
                is_public(Ipv4Addr::from(u32::from(high) << 16 | u32::from(low)).into())
            }
            [0x2001, ..=0x1ff | 0xdb8, ..] => false,
            [first, ..] => (0x2000..0x4000).contains(&first),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_of_the_internet_are_public() {
        let is = |ip: &str| is_public(ip.parse().expect("an address"));
        let public = "8.8.8.8 100.128.0.1 172.32.0.1 2a00:1450::1 ::ffff:8.8.8.8 64:ff9b::808:808";
        public.split(' ').for_each(|ip| assert!(is(ip), "{ip}"));
        let special = "0.0.0.0 10.1.2.3 100.64.0.1 127.0.0.2 169.254.0.1 172.16.0.1 192.0.0.1 \
            192.168.1.1 198.18.0.1 203.0.113.1 224.0.0.1 255.255.255.255 :: ::1 fe80::1 fd00::1 \
            ff02::1 ::ffff:10.0.0.1 64:ff9b::a00:1 2002:c0a8:101:: 2001::1 2001:db8::1";
        special.split(' ').for_each(|ip| assert!(!is(ip), "{ip}"));
    }
}
