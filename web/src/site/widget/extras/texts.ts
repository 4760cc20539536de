/** The texts of widget-extras.js. */
export const texts = {
  mute: "Turn sound off",
  unmute: "Turn sound on",
  downloadTranscript: "Download transcript",
  transcriptFile: (name: string): string => `File: ${name}`,
  transcriptGap: (count: number): string => `[${count} ${count === 1 ? "message is" : "messages are"} missing here]`,
  mailReplies: "Get replies by email",
  mailHint: "We will email you the replies that you have not read here.",
  mailAddress: "Email address",
  sendLink: "Confirm",
  linkSent: (address: string): string => `We have sent a link to ${address}. Open it to confirm your address.`,
  closeMailForm: "Close email form",
  ratingQuestion: "How did we do?",
  scores: ["1 of 5: very poor", "2 of 5: poor", "3 of 5: fair", "4 of 5: good", "5 of 5: excellent"],
  comment: "Add a comment (optional)",
  sendComment: "Submit",
  ratingThanks: "Thank you for your feedback.",
};
