//! The ports: those of `kukuri-ports`, and those that speak of use cases.

mod archive;
mod browsers;
mod probe;
mod profile;
mod salvage;

pub use kukuri_ports::*;

pub use archive::{ArchiveReader, ArchiveWriter, Archives};
pub use browsers::{
    BrowserRecord, BrowserStore, JournalEntry, PushError, PushService, WebAddress, WebListener,
};
pub use probe::{
    DatabaseFile, FileRoom, NodeState, Probe, RelayError, RelayKind, TopicUsage, UdpTarget,
    VaultState,
};
pub use profile::{ProfileFiles, ProfileState, Snapshot, StagedDatabase, StagedFiles};
pub use salvage::{Salvage, SalvagedEvents, Salvager, SetAside};
