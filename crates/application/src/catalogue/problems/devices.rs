//! The errors of listing, removing and pairing again the user's own devices.
//!
//! The parent module explains the form of a row.

use kukuri_domain::PeerId;

use super::TalkRemedy;

problems! {
    /// A problem with a device.
    DeviceProblem {
        NoDevice { peer_id: PeerId } => NotFound,
            "you have no device {peer_id}",
            "{peer_id} というデバイスはありません",
            remedy = TalkRemedy::ListDevices;
        RemovedDevice { peer_id: PeerId } => Refused,
            "you removed the device {peer_id}, so it cannot be paired again",
            "デバイス {peer_id} は外されているため、もう一度追加することはできません",
            note = (
                "if it is back in your hands, erase its profile and pair it as a new device",
                "手元に戻ったデバイスなら、プロファイルを消去してから新しいデバイスとして追加してください"
            );
        RemovedDeviceThere { peer_id: PeerId } => Refused,
            "the other device still syncs with {peer_id}, which you removed",
            "相手のデバイスは、すでに外したデバイス {peer_id} とまだ同期しています",
            note = (
                "pair the other way round: make the pairing code on this device, and enter it on the other one",
                "逆の向きで追加してください。このデバイスでペアリングコードを作り、相手のデバイスに入力します"
            );
        SyncOlderThanTheft => Refused,
            "the other device still syncs as it did before you reported the theft, so a thief may take part",
            "相手のデバイスは盗難を報告する前の同期を続けているため、盗んだ人が加わっているおそれがあります",
            note = (
                "pair the other way round: make the pairing code on this device, and enter it on the other one",
                "逆の向きで追加してください。このデバイスでペアリングコードを作り、相手のデバイスに入力します"
            );
        OwnDevice => Refused,
            "this is the device that you are using",
            "これは今使っているデバイスです",
            remedy = TalkRemedy::UseAnotherDevice;
        DevicesSilent => Network,
            "none of your other devices answers for this topic",
            "このトピックについて、ほかのどのデバイスからも応答がありません";
    }
}
