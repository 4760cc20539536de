// The record page of the sample's CRM: /demo/crm?contact=c-1001, or /demo/crm?lead=kim@example.com.

import { element } from "./element";

type Fields = Record<string, string | undefined>;
type Contact = Fields & { name: string; orders: Fields[]; cases: Fields[] };

/** A lead is sent in the background, so it can arrive after this page has opened. */
const leadRetries = 20;
const leadRetryMs = 500;

function table(title: string, rows: Fields[], columns: Record<string, string>): HTMLElement {
  const line = (tag: string, cells: string[]) => element("tr", ...cells.map((cell) => element(tag, cell)));
  const lines = rows.map((row) =>
    line(
      "td",
      Object.keys(columns).map((key) => row[key] ?? ""),
    ),
  );
  const content = rows.length > 0 ? element("table", line("th", Object.values(columns)), ...lines) : "None yet.";
  return element("section", element("h2", title), content);
}

async function leadRecord(email: string, retries: number): Promise<HTMLElement[]> {
  const response = await fetch(`/api/v1/sample-crm/leads?email=${encodeURIComponent(email)}`);
  const leads: Fields[] = (await response.json()).leads;
  if (leads.length > 0) {
    const columns = { id: "Lead", source: "Source", segments: "Segments", score: "Purchase score" };
    return [element("h1", email), table("Leads", leads, columns)];
  }
  if (retries === 0) {
    const advice = "Only a visitor's first address becomes a lead. Choose “Start again as a new visitor” in the shop.";
    return [element("h1", "There is no such lead"), element("p", advice)];
  }
  await new Promise((resolve) => setTimeout(resolve, leadRetryMs));
  return leadRecord(email, retries - 1);
}

async function contactRecord(id: string): Promise<HTMLElement[]> {
  const response = await fetch(`/api/v1/sample-crm/contacts?id=${encodeURIComponent(id)}`);
  const contact: Contact | undefined = (await response.json()).contacts[0];
  if (!contact) return [element("h1", "There is no such contact")];
  document.title = `${contact.name} · Fernway CRM`;
  const facts = ["Level", "Account", "Email", "Phone", "City"].map((label) =>
    element("div", element("dt", label), element("dd", contact[label.toLowerCase()] ?? "–")),
  );
  return [
    element("h1", contact.name),
    element("section", element("dl", ...facts)),
    table("Orders", contact.orders, { id: "Order", items: "Items", total: "Total", status: "Status" }),
    table("Cases", contact.cases, { id: "Case", subject: "Subject" }),
  ];
}

async function show(): Promise<void> {
  const query = new URLSearchParams(location.search);
  const email = query.get("lead");
  const record = email ? leadRecord(email, leadRetries) : contactRecord(query.get("contact") ?? "");
  const content = await record.catch(() => [element("h1", "The record could not be loaded")]);
  document.querySelector("main")?.replaceChildren(...content);
}

// An agent returns to this tab after a script has created a case.
document.addEventListener("visibilitychange", () => document.hidden || show());
void show();
