//! The syncs before and after `kukuri kv import` and `kukuri kv delete --prefix`.
//!
//! Must never let writes that reached nobody look like writes that have arrived.

use kukuri_domain::{FileId, TopicRef, words};
use kukuri_node::{
    Code, Failure,
    client::syncing::{Basis, Handover, Patience, When},
};
use kukuri_terminal::{console::Console, render};
use kukuri_wiring::Access;
use serde_json::{Value, json};

use crate::{
    args::WriteSyncArgs,
    commands::{
        sending::{EVENT_WAIT_SECS, Sending, Sent},
        sync,
    },
};

/// When a command syncs before it writes. `otherwise` applies beside a node that keeps running.
pub(super) fn when(access: &Access, requires_receipt: bool, otherwise: When) -> When {
    if requires_receipt || access.own_node().is_some() || access.client().is_brief() {
        When::Always
    } else {
        otherwise
    }
}

/// The error of `--require-receipt` for a command that has compared its input with no member's values.
pub(super) fn not_compared() -> Failure {
    let message = words!(
        "no member answered, so the members may have other values",
        "応答するメンバーがいなかったため、メンバーの持つ値は違うかもしれません"
    );
    repeatable(Failure::new(Code::Network, message))
}

fn repeatable(failure: Failure) -> Failure {
    failure.hint(
        "run the same command again when a member is online",
        "メンバーがオンラインのときに、同じコマンドをもう一度実行してください",
    )
}

/// The exchange with the members around one command that writes many keys.
pub(super) struct Exchange<'a> {
    access: &'a Access,
    console: Console,
    topic: &'a TopicRef,
    patience: Patience,
    requires_receipt: bool,
    basis: Basis,
    /// `None` if there is nothing to say about the members.
    handover: Option<Handover>,
}

impl<'a> Exchange<'a> {
    /// Fetches what a member has.
    pub(super) async fn begin(
        access: &'a Access,
        console: Console,
        topic: &'a TopicRef,
        args: WriteSyncArgs,
    ) -> Result<Self, Failure> {
        let patience = Patience::of(args.wait, EVENT_WAIT_SECS);
        let when = when(access, args.require_receipt, When::IfBehind);
        let basis = sync::before_write(access.client(), console, topic, when, patience).await?;
        Ok(Self {
            access,
            console,
            topic,
            patience,
            requires_receipt: args.require_receipt,
            basis,
            handover: None,
        })
    }

    /// Gives a member and the mailbox what they lack. `last` is the command's last write, if it has made any.
    pub(super) async fn hand_over(
        &mut self,
        last: Option<Sent>,
        files: &[FileId],
    ) -> Result<(), Failure> {
        let patience = self.patience;
        // Until the sync has ended, nobody has confirmed anything.
        self.handover = (last.is_some() || self.basis != Basis::Unasked).then(Handover::default);
        if self.basis != Basis::Unasked {
            let client = self.access.client();
            let syncing = client.sync_after_write(self.topic, self.basis, files, patience);
            self.handover = Some(sync::announced(self.console, patience, syncing).await?);
        }
        let Some(last) = last else { return Ok(()) };
        let mut sending = Sending::begin(self.access, self.topic, patience.within).await?;
        // Only the wait for the mailbox remains.
        sending.count_waited(patience.within);
        sending.see_off(self.console, last).await
    }

    /// Prints the command's answer and who has its writes. Then fails if that is not enough.
    pub(super) fn answer(self, mut form: Value, words: String) -> Result<(), Failure> {
        let me = self.access.client().author();
        let held = self.handover.as_ref().map(|it| render::handed_over(it, me));
        let lines = Vec::from_iter([words].into_iter().chain(held));
        let handover = self.handover.unwrap_or_default();
        form["synced"] = json!(self.basis == Basis::Synced);
        form["confirmed"] = json!(handover.is_confirmed);
        form["held_by"] = json!(handover.held_by);
        self.console.answer(&form, |_| lines.join("\n"))?;
        match handover.cut_off {
            Some(failure) => Err(repeatable(failure)),
            None if !self.requires_receipt => Ok(()),
            None if self.basis != Basis::Synced => Err(not_compared()),
            None if handover.is_confirmed => Ok(()),
            None => {
                let message = words!(
                    "no member has confirmed all of it yet; it is stored, and will still be sent",
                    "すべてを受け取ったと確認できたメンバーはまだいません。保存済みで、あとで送られます"
                );
                Err(repeatable(Failure::new(Code::Network, message)))
            }
        }
    }
}
