// The sheet of keys.
import { Dialog } from "../../components/Dialog";
import { useText } from "../../i18n";
import { useSettings } from "../../stores/app/settings";

export function Shortcuts({ onClose }: { onClose: () => void }) {
  const t = useText();
  const k = t.keys;
  const enterPosts = useSettings((store) => store.settings.enter_posts);
  const rows: readonly (readonly [string, string])[] = [
    ["Ctrl K", k.goTo],
    ["Ctrl N", k.join],
    ["Ctrl I", k.invite],
    ["Ctrl F", k.searchHere],
    ["Ctrl Shift F", k.searchEverywhere],
    ["Alt Home", k.home],
    ["Ctrl J", k.inbox],
    ["Ctrl B", k.bookmarks],
    ["Alt ↑ ↓", k.neighbours],
    ["Alt Shift ↑ ↓", k.unreadNeighbours],
    ["Ctrl 1–9", k.numbered],
    ["Alt 1, 2, 3", k.tabs],
    ["Ctrl M", k.panel],
    ["Ctrl \\", k.list],
    ["Tab, Shift Tab", k.regions],
    ["J K / ↓ ↑", k.posts],
    ["R, E, T, B, I", k.postActions],
    ["Enter", k.openPost],
    ["F2, Delete", k.entryActions],
    ["/", k.entryFilter],
    ["Esc", k.escape],
    [enterPosts ? "Enter" : "Ctrl Enter", k.post],
    [enterPosts ? "Shift Enter" : "Enter", k.newLine],
    ["Ctrl E", k.emoji],
    ["Ctrl U", t.files.attach],
    ["↑", k.lastOwn],
    ["Ctrl ,", k.settings],
    ["Ctrl + - 0", k.textSize],
    ["F1", k.sheet],
  ];
  return (
    <Dialog title={t.shortcutsTitle} onClose={onClose}>
      <dl className="keys">
        {rows.map(([keys, does]) => (
          <div key={does} className="keys-row">
            <dt>
              <kbd>{keys}</kbd>
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
