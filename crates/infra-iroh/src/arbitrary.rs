//! Inputs for the property tests of parsers.

use std::ops::Range;

use proptest::{arbitrary::any, strategy::Strategy};
use rand::{Rng as _, SeedableRng as _, rngs::StdRng};

/// Random bytes that shrink only in length. `vec(any::<u8>(), ..)` keeps a state for each byte, which
/// takes longer than the parser does.
pub(crate) fn bytes_of_length(length: Range<usize>) -> impl Strategy<Value = Vec<u8>> {
    (length, any::<u64>()).prop_map(|(length, seed)| {
        let mut bytes = vec![0; length];
        StdRng::seed_from_u64(seed).fill_bytes(&mut bytes);
        bytes
    })
}
