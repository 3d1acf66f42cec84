// What the window says on the card of a person, in English. Names come in isolated.
import { grouped } from "../domain/time";

export const personEn = {
  open: (name: string) => `About ${name}`,
  noAbout: "No description yet.",
  notRead: "Could not load the profile",
  shares: "Topics that you share",
  sharesNothing: "None at the moment.",
  mute: "Mute",
  isMuted: "You do not see their messages.",
  aboutLeft: (n: number) => `${grouped(n)} characters left.`,
  aboutTooLong: (n: number) => `Too long: ${grouped(n)} of at most 500 characters.`,
};
