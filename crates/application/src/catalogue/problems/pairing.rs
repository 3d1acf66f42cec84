//! The errors of pairing, which adds a new device to the user's account, with their remedies.
//!
//! The parent module explains the form of a row.

problems! {
    /// A problem on either side of a pairing.
    PairingProblem {
        OnlyFirstDeviceAdds => Refused,
            "this device is a limited one, and only a full one can add others",
            "このデバイスは制限付きです。デバイスを追加できるのは全機能のデバイスだけです",
            remedy = PairingRemedy::UseFirstDevice;
        NoAddress => Network,
            "this device has no address at which another one could reach it",
            "このデバイスには、ほかのデバイスから届くアドレスがありません",
            remedy = PairingRemedy::Connect;
        NoDeviceCame => Network,
            "no device connected before the pairing code expired",
            "デバイスがつながらないまま、ペアリングコードの期限が切れました",
            remedy = PairingRemedy::MakeAnotherTicket;
        DeviceNotAllowed => Refused,
            "you did not allow the device, so it got nothing and the pairing code has ended",
            "デバイスを許可しなかったため、何も渡していません。ペアリングコードは無効になりました",
            remedy = PairingRemedy::MakeAnotherTicket;
        DeviceNotAllowedInTime => Refused,
            "a device used the pairing code but was not allowed in time, so it got nothing",
            "ペアリングコードを使ったデバイスが時間内に許可されなかったため、何も渡していません",
            remedy = PairingRemedy::MakeAnotherTicket;
        NobodyToAllowDevice => Usage,
            "the pairing code would be shown on a screen, but there is no terminal on which to allow the new device",
            "ペアリングコードが画面に出ますが、新しいデバイスを許可するためのターミナルがありません";
        GuestBrokeOff { cause: String } => Network,
            "{cause}",
            "もう一方のデバイスとの接続が切れました: {cause}",
            note = (
                "the device was not added; if it has refused to pair, its screen says what to do",
                "デバイスは追加されていません。そのデバイスが断った場合は、その画面に対処方法が表示されています"
            );
        NotMadeFull { cause: String } => Refused,
            "the device was added, but not as a full one: {cause}",
            "デバイスは追加されましたが、全機能にはなっていません: {cause}",
            remedy = PairingRemedy::MakeAnotherTicket,
            note = ("pair it again to make it full", "もう一度追加すると、全機能にできます");

        HasIdentity { profile: String, folder: String } => ProfileExists,
            "profile \"{profile}\" has an account already, in {folder}",
            "{folder} のプロファイル「{profile}」にはすでにアカウントがあります",
            remedy = PairingRemedy::PairNewProfile,
            note = (
                "it is not replaced; only an up-to-date device with the same account can pair it again",
                "上書きはしません。追加し直せるのは、同じアカウントを持つ最新版のデバイスだけです"
            );
        DeviceTicketExpired => Ticket,
            "the pairing code has expired",
            "ペアリングコードの期限が切れています",
            remedy = PairingRemedy::MakeTicketOnHost;
        HostSilent => Network,
            "your other device does not answer: the pairing code may be used or expired",
            "もう一方のデバイスが応答しません。ペアリングコードは使用済みか期限切れかもしれません",
            remedy = PairingRemedy::MakeTicketOnHost;
        HostRefused => Refused,
            "your other device refused to pair, and shows the reason on its screen",
            "もう一方のデバイスに断られました。理由はそちらに表示されています",
            remedy = PairingRemedy::MakeTicketOnHost,
            note = (
                "a device that was removed can come back only with a new profile",
                "一度外したデバイスは、新しいプロファイルでなければ追加できません"
            );
        InvalidReply => Network,
            "your other device sent something else",
            "もう一方のデバイスから届いた内容を読めません";
    }
}

remedies! {
    /// A remedy that concerns pairing.
    PairingRemedy {
        UseFirstDevice =>
            "do this on a full device",
            "全機能のデバイスで行ってください";
        Connect => "connect it to a network", "ネットワークにつないでください";
        MakeAnotherTicket => "make another one", "新しいペアリングコードを作ってください";
        PairNewProfile => "use a new profile", "新しいプロファイルを使ってください";
        MakeTicketOnHost =>
            "make a new pairing code on your other device",
            "もう一方のデバイスで新しいペアリングコードを作ってください";
    }
}
