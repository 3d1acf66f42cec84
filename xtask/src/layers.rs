//! The one table of which crate may know which, and the check of a workspace against it.
//!
//! The hexagon is only real if an edge outside the table fails a test. The check is a pure
//! function over what `cargo metadata` says, so that a forbidden edge can be tested too.

use std::fmt;

use anyhow::Context as _;
use serde_json::Value;

/// What one workspace package may depend on.
pub struct Layer {
    /// The package's name.
    pub package: &'static str,
    /// Workspace packages it may name, in any kind of dependency.
    pub may_know: &'static [&'static str],
    /// Libraries it must not name outside its tests; a trailing `*` stands for any ending.
    pub must_not_use: &'static [&'static str],
}

/// Everything with I/O, a clock or randomness of its own.
const IMPURE: &[&str] = &[
    "tokio*",
    "async-trait",
    "futures*",
    "rand",
    "rand_*",
    "getrandom",
    "iroh*",
    "sea-orm*",
    "rusqlite*",
];

/// Everything with I/O or a clock of its own. A random source that is given a seed has neither.
const WITH_IO: &[&str] = &[
    "tokio*",
    "async-trait",
    "futures*",
    "getrandom",
    "iroh*",
    "sea-orm*",
    "rusqlite*",
];

/// The libraries that adapters exist to hide.
const ADAPTED: &[&str] = &[
    "iroh*",
    "n0-mainline",
    "mainline",
    "distributed-topic-tracker",
    "sea-orm*",
    "rusqlite*",
    "keyring*",
    "secret-service",
    "zbus*",
];

/// The decoders of pictures. Only [`PICTURES`] may use them: it holds the guards that they need.
const DECODERS: &[&str] = &["image", "image-webp", "zune-jpeg"];

/// The package that decodes pictures.
const PICTURES: &str = "kukuri-infra-pictures";

/// Edges that only tests may have.
const TEST_EDGES: &[(&str, &str)] = &[
    // It turns on its own fakes.
    ("kukuri-application", "kukuri-application"),
    // It turns on the switches of its safeguards.
    ("kukuri-protocol", "kukuri-protocol"),
    // The vaults are also tested under the use cases that open and move keys.
    ("kukuri-infra-keyring", "kukuri-application"),
];

/// The harness and the packages that are built on it. They test and measure, and run only on Linux.
pub const HARNESSED: [&str; 5] = [
    "kukuri-harness",
    "kukuri-window-harness",
    "kukuri-lab",
    "kukuri-bench",
    "kukuri-tests",
];

/// The feature that holds fakes and mocks.
const TESTING: &str = "testing";

