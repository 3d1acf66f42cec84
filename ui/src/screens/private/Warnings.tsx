// What the members of a private topic should look into.
import { Notice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { useText, type Text } from "../../i18n";
import type { MemberWarning } from "../../ipc/bindings";
import { useRosterOf } from "../../stores/roster";
import { called } from "./usePersons";

export function Warnings({ topic }: { topic: string }) {
  const t = useText();
  const texts = (useRosterOf(topic)?.warnings ?? []).map((warning) => textOf(warning, t));
  return [...new Set(texts)].map((text) => (
    <div key={text} className="timeline-notice">
      <Notice kind="warn">
        <Told text={text} />
      </Notice>
    </div>
  ));
}

function textOf(warning: MemberWarning, t: Text): string {
  const p = t.private.warnings;
  switch (warning.what) {
    case "over_quota":
      return p.overQuota(called(warning.member, t));
    case "invite_reused":
      return p.inviteReused(warning.members.map((member) => called(member, t)));
    case "stranger":
      return p.stranger;
  }
}
