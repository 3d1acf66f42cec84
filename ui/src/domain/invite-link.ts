// The link that carries an invite to the app's host: `https://HOST/#invite=INVITE`. Browsers send no fragment. Pure.

export const inviteLink = (appUrl: string, invite: string): string => `${appUrl}/#invite=${invite}`;

/** The invite of a fragment. Anybody can have made the link, and its text goes to the clipboard. */
export const inviteInFragment = (hash: string): string | null =>
  /^#invite=(kukuri1[a-z2-7]+)/i.exec(hash)?.[1] ?? null;
