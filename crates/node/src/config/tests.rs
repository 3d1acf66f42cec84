//! Each place that keys come from, their order, and what is refused in which words.

use std::fs;

use kukuri_application::files::{Fetch, FileSettings};

use super::*;

/// Loads from a file of this content (none when empty), variables and flags.
fn load_from(
    file: &str,
    variables: &[(&str, &str)],
    flags: &[&str],
) -> Result<Settings, ConfigError> {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let path = folder.path().join("config.toml");
    if !file.is_empty() {
        fs::write(&path, file).expect("the file is written");
    }
    load(&ConfigSources {
        file: Some(path),
        variables: variables
            .iter()
            .map(|(n, v)| ((*n).to_owned(), (*v).to_owned()))
            .collect(),
        flags: flags.iter().map(|flag| (*flag).to_owned()).collect(),
    })
}

fn refused(file: &str, variables: &[(&str, &str)], flags: &[&str]) -> String {
    load_from(file, variables, flags)
        .expect_err("it is refused")
        .to_string()
}

fn hint_of(error: ConfigError) -> String {
    crate::Failure::from(error).hint.expect("there is a remedy")
}

#[test]
fn without_any_source_the_defaults_hold() {
    let settings = load_from("", &[], &[]).expect("the defaults are valid");
    assert_eq!(settings, Settings::default());
    assert_eq!(settings.file_settings(), FileSettings::default());
    assert!(settings.dht_enabled());
    assert_eq!(settings.discovery.dht.rate_limit_per_min, 10);
    assert_eq!(settings.discovery.dht.republish_secs, 300);
}

#[test]
fn a_ceiling_is_none_or_large_enough_to_be_of_use() {
    let ceiling = |flag: &str| {
        let flag = format!("storage.topic_bytes_max={flag}");
        load_from("", &[], &[&flag]).map(|settings| settings.storage.topic_quota())
    };
    assert_eq!(Settings::default().storage.topic_quota(), Some(1 << 30));
    assert_eq!(ceiling("0").expect("no ceiling"), None);
    assert_eq!(ceiling("1048576").expect("the least"), Some(1_048_576));
    for refused in ["1", "1048575", "-1", "a lot", "1125899906842625"] {
        let error = ceiling(refused).expect_err("it is refused").to_string();
        assert!(error.contains("storage.topic_bytes_max"), "{error}");
        assert!(
            error.contains("from 1048576 to 1125899906842624")
                && error.contains("(or 0 for no ceiling)"),
            "{error}"
        );
    }
}

#[test]
fn a_quota_that_is_set_covers_private_topics_even_at_the_default_size() {
    let default = load_from("", &[], &[]).expect("valid");
    assert!(default.storage.exempts_private());
    let files = default.file_settings();
    assert_eq!(
        (files.bytes_max, files.cache_bytes_max),
        (None, Some(5 << 30))
    );
    assert!(
        !typed("storage.topic_bytes_max", "'1 GiB'")
            .storage
            .exempts_private()
    );
    assert_eq!(
        typed("storage.files_bytes_max", "'5 GiB'")
            .file_settings()
            .bytes_max,
        Some(5 << 30)
    );
}

/// The settings with this value, which must be the same from the file, a variable and a flag.
fn typed(key: &str, toml: &str) -> Settings {
    let text = toml.trim_matches(['\'', '[', ']']);
    let variable = format!("KUKURI_{}", key.to_uppercase().replace('.', "__"));
    let settings = load_from(&format!("{key} = {toml}\n"), &[], &[]);
    assert_eq!(load_from("", &[(&variable, text)], &[]), settings);
    assert_eq!(load_from("", &[], &[&format!("{key}={text}")]), settings);
    settings.expect("valid")
}

#[test]
fn a_port_alone_and_localhost_mean_the_loopback() {
    let whole = "'127.0.0.1:4880'";
    for key in [
        "web.listen",
        "metrics.addr",
        "network.bind",
        "discovery.dht.bootstrap",
    ] {
        assert_ne!(typed(key, whole), Settings::default());
        for short in ["4880", "'4880'", "':4880'", "'localhost:4880'"] {
            assert_eq!(typed(key, short), typed(key, whole), "{key} = {short}");
        }
        for wrong in ["65536", "localhost", "localhost:"] {
            let message = refused("", &[], &[&format!("{key}={wrong}")]);
            assert!(message.contains(&format!("'{wrong}'")), "{message}");
        }
    }
    assert_eq!(
        typed("network.bind", "[4880]"),
        typed("network.bind", whole)
    );
    for key in ["network.peers", "network.bootstrap"] {
        let peer = |address: &str| typed(key, &format!("'{}@{address}'", "ab".repeat(32)));
        assert_eq!(peer("localhost:1+:2"), peer("127.0.0.1:1+127.0.0.1:2"));
    }
    let message = refused("", &[], &["network.external_addrs=4880"]);
    assert!(message.contains("expected ip:port"), "{message}");
}

