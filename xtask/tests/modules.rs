//! Fails when modules of `domain` or `application` depend on each other in a cycle. The compiler
//! forbids cycles between crates, but not within one.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Each module, and the names that it takes from the crate root.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// The floors of `application`, from the bottom up. `testing` stands above them.
const FLOORS: [&str; 5] = ["catalogue", "views", "engine", "use_cases", "client"];

/// The subjects of the use cases, and the two modules that all of them share.
const SUBJECTS: [&str; 12] = [
    "account",
    "context",
    "devices",
    "files",
    "lookup",
    "mailbox",
    "maintenance",
    "membership",
    "messages",
    "talks",
    "topics",
    "values",
];

/// The subjects that only group modules, which must form no cycle with each other either.
const GROUPS: [&str; 3] = ["account", "maintenance", "messages"];

/// The parts of the other subjects that count as modules of their own.
const APART: [&str; 9] = [
    "devices/browsers",
    "devices/known_devices",
    "devices/pairing",
    "devices/recovery",
    "files/last_copies",
    "lookup/scope",
    "mailbox/record",
    "topics/community",
    "topics/describe",
];

/// How the use cases name a `Stored`, a `Running` or a `Local` before a call.
const RECEIVERS: [&str; 6] = [
    "self.",
    "stored.",
    "stored().",
    "node.",
    "node()?.",
    "running()?.",
];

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

/// Use cases are methods of the types in `context`, so one module can call another without an import.
#[test]
fn the_use_cases_form_no_cycle() {
    let modules = use_case_files();
    let mut homes = BTreeMap::new();
    for (module, code) in &modules {
        for method in context_methods(code) {
            let home = *homes.entry(method).or_insert(module);
            assert_eq!(home, module, "a call of `{method}` must mean one module");
        }
    }
    let mut graph = Graph::new();
    for (module, code) in &modules {
        let used = graph.entry(module.clone()).or_default();
        let paths = code.split("use_cases::").skip(1).flat_map(paths_of);
        used.extend(paths.map(|path| module_of(&path)));
        // In other files, `self` is a service.
        if code.contains("context::") {
            let called = context_calls(code);
            let called = called.iter().filter_map(|name| homes.get(name.as_str()));
            used.extend(called.map(|home| (*home).clone()));
        }
        used.remove(module);
    }
    let subjects = graph.keys().filter_map(|module| module.split('/').next());
    assert_eq!(BTreeSet::from_iter(subjects), BTreeSet::from(SUBJECTS));
    assert!(APART.iter().all(|it| graph.contains_key(*it)), "{graph:?}");
    let posts = &graph["messages/posts"];
    assert!(posts.contains("context"), "{graph:?}");
    assert!(graph["talks"].contains("devices"), "{graph:?}");
    // No import can make this edge: `resolve_writable` does.
    assert!(posts.contains("devices/recovery/requests"), "{graph:?}");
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
        ["a", "a", "b", "c", "d"]
    );
}

#[test]
fn an_import_leads_to_the_module_that_has_it() {
    let tree = "{devices::{Devices, recovery::{self, requests::A}}, messages::posts::send::B,\n}; other::C";
    let modules = paths_of(tree).into_iter().map(|path| module_of(&path));
    assert_eq!(
        Vec::from_iter(modules),
        [
            "devices",
            "devices/recovery",
            "devices/recovery/requests",
            "messages/posts"
        ]
    );
}

#[test]
fn methods_of_the_context_are_read_in_every_form() {
    let code = "impl Stored {\n    pub(crate) async fn a(&self) {}\n    fn private() {}\n}\n\
                impl Other {\n    pub fn other() {}\n}\n\
                impl Local {\n    pub(super) fn b<T>() {}\n}\n";
    assert_eq!(context_methods(code), ["a", "b"]);
    let code =
        "self.a(); self\n    .stored\n    .b(); f(node.c()); self.node()?.d(); self.book.other()";
    assert_eq!(
        Vec::from_iter(context_calls(code)),
        ["a", "b", "c", "d", "node"]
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
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates");
    let mut graph = Graph::new();
    for entry in fs::read_dir(crates.join(folder)).expect("the folder is there") {
        let path = entry.expect("an entry").path();
        let module = path.file_stem().expect("a name").to_string_lossy();
        let mut code = code_in(&path, &[]);
        if path.is_file() {
            code = code.replace("\nuse super::", &format!("\nuse {parent}"));
        }
        let used = graph.entry(module.to_string()).or_default();
        used.extend(names_after(&code, parent).filter(|name| *name != module));
    }
    graph
}

/// The code of each file of the use cases, with its module. Its relative imports get their whole paths.
fn use_case_files() -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/application/src/use_cases");
    let read = |file: PathBuf| {
        let path = file.strip_prefix(&root).expect("it lies there");
        let path = path.with_extension("");
        let names = Vec::from_iter(path.iter().map(|name| name.to_string_lossy()));
        let own = names.join("::");
        let parent = names[..names.len() - 1]
            .iter()
            .map(|name| format!("{name}::"));
        let parent = String::from_iter(parent);
        let code = code_in(&file, &[])
            .replace("\nuse super::", &format!("\nuse_cases::{parent}"))
            .replace("\nuse ", &format!("\nuse_cases::{own}::"));
        (module_of(&names.join("/")), code)
    };
    files_in(&root, &[]).into_iter().map(read).collect()
}

