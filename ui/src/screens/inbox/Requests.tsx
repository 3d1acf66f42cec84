// Requests of others above the inbox: who asks, what both share, and two answers. Those of strangers are
// folded, so that nobody can fill the panel.
import { useState } from "react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { Name } from "../../components/Name";
import { AuthorKey } from "../../components/post/AuthorKey";
import { givenName, isolated, nameOf } from "../../domain/names";
import { clock } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { RequestView } from "../../ipc/bindings";
import {
  acceptAnew,
  acceptRequest,
  declineRequest,
  useRequests,
} from "../../stores/private/requests";
import { useTopicName, useTopics } from "../../stores/topics/topics";
import { SafetyWords } from "../private/SafetyWords";
import { FirstText } from "./FirstText";

export function Requests() {
  const t = useText();
  const requests = useRequests((store) => store.requests);
  const [isUnfolded, setUnfolded] = useState(false);
  const shown = requests.filter(
    (request) => request.is_known || request.anew_words !== null || isUnfolded,
  );
  const folded = requests.length - shown.length;
  if (requests.length === 0) return null;
  return (
    <>
      <ul aria-label={t.inbox.filters.request}>
        {shown.map((request) => (
          <Request key={request.id} request={request} />
        ))}
      </ul>
      {folded === 0 ? null : (
        <button
          type="button"
          className="inbox-folded"
          onClick={() => {
            setUnfolded(true);
          }}
        >
          {t.inbox.strangers(folded)}
        </button>
      )}
    </>
  );
}

function Request({ request }: { request: RequestView }) {
  const t = useText();
  const language = useLanguage();
  const { by, at, invited_to, anew_words } = request;
  const topic = useTopicName(request.topic_id) || request.topic;
  const isThroughTalk = useTopics(({ topics }) =>
    topics.some(({ id, talk }) => id === request.topic_id && talk !== undefined),
  );
  const name = isolated(nameOf(by));
  const [asks, means, verb] =
    anew_words !== null
      ? [t.inbox.asksAnew, t.inbox.anewMeans(name), t.inbox.beginAnew]
      : invited_to === null
        ? [t.inbox.asksToTalk, t.inbox.bothIn(isolated(topic)), t.inbox.accept]
        : [
            t.inbox.invitesYou,
            t.inbox.toTopic(
              givenName(request.invited_to_title) ?? isolated(invited_to),
              isThroughTalk ? null : isolated(topic),
            ),
            t.inbox.join,
          ];
  const hides = anew_words !== null ? "one" : invited_to === null ? "all" : "invites";
  const accept = anew_words === null ? acceptRequest : acceptAnew;
  return (
    <li className="inbox-item inbox-request">
      <Avatar pubkey={by.pubkey} size={28} />
      <div className="inbox-body">
        <p className="inbox-head">
          <span className="grow">
            <Name author={by} /> <AuthorKey author={by} topic={request.topic_id} /> {asks}
          </span>
          <time dateTime={at}>{clock(Date.parse(at), language)}</time>
        </p>
        {request.lines?.map((line) => (
          <p key={`${line.author.pubkey} ${line.at}`}>
            {line.author.pubkey === by.pubkey ? null : t.frame.lineBy(t.frame.you)}
            <FirstText message={line} />
          </p>
        ))}
        <p>{means}</p>
        {anew_words === null ? null : <SafetyWords words={anew_words} />}
        <p className="inbox-answers">
          <Button size="small" onClick={() => void accept(request)}>
            {verb}
          </Button>
          <Button size="small" look="quiet" onClick={() => void declineRequest(request)}>
            {t.inbox.notNow}
          </Button>
          <span className="inbox-quiet">
            {t.inbox.notTold(name)} {t.inbox.hides[hides]}
          </span>
        </p>
      </div>
      <span className="inbox-new" role="img" aria-label={t.inbox.isNew} />
    </li>
  );
}