#[test]
fn a_size_may_have_a_unit() {
    for key in [
        "storage.topic_bytes_max",
        "storage.files_bytes_max",
        "storage.disk_free_min",
        "files.relay_bytes_max",
        "files.public_relay_bytes_max",
        "files.upload_max",
    ] {
        for (size, bytes) in [
            ("'5 GiB'", "5368709120"),
            ("'5GB'", "5000000000"),
            ("'1.5 mib'", "1572864"),
            ("'0 GB'", "0"),
        ] {
            assert_eq!(typed(key, size), typed(key, bytes), "{key} = {size}");
        }
        assert_ne!(typed(key, "'3 GiB'"), Settings::default());
        for wrong in ["0.5", "1.5", "-1 GB", "GiB", "5 GiBs", "9999999 PiB"] {
            let message = refused("", &[], &[&format!("{key}={wrong}")]);
            assert!(message.contains("such as '5 GiB'"), "{message}");
        }
    }
    let rate = typed("files.upload_max", "'2 MB/s'").files.upload_max;
    assert_eq!(rate, Some(2_000_000));
}

#[test]
fn the_keys_of_files_have_their_words_and_limits() {
    let file = "[files]\nfetch = 'asked'\nmetered = 'no'\ncarry = false\nupload_max = 65536\n\
                [storage]\nfiles_bytes_max = 0\ndisk_free_min = 0\n";
    let expected = FileSettings {
        fetch: Fetch::Asked,
        is_metered: Some(false),
        carry: false,
        upload_max: Some(65_536),
        relay_bytes_max: None,
        public_relay_bytes_max: Some(8 << 20),
        bytes_max: None,
        cache_bytes_max: None,
        disk_free_min: 0,
        ..FileSettings::default()
    };
    assert_eq!(
        load_from(file, &[], &[]).expect("valid").file_settings(),
        expected
    );
    for (flag, part) in [
        ("files.fetch=never", "auto or private or all or asked"),
        ("files.metered=true", "auto or yes or no"),
        ("files.upload_max=100", "from 65536"),
        ("storage.files_bytes_max=5 apples", "or 0 for no ceiling"),
        ("storage.disk_free_min=-1", "from 0"),
    ] {
        let message = refused("", &[], &[flag]);
        assert!(message.contains(part), "{message}");
    }
}

#[test]
fn the_file_is_read() {
    let id = "ab".repeat(32);
    let file = format!(
        "[network]\nmode = 'lan'\nbind = ['127.0.0.1:4433']\npeers = ['{id}@10.0.0.1:4433']\n\
         [discovery]\nmdns.enabled = false\n[discovery.dht]\nretries = 7\n[log]\nformat = 'json'\n"
    );
    let settings = load_from(&file, &[], &[]).expect("a valid file");
    assert_eq!(settings.network.mode, NetworkMode::Lan);
    assert!(!settings.dht_enabled());
    assert_eq!(
        settings.network.bind,
        vec!["127.0.0.1:4433".parse().expect("an address")]
    );
    assert_eq!(settings.network.peers.len(), 1);
    assert!(!settings.discovery.mdns_enabled);
    assert_eq!(settings.discovery.dht.retries, 7);
    assert_eq!(settings.log.format, LogFormat::Json);
}

#[test]
fn the_environment_is_read_with_lists_only_where_a_list_is_meant() {
    let variables = [
        (
            "KUKURI_DISCOVERY__DHT__BOOTSTRAP",
            "127.0.0.1:6881, dht.example:6881",
        ),
        ("KUKURI_KEYRING__PASSPHRASE_FILE", "/tmp/a,b"),
        ("KUKURI_NETWORK__PORT_MAPPING", "false"),
        ("KUKURI_DISCOVERY__DHT__TIMEOUT_MS", "250"),
        ("KUKURI_HOME", "/x"),
        ("KUKURI_PROFILE", "y"),
        ("KUKURI_LOG", "debug"),
        ("PATH", "/bin"),
    ];
    let settings = load_from("", &variables, &[]).expect("valid variables");
    assert_eq!(
        settings.discovery.dht.bootstrap,
        ["127.0.0.1:6881", "dht.example:6881"]
    );
    assert_eq!(
        settings.keyring.passphrase_file.as_deref(),
        Some(Path::new("/tmp/a,b"))
    );
    assert!(!settings.network.port_mapping);
    assert_eq!(settings.discovery.dht.timeout_ms, 250);
}

