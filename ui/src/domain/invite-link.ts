// The link that carries an invite to the app's host: `https://HOST/#invite=INVITE`. Browsers send no fragment.
// Also reads the message around an invite. Pure.

export const inviteLink = (appUrl: string, invite: string): string => `${appUrl}/#invite=${invite}`;

/** The invite of a fragment. Anybody can have made the link, and its text goes to the clipboard. */
export const inviteInFragment = (hash: string): string | null =>
  /^#invite=(kukuri1[a-z2-7]+)/i.exec(hash)?.[1] ?? null;

/** The first line of the message in which the app hands an invite over, in each language. */
const INVITES = /^[> ]*(.{1,200}?) (?:invites you to “|さんから、kukuri の「)/mu;

/** The name of the sender in a pasted message. Anybody can have written it. */
export const inviterInMessage = (text: string): string | null =>
  INVITES.exec(text.slice(0, 2_000))?.[1] ?? null;
