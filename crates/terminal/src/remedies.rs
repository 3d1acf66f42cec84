//! Turns a remedy into the terminal's hint, with the command or flag that carries it out.

use kukuri_application::{
    catalogue::{
        Remedy, Words,
        problems::{
            AttachmentRemedy, BackupRemedy, BrowserRemedy, CommunityRemedy, FileRemedy, KeyRemedy,
            MailboxRemedy, MemberRemedy, MisplacedSecret, MoveRemedy, NodeRemedy, PairingRemedy,
            PostRemedy, TalkRemedy, TopicRemedy, TrustRemedy, UserFileRemedy,
        },
    },
    ports::KeyStore,
};

use crate::{
    profile_flags::ProfileFlags,
    quoting::{argument, key_argument},
};

/// The hint for a remedy, with these flags in its commands.
pub fn hint(remedy: &Remedy, flags: &ProfileFlags) -> Words {
    let flags = if is_for_another_device(remedy) {
        ProfileFlags::NONE
    } else {
        flags
    };
    let words = remedy.words();
    let (en, ja) = match spelling(remedy) {
        Plain => return words,
        Instead(en, ja) => return Words::new(flags.add_to(en), flags.add_to(ja)),
        Run(arguments) => {
            let command = format!(": {}", flags.command(&arguments));
            (command.clone(), command)
        }
        RunWith(arguments, last) => {
            let command = format!(": {} {last}", flags.command(arguments));
            (command.clone(), command)
        }
        Append(en, ja) => (flags.add_to(en), flags.add_to(ja)),
    };
    Words::new(words.en + &en, words.ja + &ja)
}

fn is_for_another_device(remedy: &Remedy) -> bool {
    matches!(
        remedy,
        Remedy::Pairing(PairingRemedy::MakeTicketOnHost)
            | Remedy::Member(MemberRemedy::UseDeviceTicket)
    )
}

