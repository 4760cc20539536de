import blankIcon from "icons/chat-left-text.svg";
import hoursIcon from "icons/clock.svg";
import visitIcon from "icons/globe2.svg";
import menuIcon from "icons/list-ul.svg";
import itemIcon from "icons/pencil-square.svg";
import queueIcon from "icons/people.svg";
import lookupIcon from "icons/plug.svg";
import botIcon from "icons/robot.svg";
import type { Step } from "../model/document";
import { botSteps } from "./botSteps";

const welcome = { id: "welcome", type: "say", text: "Hello, and thanks for getting in touch!" };
const goodbye = { id: "goodbye", type: "end" };
const handOver = { id: "hand-over", type: "say", text: "I am connecting you with our team." };
const transfer = { id: "to-agent", type: "transfer" };

const menu: Step[] = [
  welcome,
  {
    id: "topic",
    type: "menu",
    text: "How can we help?",
    options: [
      { label: "Are you open now?", next: "hours" },
      { label: "Something else", next: "hand-over" },
    ],
    invalid: "hand-over",
  },
  { id: "hours", type: "hours", closed: "closed", failure: "hand-over" },
  { id: "answer", type: "say", text: "Yes, we are open now.", next: "helped" },
  { id: "closed", type: "say", text: "We are closed at the moment." },
  {
    id: "helped",
    type: "menu",
    text: "Did that help?",
    options: [
      { label: "Go back", next: "topic" },
      { label: "Yes", next: "solved" },
      { label: "No", next: "not-solved" },
    ],
    invalid: "not-solved",
  },
  { id: "solved", type: "outcome", name: "Self-service", result: "success" },
  goodbye,
  { id: "not-solved", type: "outcome", name: "Self-service", result: "failure" },
  handOver,
  transfer,
];

const hours: Step[] = [
  { id: "hours", type: "hours", closed: "ask-number", failure: "hand-over" },
  handOver,
  transfer,
  {
    id: "ask-number",
    type: "ask",
    text: "We are closed. Leave your phone number, with its country code, and we will call you back.",
    answer: "phone",
    saveAs: "phone",
    invalid: "sorry",
  },
  { id: "book-call", type: "callback", number: "{{phone}}", failure: "sorry" },
  { id: "booked", type: "say", text: "Thank you. We will call {{phone}}.", next: "goodbye" },
  { id: "sorry", type: "say", text: "We could not book a call. Please try again when we are open." },
  goodbye,
];

const queue: Step[] = [
  {
    id: "line",
    type: "queueStatus",
    saveAs: "line",
    longWait: "offer-call",
    noAgents: "nobody-here",
    failure: "hand-over",
  },
  { id: "short-wait", type: "say", text: "We will be with you in {{line.waitText}}.", next: "to-agent" },
  {
    id: "offer-call",
    type: "menu",
    text: "The wait is {{line.waitText}}. Shall we call you back instead?",
    options: [
      { label: "A callback", next: "ask-number" },
      { label: "Waiting in the queue", next: "hand-over" },
    ],
    invalid: "hand-over",
    timeout: "hand-over",
  },
  { id: "nobody-here", type: "say", text: "Nobody is available right now, but we can call you back." },
  {
    id: "ask-number",
    type: "ask",
    text: "What is your phone number, with its country code?",
    answer: "phone",
    saveAs: "phone",
    invalid: "hand-over",
  },
  { id: "book-call", type: "callback", number: "{{phone}}", failure: "hand-over" },
  { id: "booked", type: "say", text: "Thank you. We will call you back." },
  goodbye,
  handOver,
  transfer,
];

const lookup: Step[] = [
  {
    id: "ask-email",
    type: "ask",
    text: "Hello! What is your email address?",
    answer: "email",
    saveAs: "email",
    invalid: "to-agent",
  },
  { id: "look-up", type: "dataAction", saveAs: "crm", failure: "to-agent" },
  { id: "route", type: "decisionTable", saveAs: "route", noMatch: "to-agent", failure: "to-agent" },
  { id: "to-specialist", type: "transfer", queue: "{{route.queue}}" },
  transfer,
];

const workItem: Step[] = [
  {
    id: "is-valuable",
    type: "branch",
    cases: [{ when: "item.businessValue != null && item.businessValue > 500", next: "raise" }],
    next: "done",
  },
  { id: "raise", type: "updateItem", priority: "{{item.priority + 10}}" },
  { id: "done", type: "end" },
];

const visit: Step[] = [
  {
    id: "has-number",
    type: "branch",
    cases: [{ when: "has(visit.eventAttributes.phone)", next: "call-back" }],
    next: "done",
  },
  { id: "call-back", type: "callback", number: "{{visit.eventAttributes.phone}}", failure: "done" },
  { id: "done", type: "end" },
];

export const starters = [
  { id: "greeting", icon: blankIcon, steps: [welcome, transfer] },
  { id: "bot", icon: botIcon, steps: botSteps() },
  { id: "menu", icon: menuIcon, steps: menu },
  { id: "hours", icon: hoursIcon, steps: hours },
  { id: "queue", icon: queueIcon, steps: queue },
  { id: "lookup", icon: lookupIcon, steps: lookup },
  { id: "workItem", kind: "workItem", icon: itemIcon, steps: workItem },
  { id: "visit", kind: "visit", icon: visitIcon, steps: visit },
] as const;

/** Fills the queue into the steps that need one. */
export function withQueue(steps: readonly Step[], queue: string): Step[] {
  return steps.map((step) =>
    queue && !step.queue && ["transfer", "callback", "voicemail", "queueStatus"].includes(step.type)
      ? { ...step, queue }
      : step,
  );
}
