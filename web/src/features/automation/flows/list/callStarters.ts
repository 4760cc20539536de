import paymentIcon from "icons/credit-card.svg";
import menuIcon from "icons/grid-3x3-gap.svg";
import secureIcon from "icons/lock.svg";
import botIcon from "icons/robot.svg";
import identifyIcon from "icons/shield-lock.svg";
import outboundIcon from "icons/telephone-outbound.svg";
import type { Step } from "../model/document";

const welcome = { id: "welcome", type: "say", text: "Thank you for calling." };
const goodbye = [
  { id: "goodbye", type: "say", text: "Thank you for your call. Goodbye." },
  { id: "hang-up", type: "end" },
];
const toAgent = [
  { id: "hand-over", type: "say", text: "Please hold while we connect you." },
  { id: "to-agent", type: "transfer" },
];

/** A start counts as a failure until a success follows, so the paths that fail need no step of their own. */
const outcome = (id: string, name: string, result: string) => ({ id, type: "outcome", name, result });

const verify = {
  id: "authenticate",
  type: "authenticate",
  note: "Needs Verify: by default only verified callers can pay.",
};

const phoneMenu: Step[] = [
  welcome,
  {
    id: "main-menu",
    type: "menu",
    text: "How can we help?",
    options: [
      { label: "A callback", next: "book-call" },
      { label: "Voicemail", next: "take-message" },
      { label: "An agent", next: "hand-over" },
    ],
    invalid: "hand-over",
  },
  { id: "book-call", type: "callback", number: "{{customer.phone}}", failure: "hand-over" },
  { id: "booked", type: "say", text: "We will call you back.", next: "goodbye" },
  { id: "take-message", type: "voicemail", failure: "hand-over" },
  ...goodbye,
  ...toAgent,
];

const identify: Step[] = [
  welcome,
  outcome("begin", "Authentication", "start"),
  { id: "authenticate", type: "authenticate", unidentified: "sorry", optOut: "hand-over" },
  outcome("authenticated", "Authentication", "success"),
  ...toAgent,
  { id: "sorry", type: "say", text: "We could not confirm your details. An agent will help you." },
  { id: "to-help", type: "transfer" },
];

const payment: Step[] = [
  welcome,
  outcome("begin", "Payment", "start"),
  { ...verify, unidentified: "hand-over" },
  { id: "pay", type: "payment", reference: "{{conversation.attributes.customerIdentifier}}", failure: "hand-over" },
  outcome("paid", "Payment", "success"),
  ...goodbye,
  ...toAgent,
];

const securePayment: Step[] = [
  { ...verify, unidentified: "return" },
  { id: "pay", type: "payment", amount: "{{amount}}", reference: "{{reference}}", failure: "return" },
  { id: "return", type: "say", text: "We are connecting you with your agent again." },
  { id: "done", type: "end" },
];

const voicebot: Step[] = [
  welcome,
  outcome("begin", "Self-service", "start"),
  { id: "bot", type: "bot", saveAs: "request", agent: "hand-over", timeout: "hand-over" },
  outcome("served", "Self-service", "success"),
  ...goodbye,
  ...toAgent,
];

const outbound: Step[] = [
  { id: "message", type: "say", text: "Hello, this is an automated call.", note: "Add who calls, and why." },
  {
    id: "keys",
    type: "menu",
    text: "Press 2 to connect to a live agent. Press 9 to opt out of future calls.",
    options: [
      { label: "2", next: "connect" },
      { label: "9", next: "opt-out" },
    ],
    invalid: "goodbye",
    timeout: "goodbye",
  },
  { id: "connect", type: "forward", failure: "sorry" },
  { id: "opt-out", type: "optOut", failure: "sorry" },
  { id: "opted-out", type: "say", text: "You will get no more of these calls.", next: "goodbye" },
  { id: "sorry", type: "say", text: "Sorry, that did not work. Please call us back." },
  { id: "goodbye", type: "say", text: "Goodbye." },
  { id: "hang-up", type: "end" },
];

export const callStarters = [
  { id: "phoneMenu", icon: menuIcon, steps: phoneMenu },
  { id: "identify", icon: identifyIcon, steps: identify },
  { id: "payment", icon: paymentIcon, steps: payment },
  { id: "securePayment", icon: secureIcon, steps: securePayment, inputs: ["amount", "reference"] },
  { id: "voicebot", icon: botIcon, steps: voicebot },
  { id: "outbound", icon: outboundIcon, steps: outbound },
] as const;
