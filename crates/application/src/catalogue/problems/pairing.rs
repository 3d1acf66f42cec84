//! Adding a device.

problems! {
    /// A problem on either side of a pairing.
    PairingProblem {
        OnlyFirstDeviceAdds => Refused,
            "only your first device can add others",
            "端末を追加できるのは最初の端末だけです",
            remedy = PairingRemedy::UseFirstDevice;
        NoAddress => Network,
            "this device has no address at which another one could reach it",
            "この端末には、ほかの端末から届くアドレスがありません",
            remedy = PairingRemedy::Connect;
        NoDeviceCame => Network,
            "no device came, and the ticket has ended",
            "端末が来ないまま、招待券の期限が切れました",
            remedy = PairingRemedy::MakeAnotherTicket;
        GuestBrokeOff { cause: String } => Network,
            "{cause}",
            "もう一方の端末との接続が切れました: {cause}",
            note = ("the device was not added", "端末は追加されていません");

        HasIdentity { profile: String, folder: String } => ProfileExists,
            "profile \"{profile}\" has an identity already, in {folder}",
            "{folder} のプロファイル「{profile}」にはすでに身元があります",
            remedy = PairingRemedy::PairNewProfile,
            note = ("it is not replaced", "上書きはしません");
        DeviceTicketExpired => Ticket,
            "the ticket has ended",
            "招待券の期限が切れています",
            remedy = PairingRemedy::MakeTicketOnHost;
        HostSilent => Network,
            "your other device does not answer: the ticket may be used or ended",
            "もう一方の端末が応答しません。招待券は使用済みか期限切れかもしれません",
            remedy = PairingRemedy::MakeTicketOnHost;
        InvalidReply => Network,
            "your other device sent something else",
            "もう一方の端末から届いた内容を読めません";
    }
}

remedies! {
    /// A remedy that concerns pairing.
    PairingRemedy {
        UseFirstDevice =>
            "do this on the device that added this one",
            "この端末を追加した端末で行ってください";
        Connect => "connect it to a network", "ネットワークにつないでください";
        MakeAnotherTicket => "make another one", "新しい招待券を作ってください";
        PairNewProfile => "use a new profile", "新しいプロファイルを使ってください";
        MakeTicketOnHost =>
            "make a new ticket on your other device",
            "もう一方の端末で新しい招待券を作ってください";
    }
}
