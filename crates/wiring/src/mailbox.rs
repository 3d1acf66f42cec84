//! Composes what mailboxes need: the way to Nostr relays, with the node's proxy and certificate authorities.
//!
//! Must cost a node without a mailbox nothing, so the system's certificates are read at the first dial.

use std::sync::Arc;

use kukuri_application::mailbox::MailboxServices;
use kukuri_infra_iroh::https::{HttpsConfig, Proxy};
use kukuri_infra_nostr::{RelaysConfig, UnusableProxy, WebSocketRelays};
use kukuri_node::{Settings, config::NetworkMode};

/// The adapter, and the relays to suggest. Contacts none.
pub(crate) fn services(settings: &Settings, https: &HttpsConfig) -> MailboxServices {
    let config = relays_config(settings, https);
    // A node that dials no relay must not offer one.
    let mut suggested = settings.mailbox.suggested.clone();
    suggested.retain(|_| config.is_enabled);
    MailboxServices {
        relays: Arc::new(WebSocketRelays::new(config)),
        suggested,
    }
}

pub(crate) fn relays_config(settings: &Settings, https: &HttpsConfig) -> RelaysConfig {
    let has_system_roots = crate::https::uses_tls(settings, https.proxy.as_ref());
    let https = https.clone();
    RelaysConfig {
        is_enabled: settings.network.mode != NetworkMode::Lan,
        allowed: settings.mailbox.allow.clone(),
        load_tls: Arc::new(move || {
            let mut https = https.clone();
            if !has_system_roots {
                https.authorities.add_system();
            }
            https.client_tls()
        }),
        find_proxy: Box::new(|url| {
            let found = Proxy::for_servers(&[url.to_string()], crate::https::read_variable);
            let proxy = found.map_err(|_| UnusableProxy)?;
            Ok(proxy.as_ref().map(Proxy::url))
        }),
    }
}
