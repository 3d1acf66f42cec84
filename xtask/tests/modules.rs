//! Fails when the top-level modules of `domain` depend on each other in a cycle. The compiler
//! forbids cycles between crates, but not within one.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// Each module, and the names that it takes from the crate root.
type Graph = BTreeMap<String, BTreeSet<String>>;

#[test]
fn the_modules_of_domain_form_no_cycle() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/domain/src");
    let mut graph = Graph::new();
    for entry in fs::read_dir(source).expect("the folder is there") {
        let path = entry.expect("an entry").path();
        let module = path.file_stem().expect("a name").to_string_lossy();
        let mut code = code_in(&path);
        if path.is_file() {
            code = code.replace("\nuse super::", "\nuse crate::");
        }
        let used = graph.entry(module.to_string()).or_default();
        used.extend(root_names(&code).filter(|name| *name != module));
    }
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
fn imports_are_read_in_every_form() {
    let code = "use crate::{a::{X, y}, b,\n    c::Z,\n};\nfn f() { crate::d::g(h, i) }";
    assert_eq!(Vec::from_iter(root_names(code)), ["a", "b", "c", "d"]);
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

/// The Rust source of a file or folder without comments: a doc link is no dependency.
fn code_in(path: &Path) -> String {
    if path.is_dir() {
        let entries = fs::read_dir(path).expect("a readable folder");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        return paths.map(|path| code_in(&path)).collect();
    }
    if path.extension().is_none_or(|extension| extension != "rs") {
        return String::new();
    }
    let text = fs::read_to_string(path).expect("a readable file");
    let lines = text.split_inclusive('\n');
    lines
        .filter(|line| !line.trim().starts_with("//"))
        .collect()
}

/// The first segment of every path that starts with `crate::`.
fn root_names(code: &str) -> impl Iterator<Item = String> {
    let paths = code.split("crate::").skip(1).flat_map(|rest| {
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
