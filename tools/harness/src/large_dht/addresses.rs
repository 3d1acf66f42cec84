//! The address of each simulated node, such that its id is valid for it (BEP 42).
//!
//! The addresses are public ones from most of the IPv4 space, because the `mainline` clients store an
//! item at every node of a lookup until they have seen many different /6 subnets. In one private
//! range, that would be every node on the way, the bootstrap nodes included.

use std::{net::Ipv4Addr, sync::LazyLock};

use crc::{CRC_32_ISCSI, Crc};

/// BEP 42 derives so many leading bits of an id from a CRC of the bits [`HASHED`] of the address,
/// with a free number `r` in the three highest bits.
const PREFIX_BITS: usize = 21;
const HASHED: u32 = 0x030f_3fff;
const R_SHIFT: u32 = 29;
static CRC32C: Crc<u32> = Crc::<u32>::new(&CRC_32_ISCSI);

/// Four bits of the address that BEP 42 ignores hold `r` and the last bit of the node's number.
const SPARE_SHIFT: u32 = 20;

/// First octets of ranges with special addresses (RFC 6890), such as those of the lab's machines.
const SPECIAL_OCTETS: [u8; 8] = [10, 100, 127, 169, 172, 192, 198, 203];

/// The first octet of each /6 subnet that has nodes.
static SUBNETS: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let is_special = |first: &u8| SPECIAL_OCTETS.iter().any(|octet| octet & !3 == *first);
    let unicast = (4..224).step_by(4);
    unicast.filter(|first| !is_special(first)).collect()
});

/// A CRC is affine, so Gaussian elimination inverts it. Entry `n` is a change of the input, and the
/// change of the prefix that it causes, whose highest bit is `n`.
static PIVOTS: LazyLock<[(u32, u32); PREFIX_BITS]> = LazyLock::new(|| {
    let mut pivots = [(0, 0); PREFIX_BITS];
    let inputs = (0..32).map(|bit| 1_u32 << bit);
    for mut input in inputs.filter(|input| input & (HASHED | (7 << R_SHIFT)) != 0) {
        let mut change = prefix(input) ^ prefix(0);
        while let Some(top) = change.checked_ilog2() {
            let pivot = &mut pivots[top as usize];
            if pivot.1 == 0 {
                *pivot = (input, change);
                break;
            }
            (input, change) = (input ^ pivot.0, change ^ pivot.1);
        }
    }
    pivots
});

/// The private address that liars name. No client should send to it.
pub(super) const PRIVATE: Ipv4Addr = Ipv4Addr::new(10, 44, 0, 1);

/// The ranges that need a local route where the DHT runs, such as `4.0.0.0/6`.
pub fn ranges() -> impl Iterator<Item = String> {
    let public = SUBNETS.iter().map(|first| format!("{first}.0.0.0/6"));
    public.chain([format!("{PRIVATE}/32")])
}

/// The address of the node with this 22-bit number, in the subnet that `random` picks, and the `r`
/// that its id must end with.
pub(super) fn address_of(number: u32, random: u64) -> (Ipv4Addr, u8) {
    let mut input = 0;
    let mut missing = (number >> 1) ^ prefix(0);
    let pivots = &*PIVOTS;
    while let Some(top) = missing.checked_ilog2() {
        let pivot = pivots[top as usize];
        assert!(pivot.1 != 0, "every prefix has an address");
        (input, missing) = (input ^ pivot.0, missing ^ pivot.1);
    }
    let r = input >> R_SHIFT;
    let subnet = u32::from(SUBNETS[random as usize % SUBNETS.len()]) << 24;
    let spare = ((r << 1) | (number & 1)) << SPARE_SHIFT;
    let address = Ipv4Addr::from_bits(subnet | spare | (input & HASHED));
    (address, r as u8)
}

/// The number of the only node that may have this address.
pub(super) fn number_at(address: Ipv4Addr) -> u32 {
    let bits = address.to_bits();
    let spare = (bits >> SPARE_SHIFT) & 0xf;
    (prefix(((spare >> 1) << R_SHIFT) | (bits & HASHED)) << 1) | (spare & 1)
}

fn prefix(input: u32) -> u32 {
    CRC32C.checksum(&input.to_be_bytes()) >> (32 - PREFIX_BITS)
}
