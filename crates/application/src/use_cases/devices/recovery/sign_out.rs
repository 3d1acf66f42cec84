//! Signs out every browser after a theft, because the stolen device may have a session with this one (ADR 0120). It
//! also ends this device's kept invites, which the thief may have read (ADR 0133).
//!
//! That is due when the user reports a theft here, and when a paired device tells of one. The device record says what
//! is due, so a crash cannot leave a session open. Must never sign out a browser because of a wiped device.

use kukuri_protocol::{membership::Command, safeguard::Safeguard};

use super::Recovery;
use crate::{Failure, use_cases::devices::try_command};

impl Recovery {
    /// Ends every session, sign-in code, push subscription and kept invite, unless that was done after each known theft.
    pub(super) async fn sign_out_browsers(&self) -> Result<(), Failure> {
        let due = self.devices.record().await?.due_sign_outs();
        if due.is_empty() {
            return Ok(());
        }
        // Only a simulation switches the safeguards off.
        if Safeguard::EndKeptInvites.is_on() {
            self.engine.all_topics().await;
            for topic in self.devices.private_topics().await {
                try_command(&topic, Command::EndKeptInvites).await?;
            }
        }
        let mut signed_out_at = None;
        if let Some(browsers) = self
            .browsers
            .as_ref()
            .filter(|_| Safeguard::SignOutAfterTheft.is_on())
            && browsers.sign_out_all().await? > 0
        {
            signed_out_at = Some(self.ports.clock.now().unix);
        }
        let updated = self.devices.update(|record| {
            record.signed_out_for.extend(due);
            record.signed_out_at = signed_out_at.or(record.signed_out_at);
        });
        updated.await?;
        // The next sync tells the device that has reported the theft, whose checklist waits for this.
        self.devices.changed();
        Ok(())
    }
}
