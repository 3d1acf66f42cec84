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
        AddedByOtherDevice => Refused,
            "only the device that added it can remove it",
            "この端末を外せるのは、それを追加した端末だけです",
            remedy = TalkRemedy::UseAnotherDevice;
        OwnDevice => Refused,
            "this is the device that you are using",
            "これは今使っている端末です",
            remedy = TalkRemedy::UseAnotherDevice;
        DevicesSilent => Network,
            "none of your other devices answers for this topic",
            "このトピックについて、ほかのどの端末からも応答がありません";
    }
}