#[test]
fn variables_that_kubernetes_makes_are_no_keys() {
    let variables = [
        ("KUKURI_SERVICE_HOST", "10.0.0.11"),
        ("KUKURI_SERVICE_PORT", "4001"),
        ("KUKURI_SERVICE_PORT_QUIC", "4001"),
        ("KUKURI_PORT", "udp://10.0.0.11:4001"),
        ("KUKURI_PORT_4001_UDP", "udp://10.0.0.11:4001"),
        ("KUKURI_PORT_4001_UDP_PROTO", "udp"),
        ("KUKURI_PORT_4001_UDP_PORT", "4001"),
        ("KUKURI_PORT_4001_UDP_ADDR", "10.0.0.11"),
        ("KUKURI_WEB_PORT", "tcp://10.0.0.12:80"),
        ("KUKURI_WEB_SERVICE_HOST", "10.0.0.12"),
    ];
    let settings = load_from("", &variables, &[]);
    assert_eq!(settings, Ok(Settings::default()));
    for (name, value) in [
        ("KUKURI_PORT", "4001"),
        ("KUKURI_NETWORK__PORT", "4001"),
        ("KUKURI_SERVICE", "x"),
    ] {
        assert!(refused("", &[(name, value)], &[]).contains(name));
    }
    let mapping = ("KUKURI_NETWORK__PORT_MAPPING", "false");
    let settings = load_from("", &[mapping], &[]).expect("a key");
    assert!(!settings.network.port_mapping);
}

#[test]
fn a_tilde_in_a_path_is_the_home_folder() {
    let user = crate::home::in_home_folder(Path::new("~"));
    assert!(user.is_absolute());
    let file = "[keyring]\npassphrase_file = '~/.pass'\n[log]\nfile = '~/k.log'\n";
    let settings = load_from(file, &[], &[]).expect("valid");
    assert_eq!(settings.keyring.passphrase_file, Some(user.join(".pass")));
    assert_eq!(settings.log.file, Some(user.join("k.log")));
    let variable = ("KUKURI_KEYRING__PASSPHRASE_FILE", "~/other");
    let settings = load_from(file, &[variable], &[]).expect("valid");
    assert_eq!(settings.keyring.passphrase_file, Some(user.join("other")));
}

/// Loads from a file of these bytes.
fn load_bytes(bytes: &[u8]) -> Result<Settings, ConfigError> {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let path = folder.path().join("config.toml");
    fs::write(&path, bytes).expect("the file is written");
    load(&ConfigSources {
        file: Some(path),
        ..ConfigSources::default()
    })
}

#[test]
fn a_file_counts_the_same_from_every_editor() {
    let text = "# schön\n[network]\nmode = 'lan'\n";
    for text in [
        text.to_owned(),
        format!("\u{FEFF}{text}"),
        text.replace('\n', "\r\n"),
        text.replace('\n', "\r"),
        text.trim_end().to_owned(),
    ] {
        let settings = load_bytes(text.as_bytes()).expect("the same file");
        assert_eq!(settings.network.mode, NetworkMode::Lan, "{text:?}");
    }
    let marked = format!("\u{FEFF}{text}");
    let utf16 = Vec::from_iter(marked.encode_utf16().flat_map(u16::to_le_bytes));
    let settings = load_bytes(&utf16).expect("the same file");
    assert_eq!(settings.network.mode, NetworkMode::Lan);
    for (bytes, part) in [
        (&utf16[2..], "is not UTF-8 text at line 1"),
        (b"[log]\nfile = 'sch\xf6n'\n", "is not UTF-8 text at line 2"),
    ] {
        let error = load_bytes(bytes).expect_err("it is refused");
        let shown = error.to_string();
        assert!(
            shown.contains(part) && shown.contains("config.toml"),
            "{shown}"
        );
        let hint = hint_of(error);
        assert!(hint.contains("UTF-8"), "{hint}");
    }
}

