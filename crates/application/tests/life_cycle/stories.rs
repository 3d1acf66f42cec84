//! Stories of past faults. Each must hold with its safeguard, and break an invariant without it.

use kukuri_application::protocol::safeguard::Safeguard;
use rstest::rstest;

use crate::{acts::lines, faults::FAULTS, runs::Run};

fn play(story: &str) {
    let run = Run::play(0, None, &lines(story));
    assert!(run.violation.is_none(), "\n{run}");
}

/// Without the safeguard, `invariant` must break first, or any one if there is none.
fn play_without(safeguard: Safeguard, invariant: Option<u8>, story: &str) {
    let mut acts = lines(story);
    acts.retain(|line| !line.starts_with("expect "));
    let without = Run::play(0, Some(safeguard), &acts);
    let broken = without.violation.as_ref().map(|one| one.invariant);
    assert!(
        broken.is_some() && invariant.is_none_or(|_| broken == invariant),
        "the invariant does not miss the safeguard:\n{without}"
    );
}

macro_rules! stories {
    ($($safeguard:ident $(for $invariant:literal)?: $name:ident,)+) => {
        mod slow_with_the_safeguard {
            $(
                #[test]
                #[ignore = "slow: cargo xtask test slow"]
                fn $name() {
                    super::play(include_str!(concat!("stories/", stringify!($name), ".txt")));
                }
            )+
        }

        mod faults_without_the_safeguard {
            use super::{Safeguard, play_without};

            $(
                #[test]
                #[ignore = "tests the checker: `cargo xtask release-check life-cycle-faults`"]
                fn $name() {
                    let story = include_str!(concat!("stories/", stringify!($name), ".txt"));
                    play_without(Safeguard::$safeguard, None$(.or(Some($invariant)))?, story);
                }
            )+
        }

        #[test]
        fn every_safeguard_has_a_story_or_a_generated_run() {
            let told = [$(Safeguard::$safeguard,)+];
            for safeguard in Safeguard::ALL {
                let is_generated = FAULTS.iter().any(|(_, without, _)| without == safeguard);
                assert!(told.contains(safeguard) || is_generated, "{safeguard:?}");
            }
        }
    };
}

