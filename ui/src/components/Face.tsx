// The picture of a person, with the dot while they are online.
import { useIsOnline } from "../stores/people/presence";
import { Avatar } from "./Avatar";
import { OnlineDot } from "./signs/OnlineDot";

export function Face({ pubkey, size }: { pubkey: string; size: number }) {
  const isOnline = useIsOnline(pubkey);
  return (
    <span className="face">
      <Avatar pubkey={pubkey} size={size} />
      {isOnline ? <OnlineDot /> : null}
    </span>
  );
}
