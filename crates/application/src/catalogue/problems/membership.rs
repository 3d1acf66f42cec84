//! The errors of membership in private topics, with their remedies: roles, invites (*tickets*) and owner keys.
//!
//! The parent module explains the form of a row.

use kukuri_domain::{
    TopicName, TopicRef,
    roster::{OWNER_KEY_PREFIX, PAIRING_PREFIX, SECRET_TEXT_BYTES_MAX, TICKET_PREFIX},
};

use super::MisplacedSecret;

problems! {
    /// A problem with the membership of a private topic.
    MemberProblem {
        NotAMember => Refused,
            "you are not a member of this topic",
            "あなたはこのトピックのメンバーではありません",
            remedy = MemberRemedy::AskAdminForTicket;
        NoLongerAMember => Refused,
            "you are not a member of this topic any more",
            "あなたはもうこのトピックのメンバーではありません",
            remedy = MemberRemedy::AskAdminForTicket;
        DeviceRemoved => Refused,
            "this device was removed from the topic; you are still a member on another device",
            "このデバイスはトピックから外されました。あなたは別のデバイスで引き続きメンバーです",
            remedy = MemberRemedy::CheckOwnDevices;
        NotLetInYet => Refused,
            "no member has let you in yet; keep kukuri running until one does",
            "まだどのメンバーからも参加を認められていません。認められるまで kukuri を動かしておいてください";
        OnlyTextsWait { lines: usize } => Refused,
            "until you have been let in, you can write {lines} messages, without files, replies or quotes",
            "参加が認められるまでに書けるのは、メッセージ {lines} 件までです。ファイル、返信、引用は送れません";
        StillAMember { topic: TopicName } => Refused,
            "you have not left #{topic}, so nothing was erased",
            "#{topic} から退出していないため、何も消去しませんでした";
        NotAnAdmin => Refused,
            "only an admin can do this",
            "これができるのは管理者だけです",
            remedy = MemberRemedy::ListRoles;
        NotTheOwner => Refused,
            "this needs the topic's owner key",
            "これには所有者の鍵が必要です",
            remedy = MemberRemedy::AskOwnerOrImportKey;
        NotTheFirstDevice => Refused,
            "this device is limited: only a full device can do this",
            "このデバイスは制限付きです。これができるのは全機能のデバイスだけです";
        NoSuchMember => NotFound,
            "this person is not in the topic",
            "この人はトピックに参加していません",
            remedy = MemberRemedy::ListMembers;
        NotInLog => NotFound,
            "there is no such invite, device or statement",
            "その招待、デバイス、記録は見つかりません",
            remedy = MemberRemedy::ReadLog;
        TopicLimit => Refused,
            "the topic has reached its limit for these",
            "トピックの上限に達しているため、これ以上は増やせません";
        NoRotationsLeft => Refused,
            "this device has reached the limit for changing the topic's secret",
            "このデバイスは、トピックの秘密を替えられる回数の上限に達しました",
            remedy = MemberRemedy::RotateElsewhere;
        AlreadyAMember => Refused,
            "you are in this topic already",
            "このトピックにはすでに参加しています";
        ForOtherTopic => Ticket, "this is for another topic", "これは別のトピックのものです";
        StatementNotSigned => Signing, "the key could not sign", "鍵で署名できませんでした";
        JoinNotSigned => Signing, "your key could not sign", "あなたの鍵で署名できませんでした";

        NoSuchDispute => NotFound,
            "no warning of this topic has that code; it has ended, or more has come in since",
            "このトピックに、そのコードの警告はありません。すでに解除されたか、その後に内容が変わっています";
        NoLineToEnd => Refused,
            "the checklist has no line of this topic that can be ended; only one that waits for devices or an admin, or whose topic was left, can",
            "このトピックには、終了できるチェックリストの項目がありません。終了できるのは、デバイスや管理者だけを待っている項目と、退出済みのトピックの項目です";
        NoKeyRequest => NotFound,
            "no request of this person for a new key is waiting here",
            "この人からの新しい鍵のリクエストは、ここには届いていないか、すでに確認済みです",
            remedy = MemberRemedy::AwaitKeyRequest;
        UnknownSafetyWord { position: usize } => Refused,
            "word {position} is not a safety word",
            "{position} 番目の言葉は照合ワードにありません",
            remedy = MemberRemedy::AskToSpell;
        NotFiveWords => Refused,
            "there must be five words",
            "照合ワードは 5 つ必要です",
            remedy = MemberRemedy::AskToSpell;
        WrongSafetyWords => Refused,
            "no request of this person has these words, so nothing was changed",
            "この照合ワードに合うリクエストがないため、何も変更しませんでした",
            remedy = MemberRemedy::CheckWordsAndTopic;
        NotRemade { topic: TopicName } => NotFound,
            "#{topic} was not recreated on this device",
            "#{topic} はこのデバイスでは作り直されていません";

        InviteEnded => Ticket,
            "the invite has expired",
            "この招待は期限が切れています",
            remedy = MemberRemedy::AskForAnotherTicket;
        InviteRevoked => Ticket,
            "the invite was revoked",
            "この招待は取り消されています",
            remedy = MemberRemedy::AskForAnotherTicket;
        InviteUsed => Ticket,
            "the invite was for one person, and has already been used",
            "この招待は一人用で、すでに使われています",
            remedy = MemberRemedy::AskForAnotherTicket;
        TopicFull => Ticket,
            "the topic is full",
            "トピックのメンバーが上限に達しています",
            remedy = MemberRemedy::AskForAnotherTicket;
        FalseTicket => Ticket,
            "the invite is not genuine: nobody of that name invited you to this topic",
            "招待の内容が事実と違います。その名前の人は、このトピックにあなたを招待していません",
            remedy = MemberRemedy::AskForAnotherTicket;

        NoTicket => Ticket,
            "an invite begins with '{TICKET_PREFIX}'",
            "招待は '{TICKET_PREFIX}' で始まります",
            remedy = MemberRemedy::CopyWholeTicket;
        NoDeviceTicket => Ticket,
            "a pairing code begins with '{PAIRING_PREFIX}'",
            "ペアリングコードは '{PAIRING_PREFIX}' で始まります",
            remedy = MemberRemedy::CopyWholeTicket;
        OtherSecret { found: MisplacedSecret, wanted: MisplacedSecret } => Ticket,
            "this is {found}, not {wanted}",
            "これは{found}で、{wanted}ではありません",
            remedy = MemberRemedy::for_secret(*found);
        SeveralTickets => Ticket,
            "the text holds more than one invite or code",
            "招待やコードが複数含まれています",
            remedy = MemberRemedy::CopyOnlyOne;
        LongTicketText => Ticket,
            "a text with an invite or a code has at most {SECRET_TEXT_BYTES_MAX} bytes",
            "招待やコードを含むテキストは {SECRET_TEXT_BYTES_MAX} バイトまでです",
            remedy = MemberRemedy::CopyOnlyOne;
        DamagedTicket => Ticket,
            "the invite or code is damaged or incomplete",
            "招待やコードが壊れているか、一部が欠けています",
            remedy = MemberRemedy::CopyWholeTicket;
        MalformedTicket => Ticket,
            "the invite or code is malformed",
            "招待やコードの形式が正しくありません",
            remedy = MemberRemedy::CopyWholeTicket;
        TooManyTicketPeers => Ticket,
            "the invite or code names more peers or addresses than allowed",
            "招待やコードに書かれたピアかアドレスが多すぎます",
            remedy = MemberRemedy::CopyWholeTicket;
        LocalTicketAddress { address: String } => Ticket,
            "the invite or code names the address {address}, which is not one of another machine",
            "招待やコードのアドレス {address} は、ほかのマシンのものではありません",
            remedy = MemberRemedy::CopyWholeTicket;

        NoOwnerKey => Ticket,
            "this is not an owner key, or it is damaged: it begins with '{OWNER_KEY_PREFIX}'",
            "所有者の鍵ではないか、壊れています。所有者の鍵は '{OWNER_KEY_PREFIX}' で始まります",
            remedy = MemberRemedy::FindOwnerKey;
        SecretAsOwnerKey { found: MisplacedSecret } => Ticket,
            "this is {found}, not an owner key",
            "これは{found}で、所有者の鍵ではありません",
            remedy = MemberRemedy::for_secret(*found);
        SealedOwnerKey => Ticket,
            "this owner key is encrypted with a passphrase",
            "この所有者の鍵はパスフレーズで暗号化されています",
            remedy = MemberRemedy::for_secret(kukuri_domain::roster::SecretKind::OwnerKey.into());
        SeveralOwnerKeys => Ticket,
            "the text holds more than one owner key",
            "所有者の鍵が複数含まれています",
            remedy = MemberRemedy::CopyOnlyOne;
        LongOwnerKeyText => Ticket,
            "a text with an owner key has at most {SECRET_TEXT_BYTES_MAX} bytes",
            "所有者の鍵を含むテキストは {SECRET_TEXT_BYTES_MAX} バイトまでです",
            remedy = MemberRemedy::FindOwnerKey;
        OwnerKeyElsewhere { topic: TopicRef } => Refused,
            "the owner key of {topic} is not on this device",
            "{topic} の所有者の鍵はこのデバイスにありません";
    }
}

