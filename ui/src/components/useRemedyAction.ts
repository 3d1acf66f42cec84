// The button for a remedy that the window can carry out itself.
import { useText } from "../i18n";
import type { AppError } from "../ipc/bindings";
import { useView } from "../stores/app/view";

type Action = { label: string; run: () => void };

/** The action for the error's remedy; null if its words have to do. */
export function useRemedyAction(error: AppError | null): Action | null {
  const t = useText();
  const view = useView.getState();
  const leavingDialog = (label: string, open: () => void): Action => ({
    label,
    run: () => {
      view.setOverlay(null);
      open();
    },
  });
  switch (error?.remedy?.kind) {
    case "run_checks":
      if (view.topic === null) return null;
      return leavingDialog(t.connection, () => {
        view.openTab("connection");
      });
    case "open_inbox":
      return leavingDialog(t.inbox.title, () => {
        view.setInbox(true);
      });
    case "create_private_topic":
    case "create_another_topic":
    case "send_ticket":
      return leavingDialog(t.start.ways.private, () => {
        view.setOverlay({ kind: "join", as: "private" });
      });
    default:
      return null;
  }
}
