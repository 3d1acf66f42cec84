//! The kinds of node in the simulated DHT, and their shares. All shares are guesses.

/// Shares in percent. Each trait is drawn for a node independently of the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Population {
    /// Nodes that never answer. Other nodes still have them in their tables.
    pub(super) silent: u64,
    /// Nodes that ignore `get` and `put`, as Transmission does.
    pub(super) without_bep44: u64,
    /// Nodes whose ids do not derive from their addresses (BEP 42).
    pub(super) insecure: u64,
    /// Nodes that name only made-up nodes, all next to the target.
    pub(super) liars: u64,
    /// Fake neighbours among the entries that the nodes near a target name.
    pub(super) fake_entries: u64,
    /// Nodes that start anew every half hour. Each time they lose their items, and may turn silent or begin to answer.
    pub(super) churning: u64,
}

impl Population {
    /// Some nodes are silent, and all others behave.
    pub const HONEST: Self = Self {
        silent: 30,
        without_bep44: 0,
        insecure: 0,
        liars: 0,
        fake_entries: 0,
        churning: 0,
    };

    /// Every kind of node that the public DHT is known to have.
    pub const WITH_LIARS: Self = Self {
        silent: 45,
        without_bep44: 30,
        insecure: 50,
        liars: 2,
        fake_entries: 25,
        churning: 50,
    };
}
