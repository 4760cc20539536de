import { ApiError, api, signOut } from "../../../../shared/api";
import { dialable, type Softphone } from "../../../../shared/phone";
import { commandsFor } from "../conversation/commands";
import { isInField } from "../focus";
import { titleOf } from "../model/identity";
import { presences } from "../model/presence";
import { closeAndMoveOn, openAtPause, openRequested } from "../navigation";
import type { Desktop } from "../state/Desktop";
import { describeCalls, describeDesktop } from "./parentEvents";

const maxTextLength = 4096;
const crmStatuses = ["available", "busy", "away", "offline"] as const;

export interface SignedInAgent {
  desktop: Desktop;
  softphone: Softphone;
}

export function refusal(type: string, detail: string): ApiError {
  return new ApiError(400, { type, detail });
}

/** Runs one command of the parent page and returns the data of its reply. */
export async function runCommand(agent: SignedInAgent | undefined, name: unknown, data: unknown): Promise<object> {
  if (name === "getState") return describeDesktop(agent?.desktop);
  if (!agent) throw refusal("signed-out", "The agent is not signed in.");
  const { desktop, softphone } = agent;
  const given = new CommandData(desktop, Object(data));
  if (name === "getCalls") return { items: describeCalls(softphone) };
  if (name === "dial") return dial(softphone, given);
  if (name === "mute" || name === "unmute") return mute(softphone, name, given);
  if (name === "findContact" || name === "linkRecord") return linkContact(name, given);
  if (name === "setCrmStatus") return setCrmStatus(given);
  if (name === "getQueues") {
    const { items } = await api.get("/agents/{id}/queues", { path: { id: desktop.me } });
    return { items: items.map(({ id, name, mediaTypes }) => ({ id, name, mediaTypes })) };
  }
  if (name === "getTransferTargets") {
    return api.get("/conversations/{id}/transfer-targets", {
      path: { id: given.work.id },
      query: { q: given.optional("q") },
    });
  }
  if (name === "getWrapUpCodes") return api.get("/conversations/{id}/wrap-up-codes", { path: { id: given.work.id } });
  await change(desktop, name, given);
  return {};
}

async function dial(softphone: Softphone, given: CommandData): Promise<object> {
  const to = dialable(given.text("number"));
  if (!to) throw refusal("invalid-command", "This is not a phone number.");
  const { conversation = null } = await softphone.dial({ to, queue: given.optional("queue") });
  return { conversation };
}

/** Without a conversation, it acts on the call in which the agent speaks, which can be a direct one. */
async function mute(softphone: Softphone, action: "mute" | "unmute", given: CommandData): Promise<object> {
  const id = given.optional("conversation");
  const call = softphone.data.get().calls.find((each) => (id ? each.conversation === id : each.state === "connected"));
  if (!call) throw refusal("not-found", "The agent has no such call.");
  await softphone.command(call.id, { action });
  return {};
}

async function linkContact(name: "findContact" | "linkRecord", given: CommandData): Promise<object> {
  const path = { id: given.text("conversation") };
  if (name === "findContact") {
    return api.post("/conversations/{id}/contact/suggestions", { path, body: { connector: given.text("connector") } });
  }
  const body = { id: given.text("recordId"), type: given.optional("recordType") };
  await api.put("/conversations/{id}/contact/record", { path, body });
  return {};
}

async function setCrmStatus(given: CommandData): Promise<object> {
  const status = crmStatuses.find((each) => each === given.values.status);
  if (!status) throw refusal("invalid-command", `The field status must be one of ${crmStatuses.join(", ")}.`);
  await api.put("/crm-connectors/{id}/agent-status", { path: { id: given.text("connector") }, body: { status } });
  return {};
}

async function change(desktop: Desktop, name: unknown, given: CommandData): Promise<unknown> {
  switch (name) {
    case "setPresence": {
      const presence = presences.find((each) => each === given.values.presence);
      const { onQueue = false } = given.values;
      if (!presence) throw refusal("invalid-command", `The field presence must be one of ${presences.join(", ")}.`);
      if (typeof onQueue !== "boolean") throw refusal("invalid-command", "The field onQueue must be true or false.");
      return desktop.agent.setPresence(presence, onQueue);
    }
    case "accept": {
      const { offer } = given;
      // The parent may accept by itself while the agent writes to another customer.
      if (isInField()) return openAtPause(desktop, await desktop.accept(offer));
      const title = titleOf(desktop.find(offer.conversation)?.data ?? { id: offer.conversation, names: {} });
      return openRequested(desktop, title, desktop.accept(offer), offer.conversation);
    }
    case "decline":
      return desktop.decline(given.offer);
    case "show":
      return openAtPause(desktop, given.work.id);
    case "hold":
    case "resume":
    case "park":
    case "unpark":
      return commandsFor(desktop, given.work).handle(name);
    case "end":
    case "leave":
      return commandsFor(desktop, given.work)[name]();
    case "transfer": {
      const queue = given.optional("queue");
      if (!queue === !given.optional("agent")) throw refusal("invalid-command", "Give either queue or agent.");
      return commandsFor(desktop, given.work).transfer(queue ? { queue } : { agent: given.text("agent") });
    }
    case "wrapUp": {
      const { id, wrapUp } = given.work;
      if (!wrapUp) throw refusal("conflict", "The agent's part in the conversation has not ended.");
      await commandsFor(desktop, given.work).wrapUp(
        wrapUp.segment.id,
        given.text("code"),
        given.optional("notes") ?? "",
      );
      return given.work.segment ? undefined : closeAndMoveOn(desktop, id);
    }
    case "chooseContact":
      return desktop.chooseContact(given.work.id, given.text("contact"));
    case "signOut":
      return signOut();
    default:
      throw refusal("unknown-command", "The desktop has no command with this name.");
  }
}

/** Reads the fields of a command, and refuses those that are missing or wrong. */
class CommandData {
  constructor(
    private readonly desktop: Desktop,
    readonly values: Record<string, unknown>,
  ) {}

  text(name: string): string {
    const value = this.values[name];
    if (typeof value === "string" && value.length <= maxTextLength) return value;
    throw refusal("invalid-command", `The field ${name} must be a text of at most ${maxTextLength} characters.`);
  }

  optional(name: string): string | undefined {
    return this.values[name] === undefined ? undefined : this.text(name);
  }

  get offer() {
    const id = this.text("offer");
    const offer = this.desktop.agent.data.get().offers.find(({ offerId }) => offerId === id);
    if (!offer) throw refusal("not-found", "This offer is not ringing.");
    return offer;
  }

  get work() {
    const id = this.text("conversation");
    const work = this.desktop.work.get().find((each) => each.id === id);
    if (!work) throw refusal("not-found", "This conversation is not in the agent's work.");
    return work;
  }
}
