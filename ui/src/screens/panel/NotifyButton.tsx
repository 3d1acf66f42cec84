// Chooses which posts of a topic notify.
import { useState } from "react";
import { Bell, BellOff } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { NotifyLevel, TopicView } from "../../ipc/bindings";
import { useIsPhone } from "../../stores/app/device";
import { muteTopic, notifyLevelOf, setNotifyLevel } from "../../stores/topics/preferences";
import { useArrangement } from "../../stores/topics/arrangement";
import { muteItem } from "../shell/topicMenu";

const LEVELS: readonly NotifyLevel[] = ["all", "mine", "none"];

async function choose(topic: string, level: NotifyLevel): Promise<void> {
  await setNotifyLevel(topic, level);
  // A muted topic never notifies.
  if (level !== "none" && useArrangement.getState().muted.includes(topic))
    await muteTopic(topic, false);
}

export function NotifyButton({ topic }: { topic: TopicView }) {
  const t = useText();
  const level = useArrangement((arrangement) => notifyLevelOf(topic, arrangement));
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const Icon = level === "none" ? BellOff : Bell;
  const isPhone = useIsPhone();
  const label = level === "none" ? t.frame.silent : t.frame.notify;
  const opener = {
    "aria-haspopup": "menu",
    "aria-expanded": menuAt !== null,
    onClick: (event: React.MouseEvent) => {
      const { left, bottom } = event.currentTarget.getBoundingClientRect();
      setMenuAt({ ...pointOf(event), x: left, y: bottom });
    },
  } as const;
  return (
    <>
      {isPhone ? (
        <IconButton icon={Icon} label={label} {...opener} />
      ) : (
        <Button icon={<Icon size={14} strokeWidth={2} aria-hidden="true" />} {...opener}>
          {label}
        </Button>
      )}
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={t.notices.of(isolated(titleOf(topic)))}
          items={[
            ...LEVELS.map((one) => ({
              key: one,
              label: t.notices.kinds[one],
              isChecked: one === level,
              run: () => void choose(topic.id, one),
            })),
            muteItem(topic, t),
          ]}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </>
  );
}