/// Every package of the workspace. One that is missing here fails the check.
pub const LAYERS: &[Layer] = &[
    Layer {
        package: "kukuri-domain",
        may_know: &[],
        must_not_use: IMPURE,
    },
    Layer {
        package: "kukuri-ports",
        may_know: &["kukuri-domain"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-protocol",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: WITH_IO,
    },
    Layer {
        package: "kukuri-application",
        may_know: &["kukuri-domain", "kukuri-ports", "kukuri-protocol"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-infra-iroh",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: &["sea-orm*", "rusqlite*", "keyring*"],
    },
    Layer {
        package: "kukuri-infra-db",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: &["iroh*", "n0-mainline", "keyring*"],
    },
    Layer {
        package: "kukuri-infra-files",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-infra-pictures",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-infra-keyring",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: &["iroh*", "n0-mainline", "sea-orm*", "rusqlite*"],
    },
    Layer {
        package: "kukuri-infra-nostr",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-infra-blossom",
        may_know: &["kukuri-domain", "kukuri-ports"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-infra-metrics",
        may_know: &["kukuri-domain", "kukuri-application"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-infra-push",
        may_know: &["kukuri-domain", "kukuri-application"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-node",
        may_know: &["kukuri-domain", "kukuri-application"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-terminal",
        may_know: &["kukuri-domain", "kukuri-application", "kukuri-node"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-bridge",
        may_know: &["kukuri-domain", "kukuri-application", "kukuri-node"],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-web",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-bridge",
            "kukuri-node",
        ],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-wiring",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-infra-files",
            "kukuri-infra-keyring",
            "kukuri-infra-blossom",
            "kukuri-infra-metrics",
            "kukuri-infra-nostr",
            "kukuri-infra-pictures",
            "kukuri-infra-push",
            "kukuri-node",
            "kukuri-web",
        ],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-command-line",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-node",
            "kukuri-terminal",
            "kukuri-wiring",
        ],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-cli",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-command-line",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-infra-keyring",
            "kukuri-node",
            "kukuri-terminal",
            "kukuri-wiring",
        ],
        must_not_use: ADAPTED,
    },
    Layer {
        package: "kukuri-window",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-bridge",
            "kukuri-node",
            "kukuri-web",
        ],
        must_not_use: &["tauri*", "gtk*", "gdk*", "zbus*", "iroh*", "rusqlite*"],
    },
    Layer {
        package: "kukuri-desktop",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-bridge",
            "kukuri-infra-keyring",
            "kukuri-node",
            "kukuri-window",
            "kukuri-wiring",
        ],
        // The bus of the desktop is its to use, for the icon in the tray.
        must_not_use: &[
            "iroh*",
            "n0-mainline",
            "mainline",
            "distributed-topic-tracker",
            "sea-orm*",
            "rusqlite*",
            "keyring*",
            "secret-service",
        ],
    },
    // A program of its own, which knows kukuri's nodes by their protocol only.
    Layer {
        package: "kukuri-pkarr-relay",
        may_know: &[],
        must_not_use: &["iroh*", "n0-mainline", "sea-orm*", "keyring*"],
    },
    // It runs in a phone's browser, and moves bytes that it does not read.
    Layer {
        package: "kukuri-tunnel",
        may_know: &[],
        must_not_use: &["n0-mainline", "sea-orm*", "rusqlite*", "keyring*"],
    },
    // iroh-gossip's protocol is what it drives; sockets, disks and clocks it must not have.
    Layer {
        package: "kukuri-sim",
        may_know: &["kukuri-domain", "kukuri-ports", "kukuri-protocol"],
        must_not_use: &[
            "iroh",
            "n0-mainline",
            "mainline",
            "distributed-topic-tracker",
            "sea-orm*",
            "rusqlite*",
            "keyring*",
        ],
    },
    Layer {
        package: "kukuri-harness",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-infra-files",
            "kukuri-infra-keyring",
            "kukuri-infra-pictures",
            "kukuri-node",
        ],
        must_not_use: &[],
    },
    Layer {
        package: "kukuri-window-harness",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-harness",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-node",
        ],
        must_not_use: &[],
    },
    Layer {
        package: "kukuri-lab",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-harness",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-node",
        ],
        must_not_use: &[],
    },
    Layer {
        package: "kukuri-bench",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-harness",
            "kukuri-sim",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-infra-keyring",
            "kukuri-node",
            "kukuri-window-harness",
        ],
        must_not_use: &[],
    },
    Layer {
        package: "kukuri-tests",
        may_know: &[
            "kukuri-domain",
            "kukuri-application",
            "kukuri-harness",
            "kukuri-sim",
            "kukuri-infra-iroh",
            "kukuri-infra-db",
            "kukuri-infra-keyring",
            "kukuri-infra-nostr",
            "kukuri-node",
            "kukuri-pkarr-relay",
        ],
        must_not_use: &[],
    },
    Layer {
        package: "xtask",
        may_know: &[],
        must_not_use: &[],
    },
];

/// Which section of a manifest names a dependency.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// `[dependencies]`
    Normal,
    /// `[dev-dependencies]`
    Dev,
    /// `[build-dependencies]`
    Build,
}

/// One dependency of one workspace package, as written in its manifest.
#[derive(Debug, Clone)]
pub struct Edge {
    /// The package whose manifest it is.
    pub from: String,
    /// The package that is depended on, by its real name.
    pub to: String,
    /// The section it stands in.
    pub kind: Kind,
    /// Whether the dependency is a path, so a package of this workspace.
    pub in_workspace: bool,
    /// The features that are asked for by name.
    pub features: Vec<String>,
}

/// A breach of the table, as a sentence.
#[derive(Debug, PartialEq, Eq)]
pub enum Breach {
    /// A workspace package that the table does not name.
    Unlisted(String),
    /// A package of the table that the workspace does not have.
    Vanished(&'static str),
    /// An edge between workspace packages that the table does not allow.
    Edge {
        /// The package that depends.
        from: String,
        /// The package that it must not know.
        to: String,
        /// The section of the manifest.
        kind: Kind,
    },
    /// An outside library in a layer that must do without it.
    Library {
        /// The package that depends.
        from: String,
        /// The library.
        library: String,
    },
    /// Fakes and mocks compiled into what users run.
    TestingFeature {
        /// The package that asks for the feature.
        from: String,
    },
}

impl fmt::Display for Breach {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unlisted(name) => {
                write!(
                    f,
                    "{name} is in no layer: give it a row in xtask/src/layers.rs"
                )
            }
            Self::Vanished(name) => {
                write!(
                    f,
                    "{name} is not in the workspace: remove its row in xtask/src/layers.rs"
                )
            }
            Self::Edge { from, to, kind } => {
                write!(f, "{from} must not know {to} ({})", section(*kind))
            }
            Self::Library { from, library } => {
                write!(
                    f,
                    "{from} must not use {library}: it belongs to another layer"
                )
            }
            Self::TestingFeature { from } => write!(
                f,
                "{from} asks for feature `{TESTING}` outside \
                 [dev-dependencies]: fakes would reach users"
            ),
        }
    }
}

