//! `kukuri demo --internet`, against the lab's DHT and relay. It must never run where there is a way out.

use std::net::Ipv4Addr;

use kukuri_harness::{
    program::Said,
    stats::{Check, Report},
};

use crate::net::Net;

const COMMAND: [&str; 3] = ["demo", "--internet", "--yes"];

pub(super) async fn trial() -> anyhow::Result<Report> {
    let mut report = Report::begin("the trial of the internet at home, with and without servers");
    let (working, down) = tokio::try_join!(with_servers(), without_servers())?;
    for check in working.into_iter().chain(down) {
        report.check(check);
    }
    Ok(report)
}

async fn with_servers() -> anyhow::Result<Vec<Check>> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let relay = net.start_relay().await?;
    let home = net.home(1)?;
    let mut node = net.profile(&home.lan.machines[0])?;
    // Only the program may make the folder that the last check looks for.
    node.keep_full_cost();
    relay.help(&mut node);
    let unasked = node.run(&COMMAND[..2]).await?;
    let said = node.run(&COMMAND).await?;
    let names_servers = unasked.err.contains(&net.bootstrap()) && unasked.err.contains(":3340");
    let has = |text: &str| said.out.contains(text);
    Ok(vec![
        check(
            "without consent it only says whom it would ask",
            names_servers && unasked.code == Some(2) && unasked.out.is_empty(),
            &unasked,
        ),
        check(
            "the nodes meet, and the report has times and the share of silence",
            said.code == Some(0) && has("the newcomer's answer") && has("to silent nodes"),
            &said,
        ),
        check("it has no address or key", is_redacted(&said.out), &said),
        Check::new("no profile was made", !node.home().exists()),
    ])
}

/// With the default settings, whose names lead to a machine on which nothing runs.
async fn without_servers() -> anyhow::Result<Vec<Check>> {
    let mut net = Net::new()?;
    let home = net.home(1)?;
    let mut node = net.profile(&home.lan.machines[0])?;
    node.unset("discovery.dht.bootstrap");
    let said = node.run(&COMMAND).await?;
    let has_cause = said.code == Some(5) && said.out.contains("cause  ");
    Ok(vec![
        check("without servers it fails with a cause", has_cause, &said),
        check(
            "it names the mailbox servers, and says how each did",
            said.err.contains("nos.lol, relay.primal.net") && said.out.contains("fails nos.lol: "),
            &said,
        ),
        check(
            "and so the file servers",
            said.err.contains("nostr.download, ") && said.out.contains("fails nostr.download: "),
            &said,
        ),
        check("and without an address", is_redacted(&said.out), &said),
    ])
}

fn check(what: &str, is_met: bool, said: &Said) -> Check {
    if is_met {
        Check::new(what, true)
    } else {
        Check::new(format!("{what}: {said:#?}"), false)
    }
}

/// Whether a text has no IPv4 address, and nothing like an id or the start of one.
fn is_redacted(text: &str) -> bool {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != '.');
    let mut words = text.split(|c: char| !c.is_ascii_hexdigit());
    numbers.all(|number| number.parse::<Ipv4Addr>().is_err()) && words.all(|word| word.len() < 8)
}
