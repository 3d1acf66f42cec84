// How somebody begins: the first start, the pencil, reading a QR code and accepting an invite. In
// English. Names come in isolated.
export const startEn = {
  purpose: "What comes first?",
  purposeMissing: "Choose one. You can do the others later.",
  purposes: {
    invite: { name: "Join with an invite", help: "A message or a QR code." },
    private: { name: "Start a private topic", help: "For family or friends." },
    public: { name: "Look around", help: "Anyone can read public topics." },
  },

  /** The pencil, and the title of its dialog. */
  pencil: "New message or topic",
  find: "Search for a person or a topic",
  notFound: (words: string) => `No person or topic is called ${words}.`,
  ways: { private: "New private topic", invite: "Use an invite", public: "Public topic" },
  firstMessage: (name: string) => `${name} gets a message request with what you write.`,
  joinPublic: (name: string) => `Join the public topic ${name}`,
  nothingYet: "No topics yet",
  nothingYetMore: "Start a private topic, use an invite, or join a public topic such as global.",

  scan: {
    open: "Scan a QR code",
    stop: "Stop scanning",
    aim: "Point the camera at the QR code.",
    noInvite: "This QR code is not an invite or a link to a topic.",
    refused: "Allow the camera for this page in your browser’s settings, or paste the invite.",
    failed: "Could not use the camera. Paste the invite, or choose a photo of its QR code.",
  },

  accept: {
    from: (name: string) => `The invite says that it is from ${name}.`,
    fromKey: "The invite gives no name. The sender’s account has this public key:",
    why: "If the words differ, do not join: the invite may be fake.",
    seen: "Members will see your name and IP address.",
  },
};
