//! KRPC messages (BEP 5) as bencoded dictionaries.

use std::{collections::HashMap, net::SocketAddrV4};

use serde_bencode::value::Value;

/// A message, or its arguments.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Dict(HashMap<Vec<u8>, Value>);

impl Dict {
    /// Returns `None` if the datagram is no bencoded dictionary.
    pub(super) fn decode(datagram: &[u8]) -> Option<Self> {
        match serde_bencode::from_bytes(datagram) {
            Ok(Value::Dict(entries)) => Some(Self(entries)),
            _ => None,
        }
    }

    pub(super) fn with(mut self, key: &str, value: impl Into<Value>) -> Self {
        self.0.insert(key.into(), value.into());
        self
    }

    pub(super) fn with_bytes(self, key: &str, bytes: &[u8]) -> Self {
        self.with(key, Value::Bytes(bytes.to_vec()))
    }

    pub(super) fn get(&self, key: &str) -> Option<&Value> {
        self.0.get(key.as_bytes())
    }

    pub(super) fn bytes(&self, key: &str) -> Option<&[u8]> {
        match self.get(key)? {
            Value::Bytes(bytes) => Some(bytes),
            _ => None,
        }
    }

    /// A string of exactly `N` bytes.
    pub(super) fn array<const N: usize>(&self, key: &str) -> Option<[u8; N]> {
        <[u8; N]>::try_from(self.bytes(key)?).ok()
    }

    pub(super) fn int(&self, key: &str) -> Option<i64> {
        match self.get(key)? {
            Value::Int(number) => Some(*number),
            _ => None,
        }
    }

    /// Removes a nested dictionary and returns it.
    pub(super) fn take_dict(&mut self, key: &str) -> Option<Self> {
        match self.0.remove(key.as_bytes())? {
            Value::Dict(entries) => Some(Self(entries)),
            _ => None,
        }
    }
}

impl From<Dict> for Value {
    fn from(dict: Dict) -> Self {
        Self::Dict(dict.0)
    }
}

pub(super) fn encode(value: &Value) -> Vec<u8> {
    serde_bencode::to_bytes(value).expect("every value has an encoding")
}

/// The compact form of an address: four bytes of IP, two of port.
pub(super) fn compact(address: SocketAddrV4) -> [u8; 6] {
    let [a, b, c, d] = address.ip().octets();
    let [high, low] = address.port().to_be_bytes();
    [a, b, c, d, high, low]
}
