// A public topic that has reached a limit.
export const limitsEn = {
  flooded: "Too much came at once: new messages cannot arrive for up to 20 minutes",
  floodedOutside: "Too much came at once: newcomers’ messages cannot arrive for up to 20 minutes",
  full: "This topic is full: messages arrive, but new names and values do not",
  fullOutside: "This topic is full: messages arrive, but newcomers’ names and new values do not",
  advice:
    "To make room, raise storage.topic_bytes_max in kukuri’s configuration. Strangers cannot fill a private topic.",
};
