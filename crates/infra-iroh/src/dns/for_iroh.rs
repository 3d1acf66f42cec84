//! The [`Resolver`] in the place of iroh's own, which reads the system's configuration only at its start
//! and after a change of the network.

use std::{
    net::{IpAddr, Ipv4Addr, Ipv6Addr},
    time::Instant,
};

use futures_util::future::BoxFuture;
use iroh::dns::{self, BoxIter, DnsError, DnsResolver, TxtRecordData};
use n0_error::AnyError;

use super::Resolver;

type Records<T> = BoxFuture<'static, Result<BoxIter<T>, DnsError>>;

impl Resolver {
    /// This resolver, for an endpoint or a relay client.
    pub(crate) fn for_iroh(&self) -> DnsResolver {
        DnsResolver::custom(self.clone())
    }

    /// The addresses of one family. Both families share one look-up.
    fn records<T: Send + 'static>(
        &self,
        host: String,
        pick: fn(IpAddr) -> Option<T>,
    ) -> Records<T> {
        let resolver = self.clone();
        Box::pin(async move {
            // The public relays have a dot at the end of their names, which no line of `hosts` matches.
            let host = host.trim_end_matches('.');
            let answer = resolver.resolve_host(host, Instant::now()).await;
            let addresses = answer.map_err(dns_error)?;
            let records: BoxIter<T> = Box::new(addresses.into_iter().filter_map(pick));
            Ok(records)
        })
    }
}

impl dns::Resolver for Resolver {
    fn lookup_ipv4(&self, host: String) -> Records<Ipv4Addr> {
        self.records(host, |ip| match ip {
            IpAddr::V4(ip) => Some(ip),
            IpAddr::V6(_) => None,
        })
    }

    fn lookup_ipv6(&self, host: String) -> Records<Ipv6Addr> {
        self.records(host, |ip| match ip {
            IpAddr::V4(_) => None,
            IpAddr::V6(ip) => Some(ip),
        })
    }

    /// Only iroh's address lookup by DNS reads TXT records, and no endpoint of ours has it.
    fn lookup_txt(&self, _host: String) -> Records<TxtRecordData> {
        Box::pin(async { Err(dns_error("TXT records are not looked up".to_owned())) })
    }

    fn clear_cache(&self) {
        self.clear();
    }

    fn reset(&self) -> Box<dyn dns::Resolver> {
        self.clear();
        Box::new(self.clone())
    }
}

fn dns_error(why: String) -> DnsError {
    DnsError::from(AnyError::from_string(why))
}
