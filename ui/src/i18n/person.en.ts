// What the window says on the card of a person, in English. Names come in isolated.
import { grouped } from "../domain/time";

export const personEn = {
  open: (name: string) => `About ${name}`,
  noAbout: "Says nothing about themselves.",
  notRead: "The profile could not be read",
  shares: "Topics that you share",
  sharesNothing: "None of your present topics.",
  mute: "Mute",
  isMuted: "You do not see their posts.",
  aboutLeft: (n: number) => `${grouped(n)} characters left.`,
  aboutTooLong: (n: number) => `Too long: ${grouped(n)} of at most 500 characters.`,
};