stories! {
    KeepKeysOnAccept: a_ticket_is_accepted_twice,
    KeepKeysOnLeave: the_owner_leaves_on_her_phone,
    RefuseLeftKeys: a_backup_is_restored_after_leaving,
    KeepEndedInvites: the_inviter_returns_after_the_invite_ended,
    Call: the_backup_is_older_than_every_member,
    Call: everybody_is_restored_at_once,
    CallAfterRemoval: the_phone_has_not_met_the_newcomer,
    KeepCalling: a_member_answers_after_another,
    SignCallWithOldKey: the_owner_has_a_new_key_before_anybody_answers,
    CheckCalls: a_lost_device_calls,
    KeepUnmet: a_member_misses_all_calls,
    SeekAsNewcomer: a_member_returns_to_newcomers_only,
    OverlookEndedInvites: the_invite_has_ended_since_the_backup,
    BoundOverlookedInvites: a_former_member_shows_an_ended_ticket,
    WarnWhenRefused: a_caller_refuses_a_member,
    GiveRefusedNothing: a_withdrawn_ticket_fetches_nothing,
    ReturnAfterAnswer: the_owner_returns_after_an_early_backup,
    CloseDevicesTopic: a_robbed_member_is_invited_again,
    ReportLosses: the_lost_device_has_its_place_by_another_key,
    RememberRemovedDevices: only_the_phone_knows_the_topic,
    ShareMemberKeys: a_second_device_invites_and_backs_up,
    ReturnDevices: a_member_returns_with_his_phone,
    PrivateRequests: a_removed_device_sees_no_request,
    CheckShownJoins: an_ended_ticket_is_shown,
    HoldBackJoins: a_good_ticket_follows_a_refused_one,
    TellWhoIsOut: a_member_is_removed_while_offline,
    KeepTelling: a_member_leaves_while_nobody_is_online,
    Rendezvous: the_ticket_names_no_running_member,
    SaveEpochs: plain_members_rotate_for_a_year,
    ConfirmByWords: the_thief_asks_for_a_new_key_too,
    WithdrawOnConfirm: the_thief_has_an_old_ticket,
    GiveFilesToMembersOnly: a_removed_member_asks_for_a_file,
    TickOnEvidence: nobody_is_online,
    ShareOpenLines: only_the_server_knows_the_talk,
    WarnInOtherTopics: only_the_members_know_the_topic,
    ResendRequests: an_invite_waits_for_45_days,
    ReplaceStolenKeys: a_laptop_is_stolen_with_todays_backup,
    CountLatePosts: a_post_arrives_after_a_later_one_was_read,
    AgeAgreements: a_stopped_member_lacks_a_new_post,
    WarnInRecreatedTopics: the_family_moves_after_a_theft,
    AvoidStolenTopics: the_notes_are_newer_than_the_backup,
    CountOpenInvites: an_invite_stands_in_a_post,
    KeepLastCopies: a_member_is_gone_for_good,
    BackUpBeforeEviction: only_the_backup_has_a_members_photo,
    AcceptOnlyAdds for 33: everybody_accepts_the_thiefs_relay,
    ReadNewAddresses for 33: a_newcomer_posts_before_a_member_knows_her,
    StatementsFirst for 28: a_post_waits_beside_its_authors_removal,
    WaitForTakings for 27: a_relay_drops_only_the_removal,
    ReadBeforeWriting for 34: a_removal_waits_in_the_mailbox,
    CompareBeforeWriting for 34: a_restored_device_cannot_open_the_removal,
    SealForPlaces for 27: a_removed_member_has_every_parcel,
    DepositOthersStatements for 33: a_newcomer_has_met_only_one_member,
    WantForParcelLife for 32: a_deletion_is_three_weeks_old,
    DepositSecret for 35: the_new_epoch_goes_through_the_mailbox,
    ResealParcels for 31: a_parcel_is_older_than_a_removal,
    EraseFromParcels for 31: another_device_deletes_a_waiting_post,
    RenewParcels for 33: a_member_comes_after_four_weeks,
    DateParcelsLater for 31: a_clock_is_put_back_before_a_removal,
    ReadParcelsBack for 30: a_relay_says_ok_and_stores_nothing,
    RequireAnotherHead for 30: a_removed_member_goes_on_posting,
    HoldAfterLoss for 36: a_stolen_laptop_is_still_in_a_topic_with_a_mailbox,
    TellOfGaps for 40: a_member_comes_after_five_weeks,
    GateSealedEvents for 38: the_owner_presses_invite_after_a_theft,
    CopyOnlyWhatWasHere for 39: a_thiefs_profile_writes_after_the_report,
    NameNewcomers for 43: an_admins_thief_invites_a_profile,
    AwaitEveryDevice for 43: a_members_second_device_stays_away,
    AwaitOwnDevices for 43: the_thief_gives_a_decoy_the_laptops_name,
    AwaitOwnDevices for 43: the_office_computer_is_off,
    SignOutAfterTheft for 43: the_thief_has_a_browsers_session,
    KeepReturningGuests for 47: the_code_is_made_on_a_computer_that_has_not_heard,
    TickOnlyWhereReported for 43: another_computer_has_an_earlier_tick,
    MoveOnEachDevice for 44: the_thief_recreates_the_topic_first,
    KeepLinesOfLeftTopics for 44: the_thief_leaves_the_topic,
    SpareDuringKeyRequest for 45: the_thief_deletes_after_the_report,
    ShowEarlierPostsOfMembers for 46: the_thief_undoes_every_invite,
    EraseEnded for 41: posts_end_while_everybody_sleeps,
    CheckAdmissions for 48: a_member_poses_as_the_topic,
    EndKeptInvites for 49: the_thief_has_read_a_kept_ticket,
    AdmitAfterReading for 49: a_request_comes_while_a_stolen_laptop_reads,
    RevokeUnseenInvites for 43: the_stolen_phone_was_never_in_the_topic,
    PostponeRevoke for 52: nobody_answers_a_removal,
    RequireSecondClock for 42: a_clock_is_a_year_past_the_timer,
}

