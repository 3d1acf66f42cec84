//! Faults of the machine itself: its ports, its disk, its keyring, other programs.

use std::{
    fs::{self, File},
    process::Command,
};

use anyhow::ensure;
use kukuri_harness::{disk::SmallDisk, netns::Namespace, node::fresh_topic, program::Kukuri};
use rusqlite::Connection;

use super::Scene;

/// Room on a small disk.
const DISK_BYTES: u64 = 32 * 1024 * 1024;

/// A machine that has no network, and a profile there that was used before.
async fn used(home: Option<&SmallDisk>) -> anyhow::Result<(Namespace, Kukuri)> {
    let machine = Namespace::new("machine")?;
    let mut node = offline(&machine)?;
    if let Some(disk) = home {
        node.set_home(&disk.path().join("home"));
    }
    let topic = fresh_topic();
    node.up().await?;
    node.join(&topic).await?;
    node.post(&topic, "before").await?;
    node.stop().await?;
    Ok((machine, node))
}

/// A profile that asks nobody.
pub(super) fn offline(machine: &Namespace) -> anyhow::Result<Kukuri> {
    let settings = [
        ("network.mode", "lan"),
        ("network.bind", "127.0.0.1:0"),
        ("discovery.mdns.enabled", "false"),
    ];
    Kukuri::new(machine, &settings)
}

pub(super) async fn port_taken() -> anyhow::Result<Scene> {
    let machine = Namespace::new("machine")?;
    let mut first = offline(&machine)?;
    let mut second = offline(&machine)?;
    for node in [&mut first, &mut second] {
        node.set("network.bind", "127.0.0.1:4001");
    }
    first.up().await?;
    Ok(Scene::new(second).with(first).with(machine))
}

pub(super) async fn disk_full() -> anyhow::Result<Scene> {
    let disk = SmallDisk::new(DISK_BYTES)?;
    let (machine, mut node) = used(Some(&disk)).await?;
    node.up().await?;
    let mut ballast = File::create(disk.path().join("ballast"))?;
    let filled = std::io::copy(&mut std::io::repeat(0), &mut ballast);
    ensure!(filled.is_err(), "the disk has no end");
    Ok(Scene::new(node).with(disk).with(machine))
}

pub(super) async fn read_only() -> anyhow::Result<Scene> {
    let disk = SmallDisk::new(DISK_BYTES)?;
    let (machine, node) = used(Some(&disk)).await?;
    let mut mount = Command::new("mount");
    mount.args(["-o", "remount,ro"]).arg(disk.path());
    ensure!(mount.status()?.success(), "the disk was not remounted");
    Ok(Scene::new(node).with(disk).with(machine))
}

pub(super) async fn damaged() -> anyhow::Result<Scene> {
    let (machine, node) = used(None).await?;
    let path = node.home().join("kukuri.db");
    let mut bytes = fs::read(&path)?;
    // The first page stays: it is a database, and the rest is none.
    for byte in bytes.iter_mut().skip(4_096) {
        *byte = !*byte;
    }
    fs::write(&path, bytes)?;
    Ok(Scene::new(node).with(machine))
}

pub(super) async fn old_program() -> anyhow::Result<Scene> {
    let (machine, node) = used(None).await?;
    let database = Connection::open(node.home().join("kukuri.db"))?;
    database.pragma_update(None, "user_version", 9_999)?;
    drop(database);
    Ok(Scene::new(node).with(machine))
}

pub(super) async fn in_use() -> anyhow::Result<Scene> {
    let (machine, node) = used(None).await?;
    let lock = File::open(node.home().join("lock"))?;
    lock.try_lock()?;
    Ok(Scene::new(node).with(lock).with(machine))
}

pub(super) async fn no_keyring() -> anyhow::Result<Scene> {
    let machine = Namespace::new("machine")?;
    let mut node = offline(&machine)?;
    node.unset("keyring.store");
    node.unset("keyring.passphrase_file");
    Ok(Scene::new(node).with(machine))
}
