// The number beside the inbox.
import { countNew, useInbox } from "../../stores/inbox";
import { useRequests } from "../../stores/requests";

/** New items, and open requests of known people. */
export function useInboxCount(): number {
  const asked = useRequests((store) => store.requests.filter((one) => one.is_known).length);
  return useInbox(countNew) + asked;
}