/// The one story among the ordinary tests, which shows that the simulation still runs.
#[test]
fn a_short_story_keeps_the_invariants() {
    play(include_str!(
        "stories/a_stopped_member_lacks_a_new_post.txt"
    ));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_an_admin_confirms_in_the_other_shift() {
    play(include_str!(
        "stories/an_admin_confirms_in_the_other_shift.txt"
    ));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_mailbox_is_strained() {
    play(include_str!("stories/a_mailbox_is_strained.txt"));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_two_clocks_are_an_hour_back() {
    play(include_str!("stories/two_clocks_are_an_hour_back.txt"));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_clock_is_a_year_ahead() {
    play(include_str!("stories/a_clock_is_a_year_ahead.txt"));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_lost_phone_invites_and_leaves() {
    play(include_str!("stories/a_lost_phone_invites_and_leaves.txt"));
}

/// Stories of files, whose rules are no safeguards.
#[rstest]
#[ignore = "slow: cargo xtask test slow"]
fn slow_files_stay_and_are_counted(
    #[files("tests/life_cycle/stories/files/*.txt")]
    #[mode = str]
    story: &str,
) {
    play(story);
}

/// Stories of mailboxes that need no safeguard of their own.
#[rstest]
#[ignore = "slow: cargo xtask test slow"]
fn slow_mailboxes_keep_their_promises(
    #[files("tests/life_cycle/stories/mailboxes/*.txt")]
    #[mode = str]
    story: &str,
) {
    play(story);
}

/// Stories of kept invites and postponed revocations that need no safeguard of their own.
#[rstest]
#[ignore = "slow: cargo xtask test slow"]
fn slow_only_the_right_people_get_in(
    #[files("tests/life_cycle/stories/admissions/*.txt")]
    #[mode = str]
    story: &str,
) {
    play(story);
}

/// Stories of a thief with the owner key that need no safeguard of their own.
#[rstest]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_thief_is_not_believed(
    #[files("tests/life_cycle/stories/thefts/*.txt")]
    #[mode = str]
    story: &str,
) {
    play(story);
}

/// The device that writes a removal, or the one that reads it, is killed between any two commits.
/// Its name makes it a part of `release-check life-cycle`.
#[rstest]
#[ignore = "plays a story once for each commit: `cargo xtask release-check life-cycle`"]
fn generated_runs_with_a_crash_shut_the_removed_out(#[values("remove", "visit")] verb: &str) {
    play_with_each_crash(include_str!("stories/killed_around_a_removal.txt"), verb);
}

/// The same for the device that admits by a kept invite, and for the newcomer.
#[rstest]
#[ignore = "plays a story once for each commit: `cargo xtask release-check life-cycle`"]
fn generated_runs_with_a_crash_admit_one(#[values("mika", "oma")] person: &str) {
    let story = include_str!("stories/killed_around_an_admission.txt");
    let story = story.replace(&format!("*{person}.laptop "), &format!("{person}.laptop *"));
    play_with_each_crash(&story, "visit");
}

/// The same for the device that uploads a file.
#[test]
#[ignore = "plays a story once for each commit: `cargo xtask release-check life-cycle`"]
fn generated_runs_with_a_crash_leave_no_part() {
    play_with_each_crash(include_str!("stories/killed_around_an_upload.txt"), "visit");
}

#[test]
#[ignore = "takes minutes without optimisation: `cargo xtask release-check life-cycle`"]
fn generated_runs_with_a_thousand_writes_keep_the_notice() {
    play(include_str!("stories/a_member_writes_over_the_notice.txt"));
}

/// Plays a story with a crash after each number of commits of the act `*verb`.
fn play_with_each_crash(story: &str, verb: &str) {
    for writes in 0.. {
        let story = story.replace(&format!("*{verb}"), &format!("crash {writes} {verb}"));
        let run = Run::play(0, None, &lines(&story.replace('*', "")));
        assert!(run.violation.is_none(), "\n{run}");
        if !run.to_string().contains("# crashed") {
            assert!(writes > 1, "the act has too few commits:\n{run}");
            break;
        }
    }
}

/// Shrunk runs that once failed.
#[rstest]
#[ignore = "takes minutes without optimisation: `cargo xtask release-check life-cycle`"]
fn generated_runs_that_once_failed_stay_mended(
    #[files("tests/life_cycle/findings/*.txt")]
    #[mode = str]
    story: &str,
) {
    play(story);
}
