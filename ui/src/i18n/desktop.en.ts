// What the window says about the desktop around it, in English: notifications, closing, and a
// forgotten passphrase.
export const desktopEn = {
  notificationText: "Show the text in notifications",
  notificationTextHelp: "People who see your screen can read it, perhaps also while it is locked.",
  typing: "Typing indicators",
  typingHelp:
    "In private topics and direct messages. If it is off, you do not see others type either.",
  showEntries: "Always show the key-value store",
  showEntriesHelp: "Otherwise a topic offers it only when it has a value.",
  closing: {
    title: "Keep kukuri running?",
    why: "No server keeps your messages. They come and go only while kukuri runs.",
    inTray: "kukuri can stay in the tray and tell you when somebody writes.",
    noTray: "This desktop has no tray. Minimise the window to keep receiving messages.",
    later: "kukuri asks only once. You can change it in Settings, under Notifications.",
    once: "kukuri asks only once. From now on, closing the window quits it.",
    keepRunning: "Keep running",
    minimize: "Minimise",
    quit: "Quit kukuri",
    failed: "Could not close the window",
  },
  forgot: {
    open: "I forgot the passphrase",
    title: "Start over on this device?",
    noReset: "Nobody can reset the passphrase, and your key does not open without it.",
    deletes: "Starting over deletes your key, your messages and your topics on this device.",
    returns:
      "With a backup, another device of yours or a copy of your key, you can then get your account back.",
    newcomer:
      "Otherwise you start with a new account, and need new invites to your private topics.",
    do: "Erase and start over",
  },
  keyFile: "Your key goes into an encrypted file",
  keyFileMore: "Choose a passphrase for it.",
};
