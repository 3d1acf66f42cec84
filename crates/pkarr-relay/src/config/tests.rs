use std::path::Path;

use super::*;

fn read(text: &str) -> Result<Loaded, ConfigError> {
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().join("config.toml");
    fs::write(&path, text).expect("written");
    Config::load(&path)
}

fn refusal(text: &str) -> String {
    read(text).expect_err(text).to_string()
}

#[test]
fn nothing_chosen_is_what_the_manual_says() {
    let config = read("").expect("an empty file").config;
    assert_eq!(config, Config::default());
    assert_eq!(config.bind, "0.0.0.0:8080".parse().expect("an address"));
    assert_eq!(config.dht.bind, "0.0.0.0:6881".parse().expect("an address"));
    let packets = &config.packets;
    assert_eq!(
        (packets.max, packets.ttl_min_secs, packets.ttl_max_secs),
        (100_000, 300, 86_400)
    );
    assert_eq!(
        (config.requests.burst, config.requests.refill_secs),
        (10, 2)
    );
}

#[test]
fn the_file_for_containers_says_the_defaults_aloud() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/pkarr/config.toml");
    let loaded = Config::load(&file).expect("the file of the repository");
    assert!(!loaded.is_older);
    let mut expected = Config::default();
    expected.dht.server = true;
    assert_eq!(loaded.config, expected);
}

#[test]
fn the_older_form_means_the_same() {
    let older = "
        [http]
        port = 8081
        [mainline]
        port = 6882
        [cache]
        path = 'cache'
        size = 5000
        minimum_ttl = 60
        maximum_ttl = 3600
        [rate_limiter]
        behind_proxy = true
        burst_size = 20
        per_second = 3
    ";
    let present = "
        bind = '0.0.0.0:8081'
        behind_proxy = true
        data = 'cache'
        [dht]
        bind = '0.0.0.0:6882'
        [packets]
        max = 5000
        ttl_min_secs = 60
        ttl_max_secs = 3600
        [requests]
        burst = 20
        refill_secs = 3
    ";
    let older = read(older).expect("older");
    let present = read(present).expect("present");
    assert!(older.is_older && !present.is_older);
    let without_folder = |mut config: Config| {
        let data = config.data.take().expect("a folder");
        assert!(data.is_absolute() && data.ends_with("cache"), "{data:?}");
        config
    };
    assert_eq!(without_folder(older.config), without_folder(present.config));
    let empty = read("[http]").expect("a section without keys");
    assert_eq!(empty.config, Config::default());
}

#[test]
fn an_error_names_the_key() {
    for (text, named) in [
        ("[requests]\nburts = 3", "burts"),
        ("[packets]\nmax = 'many'", "max = 'many'"),
        ("[packets]\nmax = 0", "packets.max"),
        ("[packets]\nttl_min_secs = 90000", "packets.ttl_min_secs"),
        ("[requests]\nburst = 0", "requests.burst"),
        ("[dht]\nbootstrap = ['example.org']", "dht.bootstrap"),
        ("bind = 8080", "bind = 8080"),
        ("[cache]\nsize = 0", "cache.size"),
        ("[cache]\nminimum_ttl = 90000", "cache.minimum_ttl"),
        ("[rate_limiter]\nburst_size = 0", "rate_limiter.burst_size"),
        ("[rate_limiter]\nquota = '2r/s'", "quota"),
        ("[http]\nport = 8080\n[requests]\nburst = 3", "requests"),
        ("[dht", "line 1"),
    ] {
        let refusal = refusal(text);
        assert!(refusal.contains(named), "{text}: {refusal}");
    }
}

#[test]
fn a_missing_file_is_named() {
    let error = Config::load(Path::new("/nowhere/config.toml")).expect_err("no such file");
    assert!(error.to_string().contains("/nowhere/config.toml"));
}