/// Reads the workspace's packages and all their dependencies out of `cargo metadata`.
///
/// # Errors
///
/// When the document is not what `cargo metadata --format-version 1` prints.
pub fn read(metadata: &Value) -> anyhow::Result<(Vec<String>, Vec<Edge>)> {
    let mut packages = Vec::new();
    let mut edges = Vec::new();
    for package in metadata["packages"]
        .as_array()
        .context("metadata has no packages")?
    {
        let from = package["name"].as_str().context("a package has no name")?;
        packages.push(from.to_owned());
        let dependencies = package["dependencies"].as_array();
        for dependency in dependencies.context("a package has no dependencies")? {
            edges.push(edge(from, dependency)?);
        }
    }
    Ok((packages, edges))
}

fn edge(from: &str, dependency: &Value) -> anyhow::Result<Edge> {
    let kind = match dependency["kind"].as_str() {
        None => Kind::Normal,
        Some("dev") => Kind::Dev,
        Some("build") => Kind::Build,
        Some(other) => anyhow::bail!("unknown kind of dependency `{other}` in {from}"),
    };
    let features = dependency["features"].as_array().into_iter().flatten();
    Ok(Edge {
        from: from.to_owned(),
        to: dependency["name"]
            .as_str()
            .context("a dependency has no name")?
            .to_owned(),
        kind,
        in_workspace: dependency["path"].is_string(),
        features: features
            .filter_map(Value::as_str)
            .map(str::to_owned)
            .collect(),
    })
}

/// Everything in the workspace that the table does not allow; empty when all is well.
pub fn breaches(layers: &[Layer], packages: &[String], edges: &[Edge]) -> Vec<Breach> {
    let mut found = Vec::new();
    let listed = |name: &str| layers.iter().any(|layer| layer.package == name);
    found.extend(
        packages
            .iter()
            .filter(|name| !listed(name))
            .cloned()
            .map(Breach::Unlisted),
    );
    let present = |layer: &&Layer| packages.iter().any(|name| name == layer.package);
    let vanished = layers.iter().filter(|layer| !present(layer));
    found.extend(vanished.map(|layer| Breach::Vanished(layer.package)));
    for edge in edges {
        // A package without a row has been reported above.
        let Some(layer) = layers.iter().find(|layer| layer.package == edge.from) else {
            continue;
        };
        found.extend(breach_of(layer, edge));
    }
    found
}

fn breach_of(layer: &Layer, edge: &Edge) -> Option<Breach> {
    let from = edge.from.clone();
    let for_tests = edge.kind == Kind::Dev || HARNESSED.contains(&layer.package);
    if edge.in_workspace {
        let is_test_edge = for_tests && TEST_EDGES.contains(&(layer.package, &edge.to));
        if !is_test_edge && !layer.may_know.contains(&edge.to.as_str()) {
            return Some(Breach::Edge {
                from,
                to: edge.to.clone(),
                kind: edge.kind,
            });
        }
        let asks = edge.features.iter().any(|feature| feature == TESTING);
        return (asks && !for_tests).then_some(Breach::TestingFeature { from });
    }
    let may_decode = for_tests || layer.package == PICTURES;
    let forbidden = layer
        .must_not_use
        .iter()
        .chain(if may_decode { &[] } else { DECODERS })
        .any(|pattern| matches(pattern, &edge.to));
    (forbidden && edge.kind != Kind::Dev).then(|| Breach::Library {
        from,
        library: edge.to.clone(),
    })
}

fn matches(pattern: &str, name: &str) -> bool {
    match pattern.strip_suffix('*') {
        Some(start) => name.starts_with(start),
        None => name == pattern,
    }
}

fn section(kind: Kind) -> &'static str {
    match kind {
        Kind::Normal => "[dependencies]",
        Kind::Dev => "[dev-dependencies]",
        Kind::Build => "[build-dependencies]",
    }
}

/// Checks this workspace against the table.
///
/// # Errors
///
/// With one line per breach.
pub fn check(metadata: &Value) -> anyhow::Result<()> {
    let (packages, edges) = read(metadata)?;
    let found = breaches(LAYERS, &packages, &edges);
    if found.is_empty() {
        println!(
            "{} packages, {} dependencies: no forbidden edge",
            packages.len(),
            edges.len()
        );
        return Ok(());
    }
    let lines: Vec<String> = found.iter().map(|breach| format!("  {breach}")).collect();
    anyhow::bail!("forbidden in xtask/src/layers.rs\n{}", lines.join("\n"))
}