#[test]
fn fixed_words_count_in_any_case_and_without_blanks() {
    let variable = ("KUKURI_NETWORK__PORT_MAPPING", "False ");
    let loose = load_from("[network]\nmode = ' LAN'", &[variable], &[]);
    let exact = load_from("[network]\nmode = 'lan'\nport_mapping = false", &[], &[]);
    assert_eq!(loose.expect("valid"), exact.expect("valid"));
    assert_eq!(parse_item("files.carry", " TRUE").as_bool(), Some(true));
}

#[test]
fn the_store_of_the_keys_is_known_with_its_place() {
    let store = |file: &str, variables: &[(&str, &str)]| {
        load_from(file, variables, &[])
            .expect("valid")
            .keyring
            .store
    };
    assert_eq!(store("", &[]), None);
    let chosen = store("[keyring]\nstore = 'os'\n", &[]).expect("chosen");
    assert_eq!(chosen.store, KeyringStore::Os);
    assert!(chosen.origin.contains("config.toml"), "{chosen:?}");
    let variable = ("KUKURI_KEYRING__STORE", "file");
    let chosen = store("[keyring]\nstore = 'os'\n", &[variable]).expect("chosen");
    assert_eq!(chosen.store, KeyringStore::File);
    assert_eq!(chosen.origin, "environment variable KUKURI_KEYRING__STORE");
    let message = refused("[keyring]\nstore = 'cloud'\n", &[], &[]);
    assert!(
        message.contains("os or file") && message.contains("'cloud'"),
        "{message}"
    );
}

#[test]
fn topics_of_a_first_start_are_names_and_may_be_none() {
    let names = |file: &str, variables: &[(&str, &str)]| -> Vec<String> {
        let settings = load_from(file, variables, &[]).expect("valid");
        let names = settings.topics.default.iter();
        names.map(ToString::to_string).collect()
    };
    assert_eq!(names("", &[]), ["global", "announcements"]);
    let file = "[topics]\ndefault = ['#Weaving', 'weaving', '東京']\n";
    assert_eq!(names(file, &[]), ["weaving", "東京"]);
    let variable = |value| [("KUKURI_TOPICS__DEFAULT", value)];
    assert_eq!(names(file, &variable("a, b")), ["a", "b"]);
    for (file, variables) in [("[topics]\ndefault = []\n", &[][..]), (file, &variable(""))] {
        assert!(names(file, variables).is_empty(), "{file}");
    }
    let long = "x".repeat(65);
    let message = refused(&format!("[topics]\ndefault = ['a', '{long}']\n"), &[], &[]);
    for part in [
        "`topics.default`",
        "config.toml",
        &long,
        "64",
        "name of a topic",
    ] {
        assert!(message.contains(part), "{part} is missing in: {message}");
    }
    assert_eq!(names("[topics]\ndefault = 'lobby'\n", &[]), ["lobby"]);
}

#[test]
fn suggested_relays_stand_once_and_may_be_none() {
    let suggested = |list: &str| {
        let settings = load_from(&format!("mailbox.suggested = {list}\n"), &[], &[]);
        settings.expect("valid").mailbox.suggested
    };
    assert_eq!(suggested("[]"), []);
    assert_eq!(suggested("['a.example', 'wss://a.example/']").len(), 1);
    let key = KEYS.iter().find(|key| key.name == "mailbox.suggested");
    let documented = suggested(&key.expect("a key").default);
    assert_eq!(documented, Settings::default().mailbox.suggested);
}

#[test]
fn a_node_has_up_to_eight_file_servers() {
    let list = |count: usize| {
        let urls = Vec::from_iter((0..count).map(|n| format!("s{n}.example")));
        format!("mailbox.file_servers = {urls:?}\n")
    };
    for count in [0, 8] {
        let settings = load_from(&list(count), &[], &[]).expect("valid");
        assert_eq!(settings.mailbox.file_servers.len(), count);
    }
    assert!(refused(&list(9), &[], &[]).contains("at most 8"));
    let message = refused(
        "mailbox.file_servers = 'wss://a.example/secret'\n",
        &[],
        &[],
    );
    assert!(
        message.contains("https://") && !message.contains("secret"),
        "{message}"
    );
}

