// Lists who has an own post and its files, and since when.
import { hasRead } from "../../domain/delivery";
import { filesOf } from "../../domain/files";
import { isolated, nameOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { whyFilesStay } from "../../i18n/mailboxFiles";
import * as ipc from "../../ipc";
import type { DeliveryView, PostView, RecipientView } from "../../ipc/bindings";
import { useHasNamesake } from "../../stores/people/contacts";
import { useWhereabouts, useReadMarks } from "../../stores/people/presence";
import { useTopic } from "../../stores/topics/topics";
import { Avatar } from "../Avatar";
import { Name, NameKey } from "../Name";
import { Popover } from "../Popover";
import { deliveryWords, ReachSign } from "../signs/DeliveryMark";
import { useRead } from "../useRead";

/** People named in the sentence below the list. */
const NAMED_MAX = 3;

type ReceiptsProps = {
  topic: string;
  post: PostView;
  delivery: DeliveryView;
  anchor: Element;
  align: "start" | "end";
  onClose: () => void;
};

/** Reads who has the post, and again whenever its delivery changes. */
export function useRecipients(topic: string, id: string, { confirmed, people }: DeliveryView) {
  const { value, error } = useRead(ipc.receipts, [topic, id], { after: [confirmed, people] });
  return error === null ? (value?.recipients ?? []) : "failed";
}

export function Receipts({ topic, post, delivery, anchor, align, onClose }: ReceiptsProps) {
  const t = useText();
  const c = t.conversation;
  const language = useLanguage();
  const { reach, people } = delivery;
  const recipients = useRecipients(topic, post.event.id, delivery);
  const readers = useReadMarks(topic).filter((mark) => hasRead(mark, post));

  const listed = recipients === "failed" ? [] : recipients;
  const lacking = listed.filter((one) => !one.has_it);
  const isInMailbox = delivery.is_in_mailbox === true && reach !== "everybody";
  const missing = useTopic(topic)?.mailbox?.missing ?? [];
  const fromMembers = (some: readonly RecipientView[]) => {
    const names = some.slice(0, NAMED_MAX).map((one) => isolated(nameOf(one.author)));
    return names.length === 0 ? null : c.getsItFromAny(names, some.length - names.length);
  };
  const remark = (): string | null => {
    if (recipients === "failed") return c.holdersUnknown;
    if (isInMailbox) {
      const isMissing = ({ author }: RecipientView) =>
        missing.some(({ pubkey }) => pubkey === author.pubkey);
      return fromMembers(lacking.filter(isMissing));
    }
    if (delivery.is_on_own_device === true && people !== 0) return c.whyWaiting.ownDevice;
    if (people === null) return reach === "waiting" ? c.whyWaiting.public : c.passedOn;
    if (people === 0) return c.nobodyElse;
    if (reach === "waiting") return c.whyWaiting[people === 1 ? "talk" : "private"];
    return fromMembers(lacking);
  };
  const inMailbox = () => {
    const { waits, waitsWithoutFiles } = t.mailbox.delivery;
    const isWhole = filesOf(post).length === 0 || delivery.files === "in_mailbox";
    return isWhole ? waits : waitsWithoutFiles(whyFilesStay(post, t));
  };
  return (
    <Popover
      anchor={anchor}
      align={align}
      label={c.whoHasIt}
      className="receipts"
      onClose={onClose}
    >
      <p className="receipts-title">{deliveryWords(delivery, t, language)}</p>
      {listed.length === 0 ? null : (
        <ul>
          {listed.map((recipient) => (
            <Recipient
              key={recipient.author.pubkey}
              recipient={recipient}
              isRead={readers.some((mark) => mark.person === recipient.author.pubkey)}
            />
          ))}
        </ul>
      )}
      <p className="receipts-remark">
        {isInMailbox ? `${inMailbox()} ` : null}
        {remark()}
      </p>
    </Popover>
  );
}

type RecipientProps = { recipient: RecipientView; isRead: boolean };

function Recipient({ recipient: { author, has_it, at }, isRead }: RecipientProps) {
  const { conversation: c, frame, reading } = useText();
  const language = useLanguage();
  const where = useWhereabouts(author.pubkey);
  const state = where === "offline" ? frame.offline(null) : frame[where];
  const hasNamesake = useHasNamesake(author.pubkey);
  const when = at === null ? null : moment(Date.parse(at), Date.now(), language);
  const time = when === null ? "" : when.isToday ? when.clock : `${when.date} ${when.clock}`;
  return (
    <li>
      <Avatar pubkey={author.pubkey} size={20} />
      <Name author={author} />
      {hasNamesake ? <NameKey author={author} /> : null}
      <span className="receipts-when">{isRead ? reading.read : has_it ? time : state}</span>
      <ReachSign reach={has_it ? "everybody" : "waiting"} label={has_it ? c.hasIt : c.waiting} />
    </li>
  );
}
