// The devices of a topic, each with the way to it: all member devices of a private topic, and the
// connected ones of a public topic.
import { useId } from "react";
import { Laptop } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Name } from "../../components/Name";
import { Path } from "../../components/signs/Path";
import { shortId } from "../../domain/names";
import { clock, duration, moment, shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { AuthorView, DeviceView, PeerView, TopicView } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { usePresence } from "../../stores/people/presence";
import { useRosterOf } from "../../stores/private/roster";

/** A neighbour that the log does not name has no `device`, and an absent member no `peer`. */
type Row = { id: string; author: AuthorView | null; device?: DeviceView; peer?: PeerView };

/** With `hasDetails`, it names the path to each device and its round trip. */
type DeviceListProps = { topic: TopicView; peers: readonly PeerView[]; hasDetails: boolean };

export function DeviceList({ topic, peers, hasDetails }: DeviceListProps) {
  const t = useText();
  const heading = useId();
  const members = useRosterOf(topic.id)?.members ?? [];
  const listed = members.flatMap(({ author, devices }) =>
    devices.map((device): Row => {
      const id = device.peer_id;
      const peer = peers.find((one) => one.id === id);
      return peer === undefined ? { id, author, device } : { id, author, device, peer };
    }),
  );
  // By when they came, so that no row moves while somebody reads it.
  const others = peers
    .filter((peer) => !listed.some((row) => row.id === peer.id))
    .sort((a, b) => a.connected_at.localeCompare(b.connected_at))
    .map((peer): Row => ({ id: peer.id, author: peer.author, peer }));
  const rows = [...listed, ...others];
  if (rows.length === 0) return null;
  return (
    <section className="routes" aria-labelledby={heading}>
      <h3 id={heading}>{t.connectionView.devices}</h3>
      <ul>
        {rows.map((row) => (
          <DeviceRow
            key={`${row.author?.pubkey ?? ""} ${row.id}`}
            {...row}
            hasDetails={hasDetails}
            lastInStep={topic.out_of_step?.find(({ peer }) => peer === row.id)?.last}
          />
        ))}
      </ul>
      {hasDetails && peers.some((peer) => peer.path === "relay") ? (
        <p className="route-remark">{t.relayMeans}</p>
      ) : null}
    </section>
  );
}

/** `lastInStep` is set for a device that is no longer known to have the same posts. */
type DeviceRowProps = Row & { lastInStep: string | undefined; hasDetails: boolean };

function DeviceRow({ id, author, device, peer, lastInStep, hasDetails }: DeviceRowProps) {
  const t = useText();
  const language = useLanguage();
  const isThis = useApp(({ state }) => state.stage === "ready" && state.status.peer_id === id);
  const isOnline = usePresence((store) => store.devices.has(id));
  const now = Date.now();
  const seen = device?.last_seen ?? null;
  const isOffline = !isThis && !isOnline && peer === undefined;
  const state = (): string => {
    if (isThis) return t.private.thisDevice;
    if (peer && !hasDetails) return t.connectionView.connected;
    if (peer) return t.foundBy[peer.found_by](clock(Date.parse(peer.connected_at), language));
    if (isOnline) return t.connectionView.throughOthers;
    const at = seen === null ? null : moment(Date.parse(seen), now, language);
    return t.private.lastHere(t.frame.offline(null), at);
  };
  return (
    <li className="route">
      {author === null ? (
        <span className="route-device">
          <Laptop size={16} strokeWidth={1.75} aria-hidden="true" />
        </span>
      ) : (
        <Avatar pubkey={author.pubkey} size={32} />
      )}
      <div className="grow">
        <p className="route-name">
          {author === null ? t.aDevice : <Name author={author} />}
          <span className="key">{shortId(id)}</span>
        </p>
        <p className="route-remark">{state()}</p>
        {lastInStep === undefined ? null : (
          <p className="route-remark">
            {t.connectionView.lastInStep(
              shortDay(Date.parse(lastInStep), now, language),
              clock(Date.parse(lastInStep), language),
            )}
          </p>
        )}
        {isOffline && seen !== null && device?.secret_since === null ? (
          <p className="route-remark">{t.private.getsKey}</p>
        ) : null}
      </div>
      {peer === undefined || !hasDetails ? null : (
        <p className="route-path">
          <Path kind={peer.path} />
          <span>{t.paths[peer.path]}</span>
          <span className="route-time">{peer.rtt_ms === null ? "–" : duration(peer.rtt_ms)}</span>
        </p>
      )}
    </li>
  );
}
