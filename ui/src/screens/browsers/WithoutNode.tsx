// A page that was opened while its node is away, in a browser that has kept no posts.
import { Button } from "../../components/Button";
import { Outbox } from "../../components/Outbox";
import { useText } from "../../i18n";
import { useDrafts } from "../../stores/writing/drafts";
import { useLink } from "../../stores/app/link";
import { useOutbox } from "../../stores/writing/outbox";
import { Gate } from "./Gate";
import { useWhyAway } from "./NodeNotice";
import { SignOut } from "./SignOut";

export function WithoutNode() {
  const t = useText().browsers.away;
  const { title, why } = useWhyAway();
  const tryNow = useLink((store) => store.tryNow);
  const waiting = useOutbox((store) => store.messages);
  const drafts = Object.entries(useDrafts((store) => store.texts));
  return (
    <Gate title={title}>
      <p role="alert">{why}</p>
      <Button size="large" onClick={tryNow}>
        {t.tryNow}
      </Button>
      {waiting.length === 0 ? null : (
        <section className="gate-kept">
          <h2 className="section-title">{t.waiting}</h2>
          <Outbox messages={waiting} />
        </section>
      )}
      {drafts.length === 0 ? null : (
        <section className="gate-kept">
          <h2 className="section-title">{t.drafts}</h2>
          {drafts.map(([key, text]) => (
            <p key={key} className="gate-draft selectable" dir="auto">
              {text}
            </p>
          ))}
        </section>
      )}
      <SignOut />
    </Gate>
  );
}
