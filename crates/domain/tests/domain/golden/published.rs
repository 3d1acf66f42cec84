//! The published vectors of the primitives.
//!
//! Our functions fix labels, salts and associated data, so most vectors do not fit through them whole.
//! Each test holds the library to the vector, and our function to the part that fits.

use argon2::{Algorithm, Argon2, AssociatedData, ParamsBuilder, Version};
use chacha20poly1305::{
    KeyInit as _, XChaCha20Poly1305,
    aead::{Aead as _, Payload},
};
use kukuri_domain::{
    DeviceId, EventId, TopicKeys, TopicName, UnixMs,
    event::Draft,
    roster::{
        ContentKey, EpochKeys, EpochSecret, InviteKey, MemberSecret, RecognitionKey, SafetyWords,
    },
    topic::GroupId,
    wire::seal,
};
use secp256k1::{Keypair, Secp256k1, XOnlyPublicKey, schnorr::Signature};

fn range<const N: usize>(first: u8) -> [u8; N] {
    std::array::from_fn(|n| first + n as u8)
}

fn bytes<const N: usize>(text: &str) -> [u8; N] {
    let bytes = hex::decode(text).expect("hexadecimal");
    bytes.try_into().expect("the right length")
}

fn home() -> TopicName {
    "home".parse().expect("a name")
}

/// From `test_vectors.json` of the BLAKE3 team.
#[test]
fn blake3_in_its_three_modes() {
    let key = b"whats the Elvish word for friend";
    let context = "BLAKE3 2019-12-27 16:29:52 test vectors context";
    for (length, hash, keyed, derived) in [
        (
            1,
            "2d3adedff11b61f14c886e35afa036736dcd87a74d27b5c1510225d0f592e213",
            "6d7878dfff2f485635d39013278ae14f1454b8c0a3a2d34bc1ab38228a80c95b",
            "b3e2e340a117a499c6cf2398a19ee0d29cca2bb7404c73063382693bf66cb06c",
        ),
        (
            1_025,
            "d00278ae47eb27b34faecf67b4fe263f82d5412916c1ffd97c8cb7fb814b8444",
            "357dc55de0c7e382c900fd6e320acc04146be01db6a8ce7210b7189bd664ea69",
            "effaa245f065fbf82ac186839a249707c3bddf6d3fdda22d1b95a3c970379bcb",
        ),
    ] {
        let input: Vec<u8> = (0..251).cycle().take(length).collect();
        assert_eq!(blake3::hash(&input), bytes::<32>(hash));
        assert_eq!(blake3::keyed_hash(key, &input), bytes::<32>(keyed));
        assert_eq!(blake3::derive_key(context, &input), bytes::<32>(derived));
    }
    let lot = RecognitionKey::from_bytes(*key).lot(EventId(range(0)), DeviceId(range(32)));
    let input = [&b"lot"[..], &range::<64>(0)].concat();
    assert_eq!(blake3::keyed_hash(key, &input), lot);
    let check = EpochSecret::from_bytes(*key).check();
    assert_eq!(blake3::derive_key("kukuri v1 epoch check", key), check);
}

/// From appendix A.1 of draft-arciszewski-xchacha-03.
#[test]
fn xchacha20_poly1305() {
    let key = range::<32>(0x80);
    let nonce = range::<24>(0x40);
    let msg = b"Ladies and Gentlemen of the class of '99: \
                If I could offer you only one tip for the future, sunscreen would be it.";
    let aad = &bytes::<12>("50515253c0c1c2c3c4c5c6c7");
    let published = bytes::<130>(
        "bd6d179d3e83d43b9576579493c0e939572a1700252bfaccbed2902c21396cbb731c7f1b0b4aa6440bf3a82f\
         4eda7e39ae64c6708c54c216cb96b72e1213b4522f8c9ba40db5d945b11b69b982c1bb9e3f3fac2bc369488f\
         76b2383565d3fff921f9664c97637da9768812f615c68b13b52ec0875924c1c7987947deafd8780acf49",
    );
    let cipher = XChaCha20Poly1305::new(&key.into());
    let sealed = cipher.encrypt(&nonce.into(), Payload { msg, aad });
    assert_eq!(sealed.expect("short"), published);

    // A frame has its length in the place of the first two letters.
    let keys = EpochKeys {
        topic: TopicKeys::public(home()),
        content: ContentKey::from_bytes(key),
    };
    let frame = seal(&keys, nonce, &msg[2..]).expect("short");
    let sealed = &frame[3 + nonce.len()..];
    assert_eq!(sealed[2..msg.len()], published[2..msg.len()]);
}

#[test]
fn bip_340() {
    let context = Secp256k1::new();
    let lines = include_str!("bip340.txt").lines();
    let lines: Vec<&str> = lines.filter(|line| !line.starts_with('#')).collect();
    assert_eq!(lines.len(), 15);
    for line in lines {
        let fields: Vec<&str> = line.split(' ').collect();
        let [number, secret, public, aux, message, signature, outcome] = fields[..] else {
            panic!("{line}");
        };
        let verified = XOnlyPublicKey::from_slice(&bytes::<32>(public)).and_then(|key| {
            let signature = Signature::from_slice(&bytes::<64>(signature))?;
            context.verify_schnorr(&signature, &bytes::<32>(message), &key)
        });
        assert_eq!(verified.is_ok(), outcome == "valid", "vector {number}");
        if secret == "-" {
            continue;
        }
        let pair = Keypair::from_seckey_slice(&context, &bytes::<32>(secret)).expect("a key");
        let sign = |message: [u8; 32], aux: [u8; 32]| {
            context
                .sign_schnorr_with_aux_rand(&message, &pair, &aux)
                .to_string()
        };
        assert_eq!(
            sign(bytes(message), bytes(aux)),
            signature,
            "vector {number}"
        );

        // Our keys sign only the ids of events.
        let ours = MemberSecret::new(bytes(secret)).expect("a key");
        assert_eq!(hex::encode(ours.key().0), public, "vector {number}");
        let event = ours.sign(Draft::post(&home(), "hello", UnixMs(0)));
        let event = event.expect("short").to_wire();
        let ours = hex::encode([event.sig_r, event.sig_s].concat());
        assert_eq!(ours, sign(event.id.0, [0; 32]), "vector {number}");
    }
}

/// From the specification of Argon2, version 0x13.
#[test]
fn argon2id() {
    let data = AssociatedData::new(&[4; 12]).expect("short");
    let params = ParamsBuilder::new()
        .m_cost(32)
        .t_cost(3)
        .p_cost(4)
        .data(data)
        .build();
    let params = params.expect("within the limits");
    let mut tag = [0; 32];
    Argon2::new_with_secret(&[3; 8], Algorithm::Argon2id, Version::V0x13, params)
        .and_then(|argon2| argon2.hash_password_into(&[1; 32], &[2; 16], &mut tag))
        .expect("within the limits");
    let published = "0d640df58d78766c08c037a34a8b53c9d01ef0452d75b65eb52520e96b01e659";
    assert_eq!(hex::encode(tag), published);

    // With our salt and costs the reference implementation, libargon2, gives a19366cb07a732c6.
    let words = SafetyWords::of(GroupId(range(0)), InviteKey(range(32)));
    assert_eq!(words.to_string(), "postcard pinch robin bison llama");
}
