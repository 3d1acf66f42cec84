// What a browser says about its way to the computer from anywhere, and about the posts that it keeps, in English.

export const anywhereEn = {
  question: {
    title: "Is this code from your own computer?",
    why: "Go on only if you have just shown it there yourself. With somebody else’s code, they could read all that you write or share here.",
    yes: "Yes, it is from my computer",
    no: "No, somebody sent it to me",
  },
  trust: (host: string) =>
    `The app comes from ${host}. Whoever controls that address could read and write as you.`,
  install: {
    title: "Add kukuri to your Home Screen",
    why: "Only there can it notify you.",
    steps: [
      "Press “Copy code”.",
      "Choose Share, then “Add to Home Screen”.",
      "Open kukuri there, and press “Paste code”.",
    ],
    copy: "Copy code",
    copied: "Code copied",
    skip: "Stay in this browser",
  },
  invited: {
    title: "You are invited to a private topic",
    steps: [
      "Copy the invite.",
      "In your kukuri, press the pencil.",
      "Choose “Use an invite”, and paste it.",
    ],
    copy: "Copy invite",
    needsKukuri: "No kukuri yet? It needs a computer. Ask the person who invited you.",
  },
  paste: {
    how: "On your computer, choose “Use kukuri on your phone”, and scan the code with the camera. If you have copied a code, paste it here.",
    do: "Paste code",
    field: "Paste the code here",
    noCode: "This is no code from your computer. Scan it again, and copy all of it.",
  },
  tryAgain: "Try again",
  otherCode: "Use another code",
  refused: {
    title: "This code is from another computer",
    why: "You are already signed in, so it was not used. If somebody sent it to you, ignore it. To change computers, first sign out in the settings, under “This browser”.",
    back: "Back to kukuri",
  },
  stillListed:
    "Everything here is erased. Your computer did not confirm it, so remove this browser from its list too.",
  failures: {
    offline: {
      title: "You are offline",
      why: "Check your Wi-Fi or mobile data.",
    },
    no_relay: {
      title: "Could not reach a relay",
      why: "A relay connects you to your computer. This network may block it, or it may be down.",
    },
    no_answer: {
      title: "Your computer does not answer",
      why: "It may be asleep or offline, or kukuri may not be running there.",
    },
    node_too_old: {
      title: "Update kukuri on the computer",
      why: "This app is newer than the kukuri there.",
    },
    page_too_old: {
      title: "This app is too old for your computer",
      why: "Run “kukuri web site” there, and upload its files to this address again. Nothing here is lost.",
    },
  },
  keep: {
    label: "Keep the latest messages in this browser",
    help: "You can then read them while your computer cannot be reached. Switch it off on a shared computer.",
  },
};
