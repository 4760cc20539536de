// The emails that the sample's mailbox has sent: /demo/mail.

import { element } from "./element";

interface SampleMail {
  time: string;
  from: string;
  to: string[];
  subject: string;
  text: string;
}

const refreshMs = 2000;
let shown = "";

function view({ time, from, to, subject, text }: SampleMail): HTMLElement {
  const facts = Object.entries({ From: from, To: to.join(", "), Sent: new Date(time).toLocaleString() }).map(
    ([label, value]) => element("div", element("dt", label), element("dd", value)),
  );
  return element("section", element("h2", subject), element("dl", ...facts), element("pre", text));
}

async function read(): Promise<SampleMail[] | string> {
  const response = await fetch("/api/v1/demo/mails");
  if (response.status === 401 || response.status === 403) return "Sign in as an agent in this browser to see them.";
  const { items }: { items: SampleMail[] } = await response.json();
  return items.length > 0 ? items : "None yet. Reply to an email as an agent.";
}

async function show(): Promise<void> {
  const mails = await read().catch(() => "They could not be loaded.");
  if (JSON.stringify(mails) !== shown) {
    shown = JSON.stringify(mails);
    const content = typeof mails === "string" ? [element("p", mails)] : mails.map(view);
    document.querySelector("main")?.replaceChildren(element("h1", "Sent emails"), ...content);
  }
  setTimeout(show, refreshMs);
}

void show();
