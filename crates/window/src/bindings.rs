//! What the window knows of Rust: `ui/src/ipc/bindings.ts`, compared with the types and the
//! commands themselves, and the examples that TypeScript checks against it. A part of the tests only.
//!
//! Owns how commands look in TypeScript, and the layout of that file; how types look is told by
//! `ts-rs` and their attributes of serde. Must never hold a list of commands: the sources are
//! the app's `commands.rs` and the client's table of requests, and a test holds every other list against them.

mod examples;
mod layout;

use std::{
    any::TypeId,
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
    fs,
    path::Path,
};

use kukuri_application::{
    catalogue::causes::Conclusion,
    ports::Crop,
    views::{
        AuthorView, AutoBackupView, BackupLacks, BookmarkView, BrowserNotice, BrowserOffer,
        BrowserView, BrowsersView, ChecksView, ContactView, DeviceRemovedView, DiscoveryView,
        DraftView, EntryView, ExplainView, FileProgress, FileUsage, ForgottenView, FoundView,
        HeardView, InboxItemView, InviteView, InvitedView, KeyRequestView, LeavePreview,
        LeftTopicView, LogView, Loss, MembersView, OfferState, OpenedBackupView, OperationResult,
        OperationView, OwnDevicesView, PairingOffer, PeerView, PersonView, PhotosView, PostView,
        PresenceView, ProfileView, PushForm, ReceiptsView, RequestView, SentRequestView, SentView,
        StatusView, TicketPreview, TicketView, TopicPreferences, TopicView, WebReach,
    },
};
use kukuri_bridge::{
    AppError,
    draft_files::{Attached, ChosenPhoto, FileChoice},
    news::NewsBatch,
    start::AppState,
};
use kukuri_domain::{AuthorId, EntryKey, EventId, FileId, PeerId, TopicRef};
use kukuri_node::client::{
    BookmarkQuery, Entries, EntryForm, EntryQuery, FindQuery, FrontEnd, InboxQuery, Params, Posts,
    ReadQuery, Request,
};
use kukuri_web::{BrowserSession, SignIn};
use syn::{FnArg, GenericArgument, Item, ItemFn, Pat, PathArguments, ReturnType, Type};
use ts_rs::{Config, TS, TypeVisitor};

use crate::{
    forms::{BackupsView, CloseChoice, FilePurpose, OwnerKeyView},
    secret::DroppedFile,
    settings::{SettingsChange, SettingsView},
};

/// How the file is written anew.
const COMMAND: &str = "KUKURI_TEST_WRITE=1 cargo test -p kukuri-window bindings";

/// How the file begins.
const HEADER: &str =
    "// Generated from the Rust code of kukuri-desktop; do not edit. To write it anew:";

/// The commands, as Rust reads them, by their modules.
const COMMANDS: [(&str, &str); 5] = [
    ("commands", include_str!("../../app-tauri/src/commands.rs")),
    (
        "commands::devices",
        include_str!("../../app-tauri/src/commands/devices.rs"),
    ),
    (
        "commands::files",
        include_str!("../../app-tauri/src/commands/files.rs"),
    ),
    (
        "commands::members",
        include_str!("../../app-tauri/src/commands/members.rs"),
    ),
    (
        "commands::requests",
        include_str!("../../app-tauri/src/commands/requests.rs"),
    ),
];

/// The commands that only a browser has: their names, arguments and results.
const BROWSER_COMMANDS: [(&str, &str, &str); 9] = [
    ("confirm_events", "{ last_id: string }", "null"),
    (
        "download",
        "{ topic: TopicRef; file: FileId; name: string | null }",
        "string",
    ),
    ("notifies", "{ topic: TopicRef; post: EventId }", "boolean"),
    ("play", "{ topic: TopicRef; file: FileId }", "string"),
    ("session", "Record<string, never>", "BrowserSession"),
    ("set_push", "{ subscription: PushForm | null }", "null"),
    ("sign_out", "Record<string, never>", "null"),
    (
        "take_notices",
        "{ language: Language; with_text: boolean }",
        "Array<BrowserNotice>",
    ),
    ("test_push", "Record<string, never>", "PushOutcome"),
];

/// The types that cross the bridge, by name, laid out.
struct Types {
    config: Config,
    found: BTreeMap<String, (TypeId, String)>,
}

