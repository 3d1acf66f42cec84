// The servers at which a mailbox's files wait. They must be named before a press lets the node contact them.
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { hostOf } from "../../domain/mailbox";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import type { FileServersView, FileServerView, TopicId } from "../../ipc/bindings";
import { answerFileServers } from "../../stores/private/mailbox";
import { Failure, useMoment } from "./Failure";

/** What a yes to a mailbox also means for files. Draws nothing without servers. */
export function FileServersNamed({ urls }: { urls: readonly string[] | null | undefined }) {
  const p = useText().mailbox.files;
  if (urls == null || urls.length === 0) return null;
  return (
    <p>
      <Told text={p.named(urls.map((url) => isolated(hostOf(url))))} />
    </p>
  );
}

type Props = { topic: TopicId; files: FileServersView; onAnswered: () => void };

function useAnswer({ topic, onAnswered }: Props) {
  const { isBusy, error, ask } = useAsking();
  const answer = (isAccepted: boolean) =>
    void ask(async () => {
      await answerFileServers(topic, isAccepted);
      onAnswered();
    });
  return { isBusy, error, answer };
}

/** Asks a user whose mailbox is older than its file servers. The answer holds for all topics. */
export function FileQuestion(props: Props) {
  const p = useText().mailbox;
  const { isBusy, error, answer } = useAnswer(props);
  return (
    <section className="timeline-notice mailbox-proposal" aria-label={p.files.title}>
      <Notice kind="info">
        <FileServersNamed urls={props.files.servers.map(({ url }) => url)} />
        <div className="notice-actions">
          <Button size="small" look="main" aria-busy={isBusy} onClick={() => answer(true)}>
            {p.proposal.accept}
          </Button>
          <Button size="small" onClick={() => answer(false)}>
            {p.proposal.decline}
          </Button>
        </div>
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </section>
  );
}

/** On the mailbox's page: what each server last did, and the way to change the answer. */
export function FileServers(props: Props) {
  const p = useText().mailbox.files;
  const { isBusy, error, answer } = useAnswer(props);
  const { servers, is_accepted } = props.files;
  if (servers.length === 0) return null;
  const isUsed = is_accepted === true;
  return (
    <>
      <h3 className="setting-label dialog-remark">{p.title}</h3>
      {isUsed ? (
        <ul className="mailbox-servers" aria-label={p.title}>
          {servers.map((server) => (
            <FileServer key={server.url} server={server} />
          ))}
        </ul>
      ) : (
        <FileServersNamed urls={servers.map(({ url }) => url)} />
      )}
      <div className="device-buttons">
        <Button size="small" aria-busy={isBusy} onClick={() => answer(!isUsed)}>
          {isUsed ? p.stop : p.use}
        </Button>
      </div>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}

function FileServer({ server: { url, worked_at, failure } }: { server: FileServerView }) {
  const p = useText().mailbox.files;
  const when = useMoment();
  const status = worked_at === null ? "not-used" : "done";
  return (
    <li>
      <StatusIcon kind={failure === null ? status : "broken"} />
      <div className="grow">
        <p className="mailbox-host">{hostOf(url)}</p>
        {failure === null ? (
          <p className="person-how">
            {worked_at === null ? p.unused : p.workedAt(when(worked_at))}
          </p>
        ) : (
          <Failure error={failure.error} when={when(failure.at)} />
        )}
      </div>
    </li>
  );
}
