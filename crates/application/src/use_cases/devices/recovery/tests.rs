//! Tests of recovering from a lost or stolen device, between whole nodes on fake ports.
//!
//! A thief is played by a node that keeps running on the stolen device's profile.

mod deletions;
mod evidence;
mod gate;
mod losses;
mod moves;
mod new_keys;
mod own_devices;
mod shared_secret;
mod small_stack;
mod talks;
mod thieves;
mod ticks;

use std::time::Duration;

use kukuri_domain::{AuthorId, PeerId, TopicName};
use rstest::rstest;
use tokio::time::sleep;

use crate::{
    Code,
    client::ReadQuery,
    ports::TopicBook as _,
    testing::{eventually, profile::FakeProfile},
    use_cases::{
        devices::tests::{CATCH_UP_WITHIN, Device, OUTAGE, name},
        maintenance::{backup::Replace, operations::Progress},
    },
    views::{DeviceKind, Loss, OwnDevicesView, Standing},
};