impl Types {
    /// Those that commands name, and all that these consist of.
    fn of_commands() -> Self {
        let mut types = Self {
            // Numbers here stay far below 2^53, and JSON knows only one kind of them.
            config: Config::new().with_large_int("number"),
            found: BTreeMap::new(),
        };
        types.visit::<AppError>();
        types.visit::<AppState>();
        types.visit::<Attached>();
        types.visit::<AuthorId>();
        types.visit::<AuthorView>();
        types.visit::<AutoBackupView>();
        types.visit::<BackupLacks>();
        types.visit::<BackupsView>();
        types.visit::<BookmarkQuery>();
        types.visit::<BookmarkView>();
        types.visit::<BrowserNotice>();
        types.visit::<BrowserOffer>();
        types.visit::<BrowserSession>();
        types.visit::<BrowserView>();
        types.visit::<BrowsersView>();
        types.visit::<ChecksView>();
        types.visit::<ChosenPhoto>();
        types.visit::<CloseChoice>();
        types.visit::<kukuri_application::views::CandidatesView>();
        types.visit::<kukuri_application::views::CircleMember>();
        types.visit::<kukuri_application::views::CommunityNews>();
        types.visit::<kukuri_application::views::CommunityView>();
        types.visit::<kukuri_application::views::DismissalView>();
        types.visit::<kukuri_application::views::FounderView>();
        types.visit::<kukuri_application::views::HiddenView>();
        types.visit::<kukuri_application::views::WaitingView>();
        types.visit::<kukuri_domain::circle::Word>();
        types.visit::<Conclusion>();
        types.visit::<ContactView>();
        types.visit::<kukuri_application::views::NameMark>();
        types.visit::<Crop>();
        types.visit::<DeviceRemovedView>();
        types.visit::<DiscoveryView>();
        types.visit::<DroppedFile>();
        types.visit::<OpenedBackupView>();
        types.visit::<Entries>();
        types.visit::<EntryForm>();
        types.visit::<EntryKey>();
        types.visit::<EntryQuery>();
        types.visit::<EntryView>();
        types.visit::<EventId>();
        types.visit::<ExplainView>();
        types.visit::<FileChoice>();
        types.visit::<FileId>();
        types.visit::<FileProgress>();
        types.visit::<FilePurpose>();
        types.visit::<FileUsage>();
        types.visit::<FindQuery>();
        types.visit::<ForgottenView>();
        types.visit::<FoundView>();
        types.visit::<HeardView>();
        types.visit::<KeyRequestView>();
        types.visit::<InboxItemView>();
        types.visit::<InboxQuery>();
        types.visit::<InviteView>();
        types.visit::<InvitedView>();
        types.visit::<LeavePreview>();
        types.visit::<LeftTopicView>();
        types.visit::<kukuri_application::views::LinkPreview>();
        types.visit::<LogView>();
        types.visit::<Loss>();
        types.visit::<MembersView>();
        types.visit::<kukuri_application::views::MailboxChangeView>();
        types.visit::<kukuri_application::views::MailboxView>();
        types.visit::<kukuri_application::views::MoveOfferView>();
        types.visit::<kukuri_application::views::SwitchedOnView>();
        types.visit::<kukuri_application::views::UndeliveredView>();
        types.visit::<NewsBatch>();
        types.visit::<OfferState>();
        types.visit::<OperationResult>();
        types.visit::<OperationView>();
        types.visit::<OwnDevicesView>();
        types.visit::<kukuri_application::client::OwnerAct>();
        types.visit::<OwnerKeyView>();
        types.visit::<PairingOffer>();
        types.visit::<PeerId>();
        types.visit::<PeerView>();
        types.visit::<PersonView>();
        types.visit::<PhotosView>();
        types.visit::<PostView>();
        types.visit::<Posts>();
        types.visit::<PresenceView>();
        types.visit::<ProfileView>();
        types.visit::<PushForm>();
        types.visit::<ReadQuery>();
        types.visit::<ReceiptsView>();
        types.visit::<RequestView>();
        types.visit::<SentRequestView>();
        types.visit::<SentView>();
        types.visit::<SettingsChange>();
        types.visit::<SettingsView>();
        types.visit::<SignIn>();
        types.visit::<StatusView>();
        types.visit::<TicketPreview>();
        types.visit::<TicketView>();
        types.visit::<TopicPreferences>();
        types.visit::<DraftView>();
        types.visit::<TopicRef>();
        types.visit::<TopicView>();
        types.visit::<WebReach>();
        types
    }

