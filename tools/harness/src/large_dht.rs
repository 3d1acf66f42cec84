//! A simulated Mainline DHT of four million nodes, served by one process.
//!
//! `topology` says which nodes exist and whom they name, `population` how many misbehave, `addresses`
//! where they are, `nodes` answers KRPC queries as libtorrent does, `traffic` counts what each client
//! sends, and `server` adds sockets and latency. Must only run in a network without a way out, on a
//! machine with local routes for the [`ranges`]: on the internet, these addresses belong to others.

mod addresses;
mod krpc;
mod nodes;
mod population;
mod server;
#[cfg(test)]
mod tests;
mod topology;
mod traffic;

pub use addresses::ranges;
pub use population::Population;
pub use server::{Request, serve};
pub use topology::bootstrap_addresses;
pub use traffic::Traffic;
