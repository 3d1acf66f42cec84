// In place of the composer, in a private topic that this device is not in: why, and what can be done.
import { Button } from "../../components/Button";
import { Details } from "../../components/Details";
import { OnComputer } from "../../components/OnComputer";
import { useRead } from "../../components/useRead";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { hasOwnerKey, useLeftTopic } from "../../stores/topics/left";
import { useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";

export function NotIn({ topic }: { topic: TopicView }) {
  const p = useText().private;
  const { id, standing } = topic;
  const isLeft = useLeftTopic(id) !== undefined;
  const access = useRosterOf(id)?.access;
  // After a failure there is only no button to return.
  const { value: isOwner } = useRead(hasOwnerKey, [id], { after: [isLeft] });
  // Only the roster tells a removed device from a removed person.
  const isKnown = access === null || access === "out";
  const sentence = isLeft
    ? p.standing.left
    : access === "device_removed"
      ? p.standing.deviceRemoved
      : isKnown
        ? p.standing[standing === "left" ? "left" : "out"]
        : p.standing.notIn;
  const open = (kind: "erase" | "return") => () => {
    useView.getState().setOverlay({ kind, topic: id });
  };
  return (
    <div className="timeline-over" data-arrows="4">
      <p>{sentence}</p>
      {ipc.can("topic.erase") ? (
        <div className="device-buttons">
          {isOwner === true ? (
            <Button size="small" onClick={open("return")}>
              {p.return.do}
            </Button>
          ) : null}
          <Button size="small" onClick={open("erase")}>
            {p.erase.open}
          </Button>
        </div>
      ) : (
        <Details label={isOwner === true ? p.erase.howOrReturn : p.erase.how}>
          <OnComputer command={`topic erase id:${id}`}>{p.erase.onComputer}</OnComputer>
          {isOwner === true ? (
            <OnComputer command={`topic owner id:${id} --return`}>{p.return.onComputer}</OnComputer>
          ) : null}
        </Details>
      )}
    </div>
  );
}
