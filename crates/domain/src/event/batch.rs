//! Checks many signatures with one equation: `BatchVerify` of BIP-340, on the curve arithmetic of `k256`.
//!
//! Handles public data only. Must never accept a batch with a signature that libsecp256k1 refuses.

use std::collections::BTreeMap;

use k256::{
    AffinePoint, FieldBytes, ProjectivePoint, Scalar,
    elliptic_curve::{
        PrimeField as _,
        ops::{LinearCombination as _, Reduce as _},
        point::DecompactPoint as _,
    },
};
use sha2::{Digest as _, Sha256};

/// Separates the weights from every other use of BLAKE3.
const WEIGHTS_CONTEXT: &str = "kukuri 2026 weights of a batch of signatures";

/// A signature with its key and its message.
#[derive(Debug, Clone, Copy)]
pub(super) struct Claim {
    pub(super) key: [u8; 32],
    pub(super) message: [u8; 32],
    pub(super) r: [u8; 32],
    pub(super) s: [u8; 32],
}

/// Whether every signature is valid.
pub(super) fn are_valid(claims: &[Claim]) -> bool {
    weighted_sum(claims) == Some(ProjectivePoint::IDENTITY)
}

/// A signature is valid if `R + e·P - s·G` is zero. This adds all those points, each with a
/// weight of its own, so that errors cannot cancel. `None` if a value is out of range.
fn weighted_sum(claims: &[Claim]) -> Option<ProjectivePoint> {
    let tag = Sha256::digest("BIP0340/challenge");
    let challenge = Sha256::new().chain_update(tag).chain_update(tag);
    let mut nonces = Vec::with_capacity(claims.len());
    let mut of_keys: BTreeMap<[u8; 32], Scalar> = BTreeMap::new();
    let mut of_generator = Scalar::ZERO;
    for (claim, weight) in claims.iter().zip(weights(claims)) {
        let s = Scalar::from_repr(claim.s.into()).into_option()?;
        let e = challenge.clone().chain_update(claim.r);
        let e: FieldBytes = e
            .chain_update(claim.key)
            .chain_update(claim.message)
            .finalize();
        nonces.push((lift_x(claim.r)?, weight));
        let weight = Scalar::from(weight);
        *of_keys.entry(claim.key).or_default() += weight * Scalar::reduce(&e);
        of_generator -= weight * s;
    }
    let mut keys = vec![(ProjectivePoint::GENERATOR, of_generator)];
    for (key, factor) in of_keys {
        keys.push((lift_x(key)?.into(), factor));
    }
    Some(sum_of_multiples(&nonces) + ProjectivePoint::lincomb_vartime(keys.as_slice()))
}

/// Pippenger's bucket method. For 1,024 points it needs half the additions of `lincomb_vartime`, which
/// makes tables for each point and expects factors of 256 bits.
fn sum_of_multiples(terms: &[(AffinePoint, u128)]) -> ProjectivePoint {
    // A wider digit saves passes over the points. Each bit doubles the buckets.
    let digit_bits = terms.len().clamp(64, 8_192).ilog2() - 3;
    let mut buckets = vec![ProjectivePoint::IDENTITY; 1 << digit_bits];
    let mut sum = ProjectivePoint::IDENTITY;
    for place in (0..u128::BITS.div_ceil(digit_bits)).rev() {
        for _ in 0..digit_bits {
            sum = sum.double();
        }
        buckets.fill(ProjectivePoint::IDENTITY);
        for (point, factor) in terms {
            let digit = (factor >> (place * digit_bits)) as usize % (1 << digit_bits);
            if digit > 0 {
                buckets[digit] += point;
            }
        }
        // The bucket of digit d is part of d running sums.
        let mut running = ProjectivePoint::IDENTITY;
        for bucket in buckets[1..].iter().rev() {
            running += bucket;
            sum += running;
        }
    }
    sum
}

/// Numbers of 128 bits from a hash of the whole batch: a forger cannot know them before choosing it.
fn weights(claims: &[Claim]) -> impl Iterator<Item = u128> + use<> {
    let mut hash = blake3::Hasher::new_derive_key(WEIGHTS_CONTEXT);
    for claim in claims {
        hash.update([claim.key, claim.message, claim.r, claim.s].as_flattened());
    }
    let mut stream = hash.finalize_xof();
    std::iter::repeat_with(move || {
        let mut bytes = [0; 16];
        stream.fill(&mut bytes);
        u128::from_le_bytes(bytes)
    })
}