    /// A type that stands in a command's signature.
    fn typescript(&self, ty: &Type) -> String {
        let (name, inner) = named(ty);
        match (name.as_str(), inner.as_slice()) {
            ("()", []) => "null".to_owned(),
            ("String" | "EventRef", []) => "string".to_owned(),
            ("EventIds", []) => "Array<EventId>".to_owned(),
            ("Value", []) => "unknown".to_owned(),
            // Tauri's own, for bytes.
            ("Response", []) => "ArrayBuffer".to_owned(),
            ("bool", []) => "boolean".to_owned(),
            ("u8" | "u16" | "u32" | "u64" | "usize" | "i32" | "i64", []) => "number".to_owned(),
            ("Option", [inner]) => format!("{} | null", self.typescript(inner)),
            ("Vec", [inner]) => format!("Array<{}>", self.typescript(inner)),
            (name, []) if self.found.contains_key(name) => name.to_owned(),
            _ => panic!("{name} of a command is missing in Types::of_commands of bindings.rs"),
        }
    }
}

impl TypeVisitor for Types {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        // Without a path: a type that TypeScript has itself, or one around others.
        if T::output_path().is_none() {
            return;
        }
        let name = T::ident(&self.config);
        if let Some((known, _)) = self.found.get(&name) {
            assert_eq!(*known, TypeId::of::<T>(), "two types are called {name}");
            return;
        }
        let docs = T::docs().unwrap_or_default();
        let body = layout::laid_out(&T::inline(&self.config));
        let space = if body.starts_with('\n') { "" } else { " " };
        let text = format!(
            "{}export type {name} ={space}{body};\n",
            layout::comment(&docs, 0)
        );
        self.found.insert(name, (TypeId::of::<T>(), text));
        T::visit_dependencies(self);
    }
}

/// A command, as the window calls it.
struct Command {
    /// Where `main.rs` finds it.
    path: String,
    name: String,
    docs: String,
    /// Names and types of what the window gives.
    args: Vec<(String, String)>,
    /// What it is told over a channel, if it gives one.
    channel: Option<String>,
    result: String,
}

impl Command {
    /// All of them, by name.
    fn all(types: &Types) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for (module, text) in COMMANDS {
            let file = syn::parse_file(text).expect("it is Rust");
            let functions = file.items.iter().filter_map(|item| match item {
                Item::Fn(function) if is_command(function) => Some(function),
                _ => None,
            });
            all.extend(functions.map(|f| Self::of(module, f, types)));
        }
        all.sort_by(|a, b| a.name.cmp(&b.name));
        all
    }

    fn of(module: &str, function: &ItemFn, types: &Types) -> Self {
        let mut command = Self {
            path: format!("{module}::{}", function.sig.ident),
            name: function.sig.ident.to_string(),
            docs: layout::docs_of(&function.attrs),
            args: Vec::new(),
            channel: None,
            result: match &function.sig.output {
                ReturnType::Type(_, ty) => types.typescript(&only_inner(ty, "Answer")),
                ReturnType::Default => panic!("{} gives no Answer", function.sig.ident),
            },
        };
        for input in &function.sig.inputs {
            let FnArg::Typed(arg) = input else {
                panic!("{}: a command is no method", command.name)
            };
            let Pat::Ident(name) = &*arg.pat else {
                panic!("{}: an argument without a name", command.name)
            };
            match named(&arg.ty).0.as_str() {
                // Tauri's own, which the window does not give.
                "State" | "AppHandle" | "WebviewWindow" => {}
                "Channel" => {
                    command.channel = Some(types.typescript(&only_inner(&arg.ty, "Channel")));
                }
                _ => {
                    let ty = types.typescript(&arg.ty);
                    command.args.push((name.ident.to_string(), ty));
                }
            }
        }
        command
    }
}

/// An object with these names and types.
fn object(fields: &[(String, String)]) -> String {
    if fields.is_empty() {
        return "Record<string, never>".to_owned();
    }
    let fields = fields.iter().map(|(name, ty)| format!("{name}: {ty}"));
    format!("{{ {} }}", fields.collect::<Vec<_>>().join("; "))
}

