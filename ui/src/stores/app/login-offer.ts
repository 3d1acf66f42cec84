// Whether the desktop app offers to start when the user logs in. It does from the first private topic until they answer.
import { create } from "zustand";
import { useSettings } from "./settings";
import { keep, kept } from "./storage";

const KEY = "login-offer";

type Stage = "early" | "due" | "answered";

const isStage = (value: unknown): value is Stage => value === "due" || value === "answered";

export const useLoginOffer = create<{ stage: Stage }>(() => ({
  stage: kept(KEY, isStage, "early"),
}));

function moveTo(stage: Stage): void {
  keep(KEY, stage);
  useLoginOffer.setState({ stage });
}

/** Called for each private topic that the user makes or joins. A browser has no such setting. */
export function offerStartAtLogin(): void {
  const canOffer = useSettings.getState().settings.start_at_login === false;
  if (canOffer && useLoginOffer.getState().stage === "early") moveTo("due");
}

export const endLoginOffer = (): void => moveTo("answered");
