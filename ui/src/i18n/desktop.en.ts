// What the window says about the desktop around it, in English: notifications, closing, and a
// forgotten passphrase.
export const desktopEn = {
  notificationText: "Show the text in notifications",
  notificationTextHelp: "People who see your screen can read it, perhaps also while it is locked.",
  typing: "Show and send typing",
  typingHelp:
    "In private topics and talks, on this device. If it is off, you do not see others type either.",
  showEntries: "Always show Entries",
  showEntriesHelp: "Otherwise a topic offers Entries only when it has one.",
  closing: {
    title: "Keep kukuri running?",
    why: "No server keeps your posts. They come and go only while kukuri runs.",
    inTray: "kukuri can stay in the tray and tell you when somebody writes.",
    noTray: "This desktop has no tray. Minimise the window to stay within reach.",
    later: "kukuri asks only once. You can change it in Settings, under Notifications.",
    once: "kukuri asks only once. From now on, closing the window ends it.",
    keepRunning: "Keep running",
    minimize: "Minimise",
    quit: "Quit kukuri",
    failed: "The window was not closed",
  },
  forgot: {
    open: "I forgot the passphrase",
    title: "Start over on this device?",
    noReset: "Nobody can reset the passphrase, and your key does not open without it.",
    deletes: "Starting over deletes your key, your posts and your topics on this device.",
    returns:
      "With a backup, another device of yours or a copy of your key, you then come back under your name.",
    newcomer: "Otherwise you begin as a new person, and need new invites to your private topics.",
    do: "Erase and start over",
  },
  keyFile: "Your key goes into a sealed file",
  keyFileMore: "Choose the passphrase that seals it.",
};
