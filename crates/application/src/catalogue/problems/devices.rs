//! A person's own devices.

use kukuri_domain::PeerId;

use super::TalkRemedy;

problems! {
    /// A problem with a device.
    DeviceProblem {
        NoDevice { peer_id: PeerId } => NotFound,
            "you have no device {peer_id}",
            "{peer_id} という端末はありません",
            remedy = TalkRemedy::ListDevices;
        RemovedDevice { peer_id: PeerId } => Refused,
            "you removed the device {peer_id}, so it cannot be paired again",
            "端末 {peer_id} は外されているため、もう一度追加することはできません",
            note = (
                "if it is back in your hands, erase its profile and pair it as a new device",
                "手元に戻った端末なら、プロファイルを消去してから新しい端末として追加してください"
            );
        RemovedDeviceThere { peer_id: PeerId } => Refused,
            "the other device still syncs with {peer_id}, which you removed",
            "相手の端末は、すでに外した端末 {peer_id} とまだ同期しています",
            note = (
                "remove it on the other device too, then pair again",
                "相手の端末でもその端末を外してから、もう一度追加してください"
            );
        OwnDevice => Refused,
            "this is the device that you are using",
            "これは今使っている端末です",
            remedy = TalkRemedy::UseAnotherDevice;
        DevicesSilent => Network,
            "none of your other devices answers for this topic",
            "このトピックについて、ほかのどの端末からも応答がありません";
    }
}
