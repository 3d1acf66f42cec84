//! Owns what makes a node of the private DHT behave like libtorrent's: of two mutable items with
//! the same sequence number it keeps the first, and answers both puts with success (BEP 44).
//! n0-mainline keeps the last.
//!
//! It must never decide anything else: every other request is the node's own to answer.

use std::collections::HashMap;
use std::net::SocketAddrV4;

use n0_mainline::{DatagramHook, Dht};
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use crate::dht::bencode::{entry, integer, string};

/// Puts that wait for their answer. A client that gets none asks again.
const ANSWERS_CAPACITY: usize = 256;

/// The place of an item: its key and salt.
type ItemKey = (Vec<u8>, Vec<u8>);

/// Makes `node` keep first values. The returned set holds the task that answers for it.
pub(super) async fn keep_first(node: &Dht) -> std::io::Result<JoinSet<()>> {
    let (answers, mut waiting) = mpsc::channel::<(Vec<u8>, SocketAddrV4)>(ANSWERS_CAPACITY);
    let mut stored: HashMap<ItemKey, i64> = HashMap::new();
    let hook = DatagramHook::new(
        move |datagram, from| match repeated(datagram, &mut stored) {
            // A full channel drops the answer, like a full network.
            Some(answer) => answers.try_send((answer, from)).is_ok(),
            None => false,
        },
    );
    node.set_datagram_hook(Some(hook)).await?;
    let node = node.clone();
    let mut tasks = JoinSet::new();
    tasks.spawn(async move {
        while let Some((answer, to)) = waiting.recv().await {
            if node.send_datagram(answer, to).await.is_err() {
                return;
            }
        }
    });
    Ok(tasks)
}

/// The answer to a put whose sequence number is that of the stored item. Records every other put that
/// the node is going to take.
fn repeated(datagram: &[u8], stored: &mut HashMap<ItemKey, i64>) -> Option<Vec<u8>> {
    let text = |dictionary, key: &[u8]| entry(dictionary, key).and_then(string);
    let number = |dictionary, key: &[u8]| entry(dictionary, key).and_then(integer);
    if text(datagram, b"q")?.0 != b"put" {
        return None;
    }
    let item = entry(datagram, b"a")?;
    let (seq, _) = number(item, b"seq")?;
    let salt = text(item, b"salt").map_or(&b""[..], |(salt, _)| salt);
    let address = (text(item, b"k")?.0.to_vec(), salt.to_vec());
    let cas = number(item, b"cas").map(|(cas, _)| cas);
    match stored.get(&address) {
        Some(latest) if seq < *latest || cas.is_some_and(|cas| cas != *latest) => None,
        Some(latest) if seq == *latest => {
            let transaction = entry(datagram, b"t")?;
            let parts: [&[u8]; 4] = [b"d1:rd2:id20:", &[0x6b; 20], b"e1:t", transaction];
            Some([&parts.concat()[..], b"1:y1:re"].concat())
        }
        _ => {
            stored.insert(address, seq);
            None
        }
    }
}
