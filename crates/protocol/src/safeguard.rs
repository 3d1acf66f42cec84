//! Switches for the rules that keep private topics and their files safe.
//!
//! The simulation turns one off to show that its invariants notice. Without the feature `testing` every
//! safeguard is on, and nothing can turn one off.

macro_rules! safeguards {
    ($($(#[$doc:meta])+ $name:ident,)+) => {
        /// A rule that the simulation can switch off.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Safeguard {
            $($(#[$doc])+ $name,)+
        }

        impl Safeguard {
            /// Every safeguard.
            pub const ALL: &[Self] = &[$(Self::$name,)+];
        }
    };
}

safeguards! {
    /// A repeated `accept` deletes no key that the profile had.
    KeepKeysOnAccept,
    /// Leaving deletes no owner key and no member key.
    KeepKeysOnLeave,
    /// A member key that has left brings no device back.
    RefuseLeftKeys,
    /// No node revokes an invite because it has ended.
    KeepEndedInvites,
    /// A device calls after a loss.
    Call,
    /// A device that removed another one calls too, not only a restored one.
    CallAfterRemoval,
    /// Calls go on after the first answer.
    KeepCalling,
    /// The owner key signs a call, or else the member key from before the loss.
    SignCallWithOldKey,
    /// A caller without access is dialled only if it was never removed, and a good key signed its
    /// call.
    CheckCalls,
    /// A caller seeks every device that it learns of.
    KeepUnmet,
    /// A newcomer seeks every device that its log names.
    SeekAsNewcomer,
    /// A caller admits people who joined by an invite that has ended since.
    OverlookEndedInvites,
    /// A caller accepts an expired invite only if the peer shows it, it predates the calls, and it
    /// was open at the caller's last comparison.
    BoundOverlookedInvites,
    /// A device that a caller keeps refusing warns its user.
    WarnWhenRefused,
    /// A refused device whose `Join` is not known here gets no statements.
    GiveRefusedNothing,
    /// An owner's return waits for another person, also if the log names nobody.
    ReturnAfterAnswer,
    /// The loss of a full device closes the devices' topic.
    CloseDevicesTopic,
    /// A device reports a loss in the topics that it shares with unpaired devices.
    ReportLosses,
    /// The node remembers a removed device, and puts it out of topics that it learns of later.
    RememberRemovedDevices,
    /// A full device gets the member keys of the person.
    ShareMemberKeys,
    /// A person's devices return to a topic with them.
    ReturnDevices,
    /// A request goes only through private topics, if two people share one.
    PrivateRequests,
    /// A `Show` that rests on a new `Join` passes the checks of an `Enter`.
    CheckShownJoins,
    /// A `Join` enters the own log only after a member has taken it.
    HoldBackJoins,
    /// A member tells a device that it has been removed.
    TellWhoIsOut,
    /// A device that left tells the others until one has heard.
    KeepTelling,
    /// Members list themselves at the rendezvous point of an invite.
    Rendezvous,
    /// A plain member's device saves its last epochs for removals.
    SaveEpochs,
    /// The safety words select the request for a new key that an admin confirms. Without it the newest wins.
    ConfirmByWords,
    /// The confirmation of a new key revokes all invites.
    WithdrawOnConfirm,
    /// Only a device with access in a private topic is given its files, or asked for them.
    GiveFilesToMembersOnly,
    /// A line of the checklist is ticked only when another person has compared logs after the removal.
    TickOnEvidence,
    /// After a theft a line stays open until the earlier invites are revoked.
    CountOpenInvites,
    /// After a theft a line names everybody who came in lately.
    NameNewcomers,
    /// After a theft a line is ticked only when every device that is in has answered.
    AwaitEveryDevice,
    /// Every theft ends the sync, and a line is ticked only when the user's other devices are paired again or removed.
    AwaitOwnDevices,
    /// A device that reports a theft, or is told of one by a paired device, signs out its browsers.
    SignOutAfterTheft,
    /// A failed pairing does not remove a guest that already had the account.
    KeepReturningGuests,
    /// A device shows no tick for a theft that was reported on another device.
    TickOnlyWhereReported,
    /// A topic that was left shortly before the report of a theft keeps a line.
    KeepLinesOfLeftTopics,
    /// A device never follows another device's move to a recreated topic. The user moves on each.
    MoveOnEachDevice,
    /// A person's deletions erase nothing while their request for a new key is open.
    SpareDuringKeyRequest,
    /// A recreated topic shows the earlier posts of all who have joined it, even if the old topic has shut them out.
    ShowEarlierPostsOfMembers,
    /// Notes and posts are never copied to where a stolen device has keys.
    AvoidStolenTopics,
    /// Nothing is written into a topic that its owner has recreated, until the user moves or stays.
    WarnInRecreatedTopics,
    /// Nothing that is sealed to an identity goes through a topic in which a thief of either person may read.
    GateSealedEvents,
    /// The owner copies only what her device had when she reported the theft, or wrote itself.
    CopyOnlyWhatWasHere,
    /// A device shows the open lines of its paired devices.
    ShareOpenLines,
    /// A member warns of a device that was removed in one topic and has access in another.
    WarnInOtherTopics,
    /// A request that ends without a receipt is sent again.
    ResendRequests,
    /// A repeated `accept` uses the `Join` that already waits.
    ReuseJoins,
    /// The confirmation of a new key removes the stolen one.
    ReplaceStolenKeys,
    /// A name that was private joins no public topic by itself.
    KeepNamesPrivate,
    /// No own or kept file is evicted.
    KeepOwnFiles,
    /// Private files whose author has no device left are evicted last.
    KeepLastCopies,
    /// A private file is in the automatic backup before it is evicted.
    BackUpBeforeEviction,
    /// The files of a private topic are fetched unasked.
    FetchMembersFiles,
    /// A member's claim to have a file holds for ten minutes.
    AgeClaims,
    /// A file goes when no event names it.
    RemoveUnusedFiles,
    /// `sync` mentions the files that have not moved.
    CountMissingFiles,
    /// A post that arrives behind the read mark counts as unread.
    CountLatePosts,
    /// An earlier comparison counts as "in sync" only while it is true.
    AgeAgreements,
    /// Accepting a proposal only adds relays to a mailbox.
    AcceptOnlyAdds,
    /// An address that gains access during a read belongs to that read.
    ReadNewAddresses,
    /// The statements of all fetched parcels are in force before their events are taken.
    StatementsFirst,
    /// The events of a parcel wait for the removals that its writer knew.
    WaitForTakings,
    /// A device reads a mailbox before it writes into it.
    ReadBeforeWriting,
    /// A restored device writes only its call into a mailbox until a member has answered.
    CompareBeforeWriting,
    /// A parcel is sealed only for the devices that have access now.
    SealForPlaces,
    /// A device keeps the statements of others in its parcels too.
    DepositOthersStatements,
    /// An event is wanted in a mailbox as long as a parcel lives.
    WantForParcelLife,
    /// A kept invite admits only after the mailbox was read, and never while it is paused.
    AdmitAfterReading,
    /// A kept invite ends at a removal, and when a theft is reported.
    EndKeptInvites,
    /// By a kept invite, a newcomer is in only if its maker's `Revoke` knows her `Join`.
    CheckAdmissions,
    /// A removal that no device answers postpones its `Revoke`.
    PostponeRevoke,
    /// A line of the checklist needs a revocation of all invites if the stolen device was never in its topic.
    RevokeUnseenInvites,
    /// A head holds the secret of the epoch.
    DepositSecret,
    /// A parcel that was sealed for other devices is overwritten.
    ResealParcels,
    /// A parcel with a deleted event is overwritten.
    EraseFromParcels,
    /// A parcel that expires soon is overwritten.
    RenewParcels,
    /// A parcel is dated after the one that it replaces.
    DateParcelsLater,
    /// A parcel counts only when the relay has given it back.
    ReadParcelsBack,
    /// A post is "in the mailbox" only beside another person's head that opens here.
    RequireAnotherHead,
    /// A user who has not read a mailbox for three weeks is told that messages may be missing.
    TellOfGaps,
    /// While a topic warns of a lost device, only statements and warnings go into its mailbox.
    HoldAfterLoss,
    /// A node erases what was deleted or has expired.
    EraseEnded,
    /// A node erases expired events only when a second clock agrees.
    RequireSecondClock,
}

#[cfg(not(any(test, feature = "testing")))]
impl Safeguard {
    /// Whether the rule applies.
    pub const fn is_on(self) -> bool {
        true
    }
}

#[cfg(any(test, feature = "testing"))]
mod switches {
    use std::cell::RefCell;

    use super::Safeguard;

    thread_local! {
        static OFF: RefCell<Vec<Safeguard>> = const { RefCell::new(Vec::new()) };
    }

    impl Safeguard {
        /// Turns these safeguards off and the others on, for all nodes that run on this thread.
        pub fn turn_off(safeguards: impl IntoIterator<Item = Self>) {
            OFF.set(Vec::from_iter(safeguards));
        }

        /// Whether the rule applies.
        pub fn is_on(self) -> bool {
            OFF.with_borrow(|off| !off.contains(&self))
        }
    }
}
