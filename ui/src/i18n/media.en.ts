// What the page says about video, sound and voice messages, in English.
export const mediaEn = {
  play: "Play",
  pause: "Pause",
  cancel: "Stop loading",
  position: "Position",
  fast: "1.5 times the speed",
  playGif: "Play the GIF",
  noCodec: "This computer lacks the codec to play it here. Another app may have it.",
  noCodecInBrowser: "This browser cannot play this format. Another app may.",
  onlySound: "Only the sound plays here.",
  voice: "Voice message",
  record: "Record a voice message",
  stop: "Stop recording",
  discard: "Discard the recording",
  send: "Send the voice message",
  microphoneRefused:
    "kukuri is not allowed to use the microphone. Allow it in your browser or system settings.",
  noMicrophone: "No working microphone was found.",
};
