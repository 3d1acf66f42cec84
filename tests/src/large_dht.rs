//! A simulated Mainline DHT of four million nodes, served by one process.
//!
//! `topology` says which nodes exist and whom they know, `nodes` answers KRPC queries as libtorrent
//! does, `traffic` counts what each client sends, and `server` adds sockets and latency. Must only run
//! in a closed network namespace that has a local route for [`RANGE`].

mod krpc;
mod nodes;
mod server;
#[cfg(test)]
mod tests;
mod topology;
mod traffic;

pub use server::{Request, serve};
pub use topology::{RANGE, bootstrap_addresses};
pub use traffic::Traffic;
