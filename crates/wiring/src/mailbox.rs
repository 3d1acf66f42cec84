//! Composes what mailboxes need: the ways to Nostr relays and to file servers, with the node's proxy and certificate
//! authorities.
//!
//! Must cost a node without a mailbox nothing, so the system's certificates are read at the first dial.

use std::sync::Arc;

use kukuri_application::{
    files::FileServerServices,
    mailbox::{FileServerList, MailboxServices},
    ports::Clock,
};
use kukuri_infra_blossom::{BlossomConfig, BlossomServers, Patience};
use kukuri_infra_iroh::https::{HttpsConfig, Proxy};
use kukuri_infra_nostr::{LoadTls, RelaysConfig, UnusableProxy, WebSocketRelays};
use kukuri_node::{
    Settings,
    config::{AllowedServer, NetworkMode},
};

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
    let allowed = settings.mailbox.allow.iter().filter_map(|it| match it {
        AllowedServer::Relay(url) => Some(url.clone()),
        AllowedServer::Files(_) => None,
    });
    RelaysConfig {
        is_enabled: settings.network.mode != NetworkMode::Lan,
        allowed: allowed.collect(),
        load_tls: tls_loader(settings, https),
        find_proxy: Box::new(|url| {
            let found = find_proxy(url.as_str(), UnusableProxy);
            Ok(found?.as_ref().map(Proxy::url))
        }),
    }
}

/// The adapter for file servers, and their list. Contacts none.
pub(crate) fn file_servers(
    settings: &Settings,
    https: &HttpsConfig,
    clock: Arc<dyn Clock>,
) -> FileServerServices {
    let allowed = settings.mailbox.allow.iter().filter_map(|it| match it {
        AllowedServer::Files(url) => Some(url.clone()),
        AllowedServer::Relay(_) => None,
    });
    let config = BlossomConfig {
        is_enabled: settings.network.mode != NetworkMode::Lan,
        allowed: allowed.collect(),
        load_tls: tls_loader(settings, https),
        find_proxy: Box::new(|url| {
            let found = find_proxy(url.as_str(), kukuri_infra_blossom::UnusableProxy);
            Ok(found?.as_ref().map(Proxy::url))
        }),
        patience: Patience::default(),
    };
    FileServerServices {
        servers: Arc::new(BlossomServers::new(config, clock)),
        list: file_server_list(settings),
    }
}

/// The file servers of the settings. The public ones of the default serve only mailboxes at the public relays of the
/// default, so that a mailbox at home stays at home.
pub fn file_server_list(settings: &Settings) -> FileServerList {
    let default = Settings::default().mailbox;
    let urls = settings.mailbox.file_servers.clone();
    FileServerList {
        only_with: (urls == default.file_servers).then_some(default.suggested),
        urls,
    }
}

fn tls_loader(settings: &Settings, https: &HttpsConfig) -> LoadTls {
    let has_system_roots = crate::https::uses_tls(settings, https.proxy.as_ref());
    let https = https.clone();
    Arc::new(move || {
        let mut https = https.clone();
        if !has_system_roots {
            https.authorities.add_system();
        }
        https.client_tls()
    })
}

fn find_proxy<E>(url: &str, unusable: E) -> Result<Option<Proxy>, E> {
    let found = Proxy::for_servers(&[url.to_owned()], crate::https::read_variable);
    found.map_err(|_| unusable)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_public_file_servers_get_nothing_from_a_mailbox_at_home() {
        let mut settings = Settings::default();
        let public = settings.mailbox.suggested.clone();
        let home = vec!["wss://home.example".parse().expect("a URL")];
        settings.mailbox.suggested.clone_from(&home);
        assert_eq!(file_server_list(&settings).list_for(&public[5..]).len(), 5);
        assert_eq!(file_server_list(&settings).list_for(&home), []);
        settings.mailbox.file_servers.truncate(1);
        assert_eq!(file_server_list(&settings).list_for(&home).len(), 1);
    }
}