#[test]
fn a_folder_in_the_url_of_a_relay_is_ignored() {
    for (written, used) in [
        ("https://relay.example", "https://relay.example"),
        ("https://relay.example/relay", "https://relay.example/relay"),
        ("https://relay.example/relay/", "https://relay.example/"),
        ("http://relay.example:81/a/b", "http://relay.example:81/"),
    ] {
        let settings = typed("network.relays", &format!("['{written}']"));
        assert_eq!(settings.network.relays, [used]);
    }
}

#[test]
fn the_path_of_a_relay_is_not_repeated() {
    let settings = typed("mailbox.allow", "'ws://a.example/secret'");
    assert!(!format!("{settings:?}").contains("secret"));
    let message = refused("mailbox.allow = 'ftp://a.example/secret'\n", &[], &[]);
    assert!(message.contains("'a.example'"), "{message}");
    assert!(!message.contains("secret"), "{message}");
}

#[test]
fn a_value_that_looks_like_a_number_stays_text() {
    let settings = load_from("", &[("KUKURI_KEYRING__PASSPHRASE_FILE", "123")], &[]);
    let file = settings.expect("valid").keyring.passphrase_file;
    assert_eq!(file.as_deref(), Some(Path::new("123")));
}

#[test]
fn flags_win_over_the_environment_which_wins_over_aliases_which_win_over_the_file() {
    let file = "[discovery.dht]\nretries = 1\n";
    let alias = ("DHT_RETRIES", "2");
    let variable = ("KUKURI_DISCOVERY__DHT__RETRIES", "3");
    let flag = "discovery.dht.retries=4";
    let check = |file: &str, variables: &[(&str, &str)], flags: &[&str], expected: u32| {
        let settings = load_from(file, variables, flags).expect("valid");
        assert_eq!(settings.discovery.dht.retries, expected);
    };
    check(file, &[], &[], 1);
    check(file, &[alias], &[], 2);
    check(file, &[alias, variable], &[], 3);
    check(file, &[alias, variable], &[flag], 4);
}

#[test]
fn an_unknown_key_is_refused_by_name_with_its_place() {
    let message = refused("[network]\ncolour = 1\n", &[], &[]);
    assert!(
        message.contains("`network.colour`") && message.contains("config.toml"),
        "{message}"
    );
    let message = refused("", &[("KUKURI_NETWORK__COLOUR", "1")], &[]);
    assert!(message.contains("`network.colour`"), "{message}");
    assert!(
        message.contains("environment variable KUKURI_NETWORK__COLOUR"),
        "{message}"
    );
    let message = refused("", &[], &["colour=red"]);
    assert!(
        message.contains("`colour`") && message.contains("--set"),
        "{message}"
    );
    let message = refused("[discovery.dth]\n", &[], &[]);
    assert!(message.contains("`discovery.dth`"), "{message}");
}

#[test]
fn a_misspelt_key_is_answered_with_the_right_one() {
    let error = load_from("", &[("KUKURI_DISCOVERY__DHT__ENABLE", "false")], &[]);
    let hint = hint_of(error.expect_err("it is refused"));
    assert!(hint.contains("discovery.dht.enabled"), "{hint}");
}

#[test]
fn a_wrong_type_names_key_place_and_what_was_expected() {
    let check = |file: &str, variables: &[(&str, &str)], parts: &[&str]| {
        let message = refused(file, variables, &[]);
        for part in parts {
            assert!(message.contains(part), "{part} is missing in: {message}");
        }
    };
    check(
        "[network]\nmode = 'internett'\n",
        &[],
        &[
            "`network.mode`",
            "config.toml",
            "internet or serverless or lan",
            "'internett'",
        ],
    );
    check(
        "[discovery.dht]\nretries = 'many'\n",
        &[],
        &["`discovery.dht.retries`", "0 to 20", "'many'"],
    );
    check(
        "[discovery.dht]\nretries = -1\n",
        &[],
        &["`discovery.dht.retries`", "0 to 20", "-1"],
    );
    check(
        "[network]\npeers = true\n",
        &[],
        &["`network.peers`", "config.toml", "list"],
    );
    check(
        "[network]\nbind = [74433]\n",
        &[],
        &["`network.bind`", "74433"],
    );
    check("network = 3\n", &[], &["`network`", "config.toml"]);
    check(
        "",
        &[("KUKURI_NETWORK__PORT_MAPPING", "maybe")],
        &[
            "`network.port_mapping`",
            "environment variable KUKURI_NETWORK__PORT_MAPPING",
            "true or false",
            "'maybe'",
        ],
    );
    check(
        "",
        &[("KUKURI_NETWORK__PEERS", "abc@1.2.3.4:5")],
        &[
            "`network.peers`",
            "environment variable KUKURI_NETWORK__PEERS",
            "endpoint id",
        ],
    );
    check(
        "",
        &[("DHT_TIMEOUT", "soon")],
        &["`discovery.dht.timeout_ms`", "DHT_TIMEOUT", "'soon'"],
    );
    check(
        "",
        &[("KUKURI_DISCOVERY__DHT__BOOTSTRAP", "router")],
        &["host:port", "'router'"],
    );
}

