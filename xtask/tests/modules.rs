//! Fails when modules of `domain` or `application` depend on each other in a cycle. The compiler
//! forbids cycles between crates, but not within one.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// Each module, and the names that it takes from the crate root.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// The floors of `application`, from the bottom up. `testing` stands above them.
const FLOORS: [&str; 5] = ["catalogue", "views", "engine", "use_cases", "client"];

#[test]
fn the_modules_of_domain_form_no_cycle() {
    let graph = imports("domain/src", "crate::");
    assert!(graph["roster"].contains("event"), "{graph:?}");
    for (module, used) in &graph {
        // A re-export of the root would hide an edge. `patterns` serves tests only.
        let is_hidden = |name: &&String| !graph.contains_key(*name) && *name != "patterns";
        let hidden = used.iter().find(is_hidden);
        assert_eq!(hidden, None, "`{module}` must import it from its module");
    }
    assert_eq!(cycles(graph), Graph::new());
}

#[test]
fn each_floor_of_application_knows_only_those_below() {
    let mut graph = imports("application/src", "crate::");
    graph.retain(|module, _| !["lib", "testing"].contains(&module.as_str()));
    assert_eq!(
        BTreeSet::from_iter(graph.keys().map(String::as_str)),
        BTreeSet::from(FLOORS)
    );
    assert!(graph["client"].contains("use_cases"), "{graph:?}");
    for (level, floor) in FLOORS.into_iter().enumerate() {
        for name in &graph[floor] {
            // The root exports these from the catalogue and from a crate below. Any other re-export would hide an edge.
            let is_below = ["Code", "Failure", "ports"].contains(&name.as_str())
                || FLOORS[..level].contains(&name.as_str())
                || (floor == "client" && name == "Client");
            assert!(is_below, "`{floor}` must not import `crate::{name}`");
        }
    }
}

#[test]
fn the_use_cases_form_no_cycle() {
    // The `requests` of a service stand above `context`, which holds that service.
    let graph = imports_without("application/src/use_cases", "use_cases::", &["requests"]);
    assert!(graph["posts"].contains("context"), "{graph:?}");
    assert!(graph["talks"].contains("devices"), "{graph:?}");
    assert_eq!(cycles(graph), Graph::new());
}

/// The body of an `async fn` is compiled in each crate that awaits it, with all that it awaits.
#[test]
fn the_client_reaches_use_cases_only_through_boxed_futures() {
    let client = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/application/src/client");
    // These only make requests, which are boxed.
    let composed = ["composed", "pairing", "shortcuts"];
    let code = code_in(&client, &composed) + &code_in(&client.with_extension("rs"), &[]);
    assert!(code.contains("pub fn subscribe_all"));
    // The streams of events only wait for a channel.
    let unboxed = code
        .lines()
        .filter(|line| line.contains("pub async fn") && !line.contains("fn next("));
    assert_eq!(Vec::from_iter(unboxed), [""; 0]);
}

#[test]
fn the_modules_of_the_engine_form_no_cycle() {
    let mut graph = imports("application/src/engine", "engine::");
    // A name that `engine.rs` imports stands for the module from which it comes.
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/application/src/engine.rs");
    let root = code_in(&root, &[]);
    for module in Vec::from_iter(graph.keys().cloned()) {
        let names = BTreeSet::from_iter(names_after(&root, &format!("use {module}::")));
        for (user, used) in &mut graph {
            if *user != module && !used.is_disjoint(&names) {
                used.insert(module.clone());
            }
        }
    }
    assert!(graph["members"].contains("roster"), "{graph:?}");
    assert_eq!(cycles(graph), Graph::new());
}

#[test]
fn imports_are_read_in_every_form() {
    let code = "use crate::{a::{X, y}, b,\n    c::Z,\n};\nfn f() { crate::d::g(h, i) }";
    assert_eq!(
        Vec::from_iter(names_after(code, "crate::")),
        ["a", "b", "c", "d"]
    );
}

#[test]
fn a_cycle_is_reported_without_the_modules_around_it() {
    let graph = |edges: &[(&str, &str)]| {
        let mut graph = Graph::new();
        for (from, to) in edges {
            let used = graph.entry((*from).to_owned()).or_default();
            used.insert((*to).to_owned());
        }
        graph
    };
    let cycle = [("a", "b"), ("b", "c"), ("c", "a")];
    let around = [("top", "a"), ("c", "leaf")];
    assert_eq!(
        cycles(graph(&[&cycle[..], &around].concat())),
        graph(&cycle)
    );
    assert_eq!(cycles(graph(&[&cycle[..2], &around].concat())), graph(&[]));
}

/// The modules in a folder of `crates`, and what each imports by a path through `parent`.
fn imports(folder: &str, parent: &str) -> Graph {
    imports_without(folder, parent, &[])
}

/// The same without the files and folders of these names.
fn imports_without(folder: &str, parent: &str, skipped: &[&str]) -> Graph {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates");
    let mut graph = Graph::new();
    for entry in fs::read_dir(crates.join(folder)).expect("the folder is there") {
        let path = entry.expect("an entry").path();
        let module = path.file_stem().expect("a name").to_string_lossy();
        let mut code = code_in(&path, skipped);
        if path.is_file() {
            code = code.replace("\nuse super::", &format!("\nuse {parent}"));
        }
        let used = graph.entry(module.to_string()).or_default();
        used.extend(names_after(&code, parent).filter(|name| *name != module));
    }
    graph
}

/// The Rust source of a file or folder. It leaves out comments and their imports, because a doc link is no
/// dependency, and tests, which may run a whole node.
fn code_in(path: &Path, skipped: &[&str]) -> String {
    let name = path.file_stem().expect("a name").to_string_lossy();
    if name == "tests" || skipped.contains(&&*name) {
        return String::new();
    }
    if path.is_dir() {
        let entries = fs::read_dir(path).expect("a readable folder");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        return paths.map(|path| code_in(&path, skipped)).collect();
    }
    if path.extension().is_none_or(|extension| extension != "rs") {
        return String::new();
    }
    let text = fs::read_to_string(path).expect("a readable file");
    let text = text.replace("#[cfg(doc)]\n", "//");
    let (code, _tests) = text.split_once("\nmod tests {").unwrap_or((&text, ""));
    let lines = code.split_inclusive('\n');
    lines
        .filter(|line| !line.trim().starts_with("//"))
        .collect()
}

/// The segment after `parent` in every path.
fn names_after(code: &str, parent: &str) -> impl Iterator<Item = String> {
    let paths = code.split(parent).skip(1).flat_map(|rest| {
        let mut paths = vec![rest];
        let mut depth = 0;
        for (at, sign) in rest.char_indices() {
            depth += i32::from(sign == '{') - i32::from(sign == '}');
            match (depth, sign) {
                (0, _) => break,
                (1, '{' | ',') => paths.push(rest[at + 1..].trim_start()),
                _ => {}
            }
        }
        paths
    });
    let is_name = |sign: &char| sign.is_alphanumeric() || *sign == '_';
    let names = paths.map(move |path| path.chars().take_while(is_name).collect::<String>());
    names.filter(|name| !name.is_empty())
}

/// Removes modules that use no other, or that no other uses, until only cycles remain.
fn cycles(mut graph: Graph) -> Graph {
    loop {
        let before = graph.clone();
        graph.retain(|module, used| {
            used.retain(|name| before.contains_key(name));
            !used.is_empty() && before.values().any(|others| others.contains(module))
        });
        if graph == before {
            return graph;
        }
    }
}
