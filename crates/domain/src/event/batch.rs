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
    terms(claims).is_some_and(|terms| {
        ProjectivePoint::lincomb_vartime(terms.as_slice()) == ProjectivePoint::IDENTITY
    })
}

/// A signature is valid if `R + e·P - s·G` is zero. These are the terms of all those sums, each sum with a
/// weight of its own, so that errors cannot cancel. `None` if a value is out of range.
fn terms(claims: &[Claim]) -> Option<Vec<(ProjectivePoint, Scalar)>> {
    let tag = Sha256::digest("BIP0340/challenge");
    let challenge = Sha256::new().chain_update(tag).chain_update(tag);
    let mut terms = Vec::with_capacity(claims.len() + 1);
    let mut of_keys: BTreeMap<[u8; 32], Scalar> = BTreeMap::new();
    let mut of_generator = Scalar::ZERO;
    for (claim, weight) in claims.iter().zip(weights(claims)) {
        let s = Scalar::from_repr(claim.s.into()).into_option()?;
        let e = challenge.clone().chain_update(claim.r);
        let e: FieldBytes = e
            .chain_update(claim.key)
            .chain_update(claim.message)
            .finalize();
        terms.push((lift_x(claim.r)?, weight));
        *of_keys.entry(claim.key).or_default() += weight * Scalar::reduce(&e);
        of_generator -= weight * s;
    }
    for (key, factor) in of_keys {
        terms.push((lift_x(key)?, factor));
    }
    terms.push((ProjectivePoint::GENERATOR, of_generator));
    Some(terms)
}

/// Numbers of 128 bits from a hash of the whole batch: a forger cannot know them before choosing it.
fn weights(claims: &[Claim]) -> impl Iterator<Item = Scalar> + use<> {
    let mut hash = blake3::Hasher::new_derive_key(WEIGHTS_CONTEXT);
    for claim in claims {
        hash.update([claim.key, claim.message, claim.r, claim.s].as_flattened());
    }
    let mut stream = hash.finalize_xof();
    std::iter::repeat_with(move || {
        let mut bytes = [0; 16];
        stream.fill(&mut bytes);
        Scalar::from(u128::from_le_bytes(bytes))
    })
}

/// The point with this x and an even y.
fn lift_x(x: [u8; 32]) -> Option<ProjectivePoint> {
    let point = AffinePoint::decompact(&x.into()).into_option()?;
    Some(point.into())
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
