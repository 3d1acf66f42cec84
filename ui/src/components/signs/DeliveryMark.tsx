// Who has an own post: a ring waits, a ring with a dot is in the mailbox, a ring with a check has reached
// somebody, a filled circle everybody.
import { markOf, type Mark } from "../../domain/delivery";
import { useLanguage, useText, type Text } from "../../i18n";
import { withUnconfirmed } from "../../i18n/unconfirmed";
import type { DeliveryView, Language } from "../../ipc/bindings";

export const deliveryWords = (delivery: DeliveryView, t: Text, language: Language): string =>
  withUnconfirmed(reachWords(delivery, t), delivery.files_unconfirmed_since, t, language);

function reachWords(delivery: DeliveryView, t: Text): string {
  const c = t.conversation;
  const { reach, confirmed, people } = delivery;
  if (markOf(delivery) === "mailbox") return t.mailbox.delivery.mark;
  if (delivery.is_on_own_device === true) return c.onOwnDevice;
  if (reach !== "somebody") return reach === "waiting" ? c.waiting : c.everybodyHasIt;
  return confirmed === null || people === null ? c.somebodyHasIt : c.someHaveIt(confirmed, people);
}

/** Draws nothing without a delivery: only the device that wrote a post knows who has it. */
export function DeliveryMark({ delivery }: { delivery: DeliveryView | undefined }) {
  const t = useText();
  const language = useLanguage();
  if (delivery === undefined) return null;
  return <ReachSign reach={markOf(delivery)} label={deliveryWords(delivery, t, language)} />;
}

export function ReachSign({ reach, label }: { reach: Mark; label: string }) {
  return (
    <svg
      className={`reach reach-${reach}`}
      width="14"
      height="14"
      viewBox="0 0 14 14"
      role="img"
      aria-label={label}
    >
      <circle cx="7" cy="7" r="5.6" />
      {reach === "mailbox" ? <circle className="reach-dot" cx="7" cy="7" r="2.4" /> : null}
      {reach === "somebody" || reach === "everybody" ? <path d="M4.5 7.2l1.7 1.7l3.3-3.5" /> : null}
    </svg>
  );
}
