//! kukuri's protocols, as state machines without I/O.
//!
//! [`session`] handles the events of one topic, [`discovery`] finds its members, [`membership`] decides who belongs
//! to a private one, [`presence`] knows who is online there, and [`schedule`] gives all topics their turns on the DHT.
//! A machine takes an input and the time, and returns effects. Its driver, the engine or a simulator, carries them out.
//! Must never read a clock, start a task or call a port: it uses only the ports' data types.

pub mod discovery;
pub mod json;
pub mod mailbox;
pub mod membership;
pub mod presence;
pub mod safeguard;
pub mod schedule;
pub mod session;