/// How a hint differs from the catalogue's words.
enum Spelling {
    Plain,
    /// The catalogue's words, followed by `kukuri` with these arguments.
    Run(String),
    /// Like `Run`, with a last argument that somebody else chose. No placeholder is filled in
    /// there.
    RunWith(&'static str, String),
    /// The catalogue's words, followed by this English or Japanese text.
    Append(&'static str, &'static str),
    /// This English or Japanese text instead of the catalogue's words.
    Instead(&'static str, &'static str),
}
use Spelling::{Append, Instead, Plain, Run, RunWith};

const OTHER_PROFILE: Spelling = Append(
    ", or use another profile with --profile NAME",
    "。--profile NAME で別のプロファイルも使えます",
);
const OTHER_FOLDER_JA: &str = "。--home DIR で別のフォルダーも指定できます";

fn run(arguments: &str) -> Spelling {
    Run(arguments.to_owned())
}

fn spelling(remedy: &Remedy) -> Spelling {
    match remedy {
        Remedy::Attachment(remedy) => attachment(remedy),
        Remedy::Backup(remedy) => backup(remedy),
        Remedy::Move(remedy) => moves(remedy),
        Remedy::Browser(remedy) => browser(remedy),
        Remedy::Community(remedy) => community(remedy),
        Remedy::File(remedy) => file(remedy),
        Remedy::Key(remedy) => key(remedy),
        Remedy::Mailbox(remedy) => mailbox(remedy),
        Remedy::Member(remedy) => member(remedy),
        Remedy::Node(remedy) => node(remedy),
        Remedy::Pairing(remedy) => pairing(remedy),
        Remedy::Post(remedy) => post(remedy),
        Remedy::Talk(remedy) => talk(remedy),
        Remedy::Topic(remedy) => topic(remedy),
        Remedy::Trust(remedy) => trust(remedy),
        Remedy::UserFile(remedy) => user_file(remedy),
    }
}

fn attachment(remedy: &AttachmentRemedy) -> Spelling {
    use AttachmentRemedy::*;
    match remedy {
        FetchFile => run("file get TOPIC ID"),
        UnforgetFile => run("file forget TOPIC ID --undo"),
        SplitFile | WaitForFile | SaveAsJpeg | RaiseFileCeiling | MakeRoomForFiles => Plain,
    }
}

fn community(remedy: &CommunityRemedy) -> Spelling {
    use CommunityRemedy::*;
    match remedy {
        FoundCommunity { topic } => Run(format!("topic founder {}", argument(topic))),
        MuteInstead => run("mute PERSON"),
        DismissModerator { topic } => {
            Run(format!("topic moderator remove {} PERSON", argument(topic)))
        }
    }
}

fn backup(remedy: &BackupRemedy) -> Spelling {
    use BackupRemedy::*;
    match remedy {
        ExportKey => run("identity export"),
        NameNewFileOrReplace => Append(
            ", or add --yes to replace the file",
            "。--yes を付けると上書きします",
        ),
        KeepEarlierBackup => Append(
            ". If it was made with --all-files, add that again. To give up its files, add --allow-fewer-files",
            "。--all-files で作ったものなら、今回も付けてください。そのファイルを手放すなら --allow-fewer-files を付けてください",
        ),
        NameBackup => Instead(
            "name a file that `kukuri backup` made",
            "`kukuri backup` で作ったファイルを指定してください",
        ),
        RestoreIntoNewProfile => run("--profile NAME restore FILE"),
        SwitchOnAgain => run("backup --auto FOLDER"),
        NameOneBackup | MakeRoomForBackups | ReplaceLink => Plain,
        MountDisk | NameFolderElsewhere | NameFileOrPipe | MakeRoomForCopy | UseAnotherDisk
        | UseAnotherCopy | CopyAgain | MakeRoomAndRestore => Plain,
    }
}

fn pairing(remedy: &PairingRemedy) -> Spelling {
    use PairingRemedy::*;
    match remedy {
        MakeAnotherTicket | MakeTicketOnHost => run("device add"),
        PairNewProfile => run("--profile NAME device accept"),
        UseFirstDevice | Connect => Plain,
    }
}

fn user_file(remedy: &UserFileRemedy) -> Spelling {
    use UserFileRemedy::*;
    match remedy {
        NameFileOnDiskOrCopy => Append(
            ", or add --copy to keep the key on this device too",
            "。--copy を付けると、鍵をこのデバイスにも残します",
        ),
        NameFileWith { secret } => match secret {
            MisplacedSecret::Ticket => Instead(
                "run `kukuri topic accept` alone and paste it, or give the name of a file",
                "`kukuri topic accept` だけを実行して貼り付けるか、ファイルの名前を指定してください",
            ),
            MisplacedSecret::DeviceTicket => Instead(
                "run `kukuri device accept` alone and paste it, or give the name of a file",
                "`kukuri device accept` だけを実行して貼り付けるか、ファイルの名前を指定してください",
            ),
            MisplacedSecret::OwnerKey => Append(
                ": kukuri topic owner NAME --from FILE",
                ": kukuri topic owner NAME --from FILE",
            ),
        },
        NameNewFile
        | CloseSecretFile
        | NameWritableFile
        | NameEmptyFolder
        | NameWritableFolder
        | MakeRoomForExport
        | MakeRoomOrNameAnother
        | CheckPipeReader
        | NameFileOnDisk => Plain,
    }
}

fn file(remedy: &FileRemedy) -> Spelling {
    use FileRemedy::*;
    match remedy {
        MakeRoomForFolder => Append(
            ", or name a folder on another with --home DIR",
            OTHER_FOLDER_JA,
        ),
        MakeWritable | MoveFileAway => {
            Append(", or name another folder with --home DIR", OTHER_FOLDER_JA)
        }
        MakeFolderWritable => Append(", or name another with --home DIR", OTHER_FOLDER_JA),
        AllowProfileAccess if cfg!(unix) => Append(
            "; after a command with sudo: sudo chown -R $USER FOLDER",
            "。sudo で実行したあとなら: sudo chown -R $USER FOLDER",
        ),
        JoinFirstTopic => run("topic join lobby"),
        StartNodeOnce => run("up"),
        LookUpSetting => run("config show --default"),
        SetHome => Append(", or name a folder with --home DIR", OTHER_FOLDER_JA),
        RenameProfile => Append(" with --profile NAME", ": --profile NAME"),
        ReplaceDatabase => Instead(
            "do not delete it: it holds the keys of your private topics, their owner keys and all messages. Save what can still be read: kukuri rescue. Or restore a backup: kukuri --profile NAME restore FILE",
            "消さないでください。非公開トピックの鍵、所有者の鍵、すべてのメッセージが入っています。まだ読めるものを救出するには: kukuri rescue。バックアップから復元するには: kukuri --profile NAME restore FILE",
        ),
        MigrateDatabase => Instead(
            "run any command that writes, such as `kukuri up`: it brings the database up to date",
            "`kukuri up` など書き込みをするコマンドを実行してください。データベースが新しい形になります",
        ),
        GiveKeyAndValue => Instead(
            "for example --set discovery.mdns.enabled=false",
            "例: --set discovery.mdns.enabled=false",
        ),
        MakeRoom
        | MakeProfileWritable
        | AllowProfileAccess
        | AllowFolderAccess
        | RestoreFile
        | MendLink
        | RemoveSetting
        | RenameSetting { .. }
        | CorrectSetting
        | ChangeNetworkMode
        | CorrectConfig
        | ConvertToUtf8 => Plain,
    }
}

fn key(remedy: &KeyRemedy) -> Spelling {
    use KeyRemedy::*;
    match remedy {
        MakeIdentity => Instead(
            "join a public topic to create an account (kukuri join lobby), or import your own key (kukuri identity import)",
            "公開トピックに参加してアカウントを作るか（kukuri join lobby）、お持ちの鍵を取り込んでください（kukuri identity import）",
        ),
        RestoreVault | LogInToKeyring => OTHER_PROFILE,
        GivePassphraseFile => Append(
            ", and name it with --passphrase-file FILE",
            ": --passphrase-file FILE",
        ),
        CheckGivenPassphraseFile => Instead(
            "check that the file of --passphrase-file exists, and that only you can read it",
            "--passphrase-file のファイルがあり、自分だけが読めることを確かめてください",
        ),
        MoveKeys {
            store: KeyStore::Os,
        } => Append(
            " with: kukuri identity move --to os",
            ": kukuri identity move --to os",
        ),
        MoveKeys { .. } => Append(
            " with: kukuri identity move --to file",
            ": kukuri identity move --to file",
        ),
        TryAgain
        | RestoreVaultFile
        | SetPassphraseFile
        | RetypePassphrase
        | TrimPassphrase { .. }
        | CheckPassphraseFile
        | StartKeyring
        | UnlockKeyring
        | InspectKeyring
        | AnswerKeyring
        | RepairKeyringEntry
        | KeepKeysInFile
        | RepairOrAvoidKeyring { .. }
        | MoveOtherKeysAway => Plain,
    }
}

fn member(remedy: &MemberRemedy) -> Spelling {
    use MemberRemedy::*;
    match remedy {
        ListMembers | ListRoles => run("topic members TOPIC"),
        AskOwnerOrImportKey => run("topic owner TOPIC --from FILE"),
        CheckOwnDevices => run("device list"),
        RotateElsewhere => run("topic rotate TOPIC"),
        ReadLog => run("topic log TOPIC"),
        UseTicket => Instead(
            "to join the topic, run this and paste the invite: kukuri topic accept",
            "トピックに参加するには、次を実行して招待を貼り付けてください: kukuri topic accept",
        ),
        UseDeviceTicket => Instead(
            "on the new device, run this and paste the pairing code: kukuri device accept",
            "新しいデバイスで次を実行して、ペアリングコードを貼り付けてください: kukuri device accept",
        ),
        UseOwnerKey => Instead(
            "to use the owner key, run: kukuri topic owner NAME --from FILE",
            "所有者の鍵を使うには: kukuri topic owner NAME --from FILE",
        ),
        AwaitKeyRequest | AskToSpell | CheckWordsAndTopic => Plain,
        AskAdminForTicket | AskForAnotherTicket | CopyWholeTicket | CopyOnlyOne | FindOwnerKey => {
            Plain
        }
    }
}

fn browser(remedy: &BrowserRemedy) -> Spelling {
    use BrowserRemedy::*;
    match remedy {
        GetPage => Append(": cargo xtask web", ": cargo xtask web"),
        GetSite => Append(": cargo xtask site DIR", ": cargo xtask site DIR"),
        ListBrowsers => run("web list"),
        MakeNewCode => run("web add"),
        SkipWords => run("web add --yes"),
        MoveWeb | CheckCertificate => Plain,
    }
}

fn node(remedy: &NodeRemedy) -> Spelling {
    use NodeRemedy::*;
    match remedy {
        StartNode | RestartNode => run("up"),
        RunChecks => run("doctor"),
        CloseOtherProgram => OTHER_PROFILE,
        FreePort | MoveMetrics | UseNewerVersion | MatchVersion | MatchVersionOrStop
        | RestartAfterUpgrade | ClearSocketPath | EndClient => Plain,
    }
}

fn post(remedy: &PostRemedy) -> Spelling {
    use PostRemedy::*;
    match remedy {
        ListPosts { topic } => Run(format!("read {}", argument(topic))),
        SetOrTrustClock { topic } => Run(format!("topic timer {} --trust-clock", argument(topic))),
        MuteAuthor => run("mute AUTHOR"),
        ListBookmarks => run("bookmark"),
        ListEntries => run("kv list TOPIC"),
        QuoteInOwnTopic => Append(", without --into", "（--into は付けません）"),
        SearchForWords => Append(
            ", for example: kukuri search 東京",
            "。例: kukuri search 東京",
        ),
        NamePostOrTime => Instead(
            "give the id of a message that `kukuri read` shows, or a time",
            "`kukuri read` で見られるメッセージの ID か、時刻を指定してください",
        ),
        ReadEntry => Instead(
            "the value has changed; see it with: kukuri kv get TOPIC KEY",
            "値が変わりました。次で確かめてください: kukuri kv get TOPIC KEY",
        ),
        SplitPost | GiveMoreDigits | NameAuthorByKey | ShortenKey | StoreValueElsewhere => Plain,
    }
}

fn trust(remedy: &TrustRemedy) -> Spelling {
    use TrustRemedy::*;
    match remedy {
        ExplainKey { key } => RunWith("kv why TOPIC", key_argument(key.as_str())),
        NameWritersByKey => Append(
            "; on their machine, `kukuri identity show` prints it",
            "。公開鍵は、相手のマシンで `kukuri identity show` を実行すると分かります",
        ),
        WriteAgain => Plain,
    }
}

fn talk(remedy: &TalkRemedy) -> Spelling {
    use TalkRemedy::*;
    match remedy {
        BeginTalk => run("talk PERSON"),
        WriteNote => run("note TEXT"),
        SendTicket => run("topic create NAME"),
        CopyInvite { topic } => Run(format!("topic invite {}", argument(topic))),
        SendTicketOrAgree => Append(" with --through-public", ": --through-public"),
        OpenInbox => run("inbox"),
        ListDevices => run("device list"),
        UseAnotherDevice => Instead(
            "run the command on another device of yours",
            "自分の別のデバイスで実行してください",
        ),
        AskTomorrow | AskToBeInvited => Plain,
    }
}

fn mailbox(remedy: &MailboxRemedy) -> Spelling {
    use MailboxRemedy::*;
    match remedy {
        ChooseOtherRelay | NameRelay => run("topic mailbox TOPIC URL"),
        DropRelayFirst => run("topic mailbox TOPIC --drop URL"),
        SwitchMailboxOn { topic } => Run(format!("topic mailbox {} --on", argument(topic))),
        ShowMailbox { topic } => Run(format!("topic mailbox {}", argument(topic))),
    }
}

fn moves(remedy: &MoveRemedy) -> Spelling {
    use MoveRemedy::*;
    match remedy {
        Move { topic } => Run(format!("topic move {}", argument(topic))),
        AskOwnerOrStay { topic } | WaitOrStay { topic } => {
            Run(format!("topic move {} --stay", argument(topic)))
        }
        MoveBack { topic } => Run(format!("topic move {} --undo", argument(topic))),
        AcceptInviteFirst => run("topic accept"),
        ChangeSharedSecret => run("topic join TOPIC --secret-file FILE"),
        NameNewTopic => run("topic move NEW"),
    }
}

fn topic(remedy: &TopicRemedy) -> Spelling {
    use TopicRemedy::*;
    match remedy {
        JoinTopic { topic } | UseSimilarTopic { topic, .. } => {
            Run(format!("topic join {}", argument(topic)))
        }
        ReturnAsOwner { topic } => Run(format!("topic owner {} --return", argument(topic))),
        CopyWholeLink | UseOwnTopic { .. } => Plain,
        MakeSharedSecret => Append(
            ": (umask 077; openssl rand -hex 32 > FILE)",
            ": (umask 077; openssl rand -hex 32 > FILE)",
        ),
        LeaveOrRename { topic } => Run(format!("topic leave {}", argument(topic))),
        InviteInstead { topic } => Run(format!("topic invite {}", argument(topic))),
        ListTopics => run("topic list"),
        ListTopicIds => run("topic list --json"),
        CreatePrivateTopic | CreateAnotherTopic | CreateTopicAlone => run("topic create NAME"),
        NameTopic => Append(
            ", such as the public topic lobby: kukuri join lobby",
            "。公開トピックの例: kukuri join lobby",
        ),
        AskToComeBack => Instead(
            "see your topics: kukuri topic list; to come back, ask for an invite: kukuri topic accept",
            "トピックの一覧: kukuri topic list。戻るには、招待をもらって: kukuri topic accept",
        ),
        RecoverDatabase => Instead(
            "stop kukuri, move kukuri.db and kukuri.db-wal aside, put the earlier database back and run `kukuri rescue`; or restore a backup: kukuri --profile NAME restore FILE; or ask for an invite",
            "kukuri を止めて kukuri.db と kukuri.db-wal を別の場所へ移し、以前のデータベースを戻して `kukuri rescue` を実行するか、バックアップから復元するか（kukuri --profile NAME restore FILE）、招待を頼んでください",
        ),
        NameTopicById | ChooseAnotherName => Plain,
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::TopicName;

    use super::*;

    #[test]
    fn the_flags_go_before_a_command_for_this_device_and_not_into_its_topic() {
        let commands = ["topic", "device"].map(str::to_owned);
        let flags = ProfileFlags::new(None, Some("work"), commands.into());
        let topic = "kukuri topic".parse().expect("a name");
        assert_eq!(
            hint(&TopicRemedy::JoinTopic { topic }.into(), &flags).en,
            r#"if you mean the public topic, which anybody can read, join it first: kukuri --profile work topic join "kukuri topic""#
        );
        assert_eq!(
            hint(&PairingRemedy::MakeTicketOnHost.into(), &flags).en,
            "make a new pairing code on your other device: kukuri device add"
        );
    }

    #[test]
    fn a_topic_in_a_command_stays_one_argument() {
        for (name, argument) in [
            ("lobby", "lobby"),
            ("東京", "東京"),
            ("two words", r#""two words""#),
            ("$(date)", "'$(date)'"),
            ("it's", r#""it's""#),
            ("@ken", r#""@ken""#),
            (r"a\'; date #", "TOPIC"),
            ("-x", r##""#-x""##),
        ] {
            let topic: TopicName = name.parse().expect("a name");
            assert_eq!(format!("#{name}").parse().ok(), Some(topic.clone()));
            let hint = hint(&TopicRemedy::JoinTopic { topic }.into(), ProfileFlags::NONE);
            let command = format!("kukuri topic join {argument}");
            assert_eq!(
                hint.en,
                format!(
                    "if you mean the public topic, which anybody can read, join it first: {command}"
                )
            );
            assert_eq!(
                hint.ja,
                format!("誰でも読める公開トピックのことなら、先に参加してください: {command}")
            );
        }
    }
}