#[test]
fn what_the_mode_excludes_is_refused_where_it_was_asked_for() {
    let check = |mode: &str, set: &str, origin: &str| {
        let mode = format!("network.mode={mode}");
        let error = load_from("", &[], &[&mode, set]).expect_err("it contradicts the mode");
        let key = set.split('=').next().unwrap_or_default();
        let shown = error.to_string();
        assert!(
            matches!(error, ConfigError::Contradiction { .. }),
            "{shown}"
        );
        for part in [key, origin, "expected", "network.mode"] {
            assert!(shown.contains(part), "{part} is missing in: {shown}");
        }
        let hint = hint_of(error);
        assert!(hint.contains("network.mode"), "{hint}");
        load_from("", &[], &[set]).expect("without the mode it is fine");
    };
    check(
        "lan",
        "discovery.dht.enabled=true",
        "--set discovery.dht.enabled",
    );
    for mode in ["lan", "serverless"] {
        check(
            mode,
            "network.relays=https://relay.example",
            "--set network.relays",
        );
        check(
            mode,
            "network.publish_addresses=relay",
            "--set network.publish_addresses",
        );
    }
    check(
        "lan",
        "network.pkarr_relays=https://pkarr.example",
        "--set network.pkarr_relays",
    );
    check("lan", "network.publish_addresses=direct", "--set");
    let file = "[network]\nmode = 'lan'\nrelays = ['https://relay.example']\n";
    assert!(refused(file, &[], &[]).contains("config.toml"));
    for fine in [
        "network.publish_addresses=direct",
        "discovery.dht.enabled=true",
    ] {
        load_from("", &[], &["network.mode=serverless", fine]).expect("it fits");
    }
    for fine in [
        "network.publish_addresses=none",
        "discovery.dht.enabled=false",
    ] {
        load_from("", &[], &["network.mode=lan", fine]).expect("it fits");
    }
}

#[test]
fn a_broken_file_and_a_broken_flag_are_refused() {
    let message = refused("[network\n", &[], &[]);
    assert!(message.contains("config.toml"), "{message}");
    assert!(refused("", &[], &["nonsense"]).contains("KEY=VALUE"));
}

#[test]
fn every_key_of_the_table_is_read() {
    for key in KEYS.iter() {
        // A table where a value belongs is wrong for every key; an unread key would be "unknown".
        let file = format!("[{}]\nx = 1\n", key.name);
        let error = load_from(&file, &[], &[]).expect_err("a table is no value");
        let named = matches!(&error, ConfigError::UnknownKey { key: k, .. } if *k == format!("{}.x", key.name));
        assert!(named, "{error}");
        let number = format!("{} = 1.5\n", key.name);
        let error = load_from(&number, &[], &[]).expect_err("a fraction is no value");
        assert!(
            matches!(&error, ConfigError::Value { key: k, .. } if *k == key.name),
            "{error}"
        );
    }
}

#[test]
fn every_key_of_the_table_is_documented() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/configuration.md");
    let page = fs::read_to_string(path).expect("the page is there");
    for key in KEYS.iter() {
        assert!(
            page.contains(&format!("| `{}` |", key.name)),
            "{} is missing",
            key.name
        );
    }
    let rows = page.lines().filter(|line| {
        let name = line
            .strip_prefix("| `")
            .and_then(|rest| rest.split('`').next());
        name.is_some_and(|name| name.contains('.') && !name.contains(char::is_whitespace))
    });
    let unknown: Vec<&str> = rows
        .filter(|row| row.split('|').count() == 6)
        .filter(|row| {
            !KEYS
                .iter()
                .any(|key| row.starts_with(&format!("| `{}` |", key.name)))
        })
        .collect();
    assert!(unknown.is_empty(), "keys that do not exist: {unknown:?}");
}