/// The module to which a path below `use_cases` belongs. The `requests` and the `views` of a service stand above
/// `context`, which holds that service, so each counts as a module of its own.
fn module_of(path: &str) -> String {
    let mut names = path.split('/');
    let mut module = names.next().unwrap_or_default().to_owned();
    for name in names {
        let part = format!("{module}/{name}");
        if !(GROUPS.contains(&module.as_str())
            || APART.contains(&part.as_str())
            || ["requests", "views"].contains(&name))
        {
            break;
        }
        module = part;
    }
    module
}

/// The methods that the code gives to `Stored`, `Running` and `Local`, without the private ones.
fn context_methods(code: &str) -> Vec<&str> {
    let mut methods = Vec::new();
    let mut is_inside = false;
    for line in code.lines() {
        if line.starts_with("impl") || line == "}" {
            is_inside = ["impl Stored {", "impl Running {", "impl Local {"].contains(&line);
        } else if is_inside
            && line.starts_with("    pub")
            && let Some((_, rest)) = line.split_once(" fn ")
        {
            methods.extend(rest.split(['(', '<']).next());
        }
    }
    methods
}

/// The methods that the code calls on one of the [`RECEIVERS`].
fn context_calls(code: &str) -> BTreeSet<String> {
    let code = String::from_iter(code.split_whitespace());
    let calls = RECEIVERS.iter().flat_map(|it| code.split(it).skip(1));
    let names = calls.filter_map(|rest| Some(rest.split_once('(')?.0));
    let names = names.filter(|name| name.chars().all(|sign| is_name(&sign)));
    names.map(str::to_owned).collect()
}

/// The Rust files at a path, without the files and folders of these names, and without tests, which may run a whole
/// node.
fn files_in(path: &Path, skipped: &[&str]) -> Vec<PathBuf> {
    let name = path.file_stem().expect("a name").to_string_lossy();
    if name == "tests" || skipped.contains(&&*name) {
        return Vec::new();
    }
    if path.is_dir() {
        let entries = fs::read_dir(path).expect("a readable folder");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        return paths.flat_map(|path| files_in(&path, skipped)).collect();
    }
    let is_rust = path.extension().is_some_and(|extension| extension == "rs");
    Vec::from_iter(is_rust.then(|| path.to_owned()))
}

/// The Rust source of those files. It leaves out their tests, and comments and their imports, because a doc link is
/// no dependency.
fn code_in(path: &Path, skipped: &[&str]) -> String {
    let mut all = String::new();
    for file in files_in(path, skipped) {
        let text = fs::read_to_string(file).expect("a readable file");
        let text = text.replace("#[cfg(doc)]\n", "//");
        let (code, _tests) = text.split_once("\nmod tests {").unwrap_or((&text, ""));
        let lines = code.split_inclusive('\n');
        all.extend(lines.filter(|line| !line.trim().starts_with("//")));
    }
    all
}

/// The segment after `parent` in every path.
fn names_after(code: &str, parent: &str) -> impl Iterator<Item = String> {
    let paths = code.split(parent).skip(1).flat_map(paths_of);
    paths.filter_map(|path| path.split('/').next().map(str::to_owned))
}

/// The paths of the import at the start of a text, with `/` between their segments.
fn paths_of(text: &str) -> Vec<String> {
    let mut paths = Vec::new();
    let mut depth = 0;
    for (at, sign) in text.char_indices() {
        depth += i32::from(sign == '{') - i32::from(sign == '}');
        match (depth, sign) {
            (0, _) => break,
            (1, '{' | ',') => paths.extend(paths_of(text[at + 1..].trim_start())),
            _ => {}
        }
    }
    let name = String::from_iter(text.chars().take_while(is_name));
    if !name.is_empty() {
        let below = text[name.len()..].strip_prefix("::").map(paths_of);
        paths.extend(below.iter().flatten().map(|path| format!("{name}/{path}")));
        if paths.is_empty() {
            paths.push(name);
        }
    }
    paths
}

fn is_name(sign: &char) -> bool {
    sign.is_alphanumeric() || *sign == '_'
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
