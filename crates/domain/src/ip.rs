//! Which IP addresses belong to the public internet.
//!
//! A URL or a DHT node that somebody else names must not lead a node into its own network, and the addresses that a
//! node publishes must not tell strangers about that network.

use std::net::{IpAddr, Ipv4Addr};

/// Whether an address is outside the special-purpose ranges of RFC 6890 and RFC 9637.
pub fn is_public(ip: IpAddr) -> bool {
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
            // Protocols such as Teredo, and the two ranges for documentation.
            [0x2001, ..=0x1ff | 0xdb8, ..] | [0x3fff, ..=0xfff, ..] => false,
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
            ff02::1 ::ffff:10.0.0.1 64:ff9b::a00:1 2002:c0a8:101:: 2001::1 2001:db8::1 \
            3fff::1 3fff:fff::1";
        special.split(' ').for_each(|ip| assert!(!is(ip), "{ip}"));
    }
}