/// The requests that the page may make: their types, and their names for `tauri.ts`.
fn requests(types: &Types) -> String {
    let typescript = |rust: &str| types.typescript(&syn::parse_str(rust).expect("it is a type"));
    let mut table = String::new();
    let mut names = String::new();
    let mut methods = Request::METHODS.to_vec();
    methods.retain(|method| method.front_ends.contains(&FrontEnd::Window));
    methods.sort_by_key(|method| method.name);
    for method in methods {
        let name = method.name;
        let args = match method.params {
            Params::Query(query) => typescript(query),
            Params::Fields(fields) => {
                let fields = fields
                    .iter()
                    // The node refuses paths from the window, which has `post_files`.
                    .filter(|(_, ty)| !ty.contains("FileForm"))
                    .map(|(name, ty)| ((*name).to_owned(), typescript(ty)));
                object(&fields.collect::<Vec<_>>())
            }
        };
        let summary = method.docs.split(|line| line.is_empty()).next();
        table.push_str(&layout::comment(&summary.unwrap_or_default().join("\n"), 1));
        let result = typescript(method.answer);
        writeln!(table, "  {name:?}: {{ args: {args}; result: {result} }};").expect("a string");
        writeln!(names, "  {name:?},").expect("a string");
    }
    format!(
        "\n/** The methods that the command `request` takes. */\n\
         export type Requests = {{\n{table}}};\n\n\
         export const METHODS: readonly string[] = [\n{names}];\n"
    )
}

/// What a browser may call: its own commands, and the names of the requests and commands that it shares with
/// the window.
fn for_browsers(commands: &[Command]) -> String {
    let mut table = String::new();
    let mut shared = String::new();
    for name in kukuri_web::COMMANDS {
        match BROWSER_COMMANDS.iter().find(|(own, ..)| own == name) {
            Some((_, args, result)) => {
                writeln!(table, "  {name}: {{ args: {args}; result: {result} }};")
            }
            None if commands.iter().any(|it| it.name == *name) => writeln!(shared, "  {name:?},"),
            None => panic!("{name} is missing in BROWSER_COMMANDS of bindings.rs"),
        }
        .expect("a string");
    }
    let mut methods = Request::METHODS.to_vec();
    methods.retain(|method| method.front_ends.contains(&FrontEnd::Browser));
    methods.sort_by_key(|method| method.name);
    let methods = String::from_iter(methods.iter().map(|it| format!("  {:?},\n", it.name)));
    format!(
        "\n/** The commands that only a browser has. */\n\
         export type BrowserCommands = {{\n{table}}};\n\n\
         /** The window's commands that a browser has too. */\n\
         export const SHARED_COMMANDS: readonly string[] = [\n{shared}];\n\n\
         /** The requests that a browser may make. */\n\
         export const BROWSER_METHODS: readonly string[] = [\n{methods}];\n\n\
         /** The number of this API. A node serves the page if it has this number or a later one. */\n\
         export const INTERFACE = {};\n",
        kukuri_web::INTERFACE
    )
}

fn is_command(function: &ItemFn) -> bool {
    let is_command = |attribute: &syn::Attribute| {
        let path = attribute.path().segments.iter();
        path.map(|part| part.ident.to_string())
            .eq(["tauri", "command"])
    };
    function.attrs.iter().any(is_command)
}

/// The last name of a type's path, and the types in its angle brackets.
fn named(ty: &Type) -> (String, Vec<Type>) {
    match ty {
        Type::Tuple(tuple) if tuple.elems.is_empty() => ("()".to_owned(), Vec::new()),
        Type::Path(path) => {
            let last = path.path.segments.last().expect("a path has a name");
            let inner = match &last.arguments {
                PathArguments::AngleBracketed(inner) => inner
                    .args
                    .iter()
                    .filter_map(|argument| match argument {
                        GenericArgument::Type(ty) => Some(ty.clone()),
                        _ => None,
                    })
                    .collect(),
                _ => Vec::new(),
            };
            (last.ident.to_string(), inner)
        }
        _ => panic!("a command uses a type that is no name"),
    }
}

fn only_inner(ty: &Type, around: &str) -> Type {
    match named(ty) {
        (name, inner) if name == around && inner.len() == 1 => inner[0].clone(),
        (name, _) => panic!("{around}<..> is expected, not {name}"),
    }
}