/// The point with this x and an even y.
fn lift_x(x: [u8; 32]) -> Option<AffinePoint> {
    AffinePoint::decompact(&x.into()).into_option()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The test vectors of BIP-340 that have a signature, and whether each is valid.
    fn vectors() -> Vec<(Claim, bool)> {
        let bytes = |text: &str| -> [u8; 32] {
            let bytes = hex::decode(text).expect("hexadecimal");
            bytes.try_into().expect("32 bytes")
        };
        let lines = include_str!("../../tests/domain/golden/bip340.txt").lines();
        let rows = lines.filter(|line| !line.starts_with('#'));
        let rows = rows.map(|line| line.split(' ').collect::<Vec<_>>());
        let signed = rows.filter(|row| row[5] != "-");
        let vector = |row: Vec<&str>| {
            let claim = Claim {
                key: bytes(row[2]),
                message: bytes(row[4]),
                r: bytes(&row[5][..64]),
                s: bytes(&row[5][64..]),
            };
            (claim, row[6] == "valid")
        };
        signed.map(vector).collect()
    }

    fn valid() -> Vec<Claim> {
        let valid = vectors().into_iter().filter(|(_, is_valid)| *is_valid);
        valid.map(|(claim, _)| claim).collect()
    }

    #[test]
    fn each_vector_of_bip_340_decides_its_batch() {
        assert!(vectors().len() > valid().len() + 5 && valid().len() == 5);
        for (claim, is_valid) in vectors() {
            assert_eq!(are_valid(&[claim]), is_valid, "{claim:?}");
            for place in 0..=valid().len() {
                let mut batch = valid();
                batch.insert(place, claim);
                assert_eq!(are_valid(&batch), is_valid, "{claim:?} at {place}");
            }
        }
    }

    #[test]
    fn the_bucket_method_gives_the_sum_of_k256_for_each_width_of_a_digit() {
        // Equal and opposite points meet in the buckets.
        let points = valid().into_iter().filter_map(|claim| lift_x(claim.r));
        let points: Vec<AffinePoint> = points.flat_map(|point| [point, -point]).collect();
        let factors = [u128::MAX, 0, 1, 1 << 127].into_iter();
        let factors = factors.chain(weights(&valid()));
        let terms = points.into_iter().cycle().zip(factors);
        let terms: Vec<(AffinePoint, u128)> = terms.take(8_192).collect();
        let (mut expected, mut done) = (ProjectivePoint::IDENTITY, 0);
        for count in [0, 1, 2, 3, 4, 64, 128, 256, 512, 1_024, 2_048, 4_096, 8_192] {
            let wide =
                |(point, factor): &(AffinePoint, u128)| (point.into(), Scalar::from(*factor));
            let more: Vec<(ProjectivePoint, Scalar)> =
                terms[done..count].iter().map(wide).collect();
            expected += ProjectivePoint::lincomb_vartime(more.as_slice());
            done = count;
            assert_eq!(sum_of_multiples(&terms[..count]), expected, "{count}");
        }
    }

    #[test]
    fn two_errors_do_not_cancel() {
        let mut batch = valid();
        for (claim, error) in batch.iter_mut().zip([Scalar::ONE, -Scalar::ONE]) {
            let s = Scalar::from_repr(claim.s.into()).expect("in range");
            claim.s = (s + error).to_bytes().into();
        }
        assert!(!are_valid(&batch));
    }

    #[test]
    fn every_byte_counts_for_the_equation_and_for_the_weights() {
        let weight = weights(&valid()).next();
        for byte in 0..128 {
            let mut batch = valid();
            let Claim { key, message, r, s } = &mut batch[2];
            [key, message, r, s][byte / 32][byte % 32] ^= 1;
            assert!(!are_valid(&batch), "byte {byte}");
            assert_ne!(weights(&batch).next(), weight, "byte {byte}");
        }
    }
}
