//! Derives and caches the safety words of invites, which two people compare by voice to rule out an impostor.
//!
//! Deriving them takes tens of milliseconds. So it must never run on an async thread, and never for a request that does
//! not show them.

use std::collections::HashMap;

use kukuri_domain::{
    roster::{InviteKey, SafetyWords},
    topic::GroupId,
};
use tokio::{sync::Mutex, task::spawn_blocking};

use crate::Failure;

/// The size at which the cache is emptied. It is far more than the invites that one person has waiting.
const CACHED_MAX: usize = 256;

/// A cache of the safety words that the lists of topics and requests show again and again.
#[derive(Default)]
pub(crate) struct SafetyWordsCache(Mutex<HashMap<(GroupId, InviteKey), String>>);

impl SafetyWordsCache {
    pub(crate) async fn get(&self, group: GroupId, invite: InviteKey) -> Result<String, Failure> {
        let mut cached = self.0.lock().await;
        if let Some(words) = cached.get(&(group, invite)) {
            return Ok(words.clone());
        }
        let words = derive(group, invite).await?;
        if cached.len() == CACHED_MAX {
            cached.clear();
        }
        cached.insert((group, invite), words.clone());
        Ok(words)
    }
}

pub(crate) async fn derive(group: GroupId, invite: InviteKey) -> Result<String, Failure> {
    let words = spawn_blocking(move || SafetyWords::of(group, invite).to_string());
    words.await.map_err(Failure::unexpected)
}