/// The whole file.
fn rendered() -> String {
    let types = Types::of_commands();
    let commands = Command::all(&types);
    let mut file = format!("{HEADER}\n// {COMMAND}\n");
    for (_, text) in types.found.values() {
        file.push('\n');
        file.push_str(text);
    }
    let (told, answered): (Vec<_>, Vec<_>) = commands
        .iter()
        .partition(|command| command.channel.is_some());
    file.push_str(
        "\n/** What the window may ask; every one may fail with an `AppError`. */\n\
         export type Commands = {\n",
    );
    for command in answered {
        let name = &command.name;
        let args = object(&command.args);
        let result = &command.result;
        file.push_str(&layout::comment(&command.docs, 1));
        writeln!(file, "  {name}: {{ args: {args}; result: {result} }};").expect("a string");
    }
    file.push_str(
        "};\n\n/** What the window may listen to: it gives a channel, and is told over it. */\n\
         export type Channels = {\n",
    );
    for command in told {
        let name = &command.name;
        let args = object(&command.args);
        let news = command.channel.as_deref().unwrap_or("never");
        file.push_str(&layout::comment(&command.docs, 1));
        writeln!(file, "  {name}: {{ args: {args}; news: {news} }};").expect("a string");
    }
    file + "};\n" + &requests(&types) + &for_browsers(&commands)
}

#[test]
fn the_types_of_the_front_end_are_those_of_the_code() {
    check("ui/src/ipc/bindings.ts", &rendered());
}

/// The first half of a check; `npm run bindings` in `ui` is the second. The file lies outside `ui`,
/// where each new file would cause a build of the page.
#[test]
fn the_examples_are_written_for_the_type_check_of_the_front_end() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../target/bindings");
    fs::create_dir_all(&folder).expect("the folder is made");
    fs::write(folder.join("examples.ts"), examples::rendered()).expect("the file is written");
}

/// That the file says this. With `KUKURI_TEST_WRITE` it is written first.
fn check(file: &str, said: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"));
    let path = path.join("../..").join(file);
    if std::env::var_os("KUKURI_TEST_WRITE").is_some() {
        fs::write(&path, said).expect("the file is written");
    }
    // A file that is not there says nothing, which is shown as the difference.
    let kept = fs::read_to_string(&path).unwrap_or_default();
    let mut kept = kept.lines();
    let mut said = said.lines();
    loop {
        let kept = kept.next();
        let said = said.next();
        assert_eq!(kept, said, "{file} is not up to date: {COMMAND}");
        if kept.is_none() {
            break;
        }
    }
}

/// The words between two marks, without what stands around each.
fn words_between(text: &str, begin: &str, end: &str, around: &[char]) -> BTreeSet<String> {
    let (_, rest) = text.split_once(begin).expect("it begins somewhere");
    let (list, _) = rest.split_once(end).expect("it ends somewhere");
    list.split(',')
        .map(|word| word.trim().trim_matches(around).to_owned())
        .filter(|word| !word.is_empty())
        .collect()
}

#[test]
fn every_command_is_declared_handled_and_allowed() {
    let commands = Command::all(&Types::of_commands());
    let paths: BTreeSet<String> = commands.iter().map(|one| one.path.clone()).collect();
    let names: BTreeSet<String> = commands.into_iter().map(|command| command.name).collect();
    assert!(names.contains("subscribe"), "commands were found");

    let declared = words_between(
        include_str!("../../app-tauri/build.rs"),
        "&[&str] = &[",
        "];",
        &['"'],
    );
    assert_eq!(declared, names, "COMMANDS of build.rs");

    let handled = words_between(
        include_str!("../../app-tauri/src/main.rs"),
        "generate_handler![",
        "]",
        &[],
    );
    assert_eq!(handled, paths, "generate_handler of main.rs");

    let allowed: serde_json::Value =
        serde_json::from_str(include_str!("../../app-tauri/capabilities/main.json"))
            .expect("it is JSON");
    let allowed = allowed["permissions"].as_array().expect("it is a list");
    let allowed: BTreeSet<&str> = allowed.iter().filter_map(|name| name.as_str()).collect();
    let permission = |name: &String| format!("allow-{}", name.replace('_', "-"));
    let expected: Vec<String> = names.iter().map(permission).collect();
    let expected: BTreeSet<&str> = expected.iter().map(String::as_str).collect();
    assert_eq!(allowed, expected, "permissions of capabilities/main.json");
}