remedies! {
    /// A remedy that concerns membership.
    MemberRemedy {
        AskAdminForTicket => "ask an admin for an invite", "管理者に招待を頼んでください";
        AskForAnotherTicket => "ask for another invite", "別の招待を頼んでください";
        CopyWholeTicket =>
            "copy all of it, or ask for another one",
            "全体をコピーするか、新しいものを頼んでください";
        CopyOnlyOne =>
            "copy only the one that you want to use", "使いたいものを一つだけコピーしてください";
        FindOwnerKey =>
            "look for the file that has the owner key", "所有者の鍵のあるファイルを探してください";
        CheckOwnDevices =>
            "use that device, or see how to add this one again",
            "そのデバイスを使うか、このデバイスを追加し直す方法を確かめてください";
        AwaitKeyRequest =>
            "if nobody has confirmed it yet, keep kukuri running on both sides until it arrives",
            "まだ誰も確認していなければ、届くまで双方で kukuri を動かしておいてください";
        AskToSpell =>
            "ask them to spell the five English words letter by letter",
            "照合ワードをゆっくり読み上げてもらい、スペースで区切って入力してください。カタカナでも英字でもかまいません";
        CheckWordsAndTopic =>
            "ask for the words of this topic again; if they are right, keep kukuri running on both sides until the request arrives",
            "このトピックの照合ワードをもう一度聞いてください。合っていれば、リクエストが届くまで双方で kukuri を動かしておいてください";
        ListMembers => "see who the members are", "メンバーを確かめてください";
        ListRoles => "see who has which role", "誰に権限があるか確かめてください";
        AskOwnerOrImportKey =>
            "ask the owner to do it. If you are the owner, use the device that has the key, or load the key from its file",
            "所有者に頼んでください。あなたが所有者なら、鍵のあるデバイスで操作するか、鍵をファイルから読み込んでください";
        RotateElsewhere =>
            "change it on another device of yours, or ask another member to",
            "自分の別のデバイスで替えるか、ほかのメンバーに頼んでください";
        ReadLog => "see what there is", "メンバーの記録を確かめてください";
        UseTicket => "use it to join the topic", "トピックに参加するときに使ってください";
        UseDeviceTicket => "paste it on the new device", "新しいデバイスで貼り付けてください";
        UseOwnerKey =>
            "use it where the topic asks for its owner key",
            "トピックで所有者の鍵を求められたときに使ってください";
    }
}

impl MemberRemedy {
    /// Points to where a secret of this kind is used.
    pub fn for_secret(secret: MisplacedSecret) -> Self {
        match secret {
            MisplacedSecret::Ticket => Self::UseTicket,
            MisplacedSecret::DeviceTicket => Self::UseDeviceTicket,
            MisplacedSecret::OwnerKey => Self::UseOwnerKey,
        }
    }
}
