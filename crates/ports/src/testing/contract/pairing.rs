//! What every pairing link must do.

use kukuri_domain::{DeviceId, PeerId, roster::PairingTicket, wire::PairingReply};

use crate::{NetworkError, PairingLink, SecretBytes, testing::within};

/// Checks the promises of [`PairingLink`].
///
/// # Panics
/// When a promise is broken.
pub async fn check_pairing_link(link: &dyn PairingLink) {
    let listener = link.listen().await.expect("it listens");
    let ticket = PairingTicket {
        secret: [1; 32].into(),
        provider: listener.address().await,
        until: u64::MAX,
    };
    let forged = PairingTicket {
        secret: [2; 32].into(),
        ..ticket.clone()
    };
    let key = SecretBytes::new([3; 32]);
    let device = DeviceId([4; 32]);
    let reply = PairingReply {
        identity: [5; 32],
        statements: Vec::new(),
        peer: PeerId([6; 32]),
        addresses: Vec::new(),
    };
    for (confirms, account_proof) in [(false, None), (true, None), (true, Some([7; 32]))] {
        let provider = async {
            let guest = listener.accept(&ticket).await.expect("a guest");
            assert_eq!(guest.device(), device);
            assert_eq!(guest.peer(), link.guest_id(&key));
            assert_eq!(guest.account_proof(), account_proof);
            guest.reply(reply.clone()).await
        };
        let guests = async {
            let stranger = SecretBytes::new([9; 32]);
            let refused = link.connect(&stranger, &forged, DeviceId([9; 32]), account_proof);
            let refused = refused.await;
            assert!(matches!(refused, Err(NetworkError::Refused { .. })));
            let connected = link.connect(&key, &ticket, device, account_proof).await;
            let (got, provider) = connected.expect("a reply");
            assert_eq!(got, reply);
            if confirms {
                provider.confirm().await.expect("the provider waits")
            } else {
                provider.abort().await
            }
        };
        let (replied, ()) = within(futures_util::future::join(provider, guests)).await;
        assert_eq!(replied.is_ok(), confirms, "{replied:?}");
    }
    for account_proof in [None, Some([7; 32])] {
        let provider = async {
            let guest = listener.accept(&ticket).await.expect("a guest");
            guest.refuse().await;
        };
        let guest = link.connect(&key, &ticket, device, account_proof);
        let ((), refused) = within(futures_util::future::join(provider, guest)).await;
        assert!(matches!(refused, Err(NetworkError::Refused { .. })));
    }
    listener.close().await;
    let closed = within(listener.accept(&ticket)).await;
    assert!(matches!(closed, Err(NetworkError::Closed)));
}
