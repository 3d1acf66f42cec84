//! Stories of past faults. Each must hold with its safeguard, and fail without it.

use kukuri_application::safeguard::Safeguard;

use crate::{acts::lines, runs::Run};

fn check(safeguard: Safeguard, story: &str) {
    let script = lines(story);
    let with = Run::play(0, None, &script);
    assert!(with.violation.is_none(), "\n{with}");
    let without = Run::play(0, Some(safeguard), &script);
    assert!(
        without.violation.is_some(),
        "the story does not need the safeguard:\n{without}"
    );
}

macro_rules! stories {
    ($($safeguard:ident: $name:ident,)+) => {
        $(
            #[test]
            fn $name() {
                check(Safeguard::$safeguard, include_str!(concat!("stories/", stringify!($name), ".txt")));
            }
        )+

        /// A device uses up its epochs only after 64 weeks, which is too long for a story.
        #[test]
        fn every_other_safeguard_has_a_story() {
            assert_eq!([$(Safeguard::$safeguard,)+ Safeguard::SaveEpochs], Safeguard::ALL);
        }
    };
}

stories! {
    KeepKeysOnAccept: a_ticket_is_accepted_twice,
    KeepKeysOnLeave: the_owner_leaves_on_her_phone,
    RefuseLeftKeys: a_backup_is_restored_after_leaving,
    KeepEndedInvites: the_inviter_returns_after_the_invite_ended,
    ShowLogToNeighbours: the_backup_is_older_than_every_member,
    CloseDevicesTopic: a_robbed_member_is_invited_again,
    RememberRemovedDevices: the_backup_is_older_than_the_pairing,
    ShareMemberKeys: a_second_device_invites_and_backs_up,
    ReturnDevices: a_member_returns_with_his_phone,
    PrivateRequests: a_removed_device_sees_no_request,
    CheckShownJoins: a_used_ticket_is_shown,
    HoldBackJoins: a_good_ticket_follows_a_refused_one,
    TellWhoIsOut: a_member_is_removed_while_offline,
    KeepTelling: a_member_leaves_while_nobody_is_online,
    MeetingPlaces: the_ticket_names_no_running_member,
}
