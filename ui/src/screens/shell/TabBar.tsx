// The bar at the bottom of a phone: Topics, Home, Inbox and You.
import type { ReactNode } from "react";
import { House, Inbox, MessageCircle } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { badge } from "../../domain/count";
import { LIST, type Page } from "../../domain/route";
import { useText } from "../../i18n";
import type { AuthorView } from "../../ipc/bindings";
import { showPage } from "../../stores/app/history";
import { useView } from "../../stores/app/view";
import { useInboxCount, useListCount } from "./counts";

const ICON = { size: 22, strokeWidth: 1.75, "aria-hidden": true } as const;

export function TabBar({ own }: { own: AuthorView }) {
  const t = useText();
  const current = useView((view) => (view.isInboxOpen ? "inbox" : view.screen));
  const [news, unread] = [useInboxCount(), useListCount()];
  const tab = (name: typeof current, label: string, icon: ReactNode, count = 0) => {
    const page: Page =
      name === "inbox" ? { ...LIST, isInboxOpen: true } : { ...LIST, screen: name };
    return (
      <button
        type="button"
        aria-current={current === name ? "page" : undefined}
        onClick={() => {
          useView.setState({ settingsGroup: null });
          showPage(page);
        }}
      >
        {icon}
        {label}
        {count === 0 ? null : (
          <>
            <span className="list-badge" data-count={badge(count)} aria-hidden />
            <span className="hidden-text">
              {" "}
              {name === "inbox" ? t.inbox.news(count) : t.unreadCount(count)}
            </span>
          </>
        )}
      </button>
    );
  };
  return (
    <nav className="tab-bar" aria-label={t.phone.tabs}>
      {tab("topic", t.topicsArea, <MessageCircle {...ICON} />, unread)}
      {tab("home", t.home.title, <House {...ICON} />)}
      {tab("inbox", t.inbox.title, <Inbox {...ICON} />, news)}
      {tab("settings", t.phone.you, <Avatar pubkey={own.pubkey} size={22} />)}
    </nav>
  );
}
