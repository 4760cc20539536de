import type { ReplyDraft } from "../../../../shared/channels";
import { t } from "../texts";

export const maxAddresses = 50;
const maxHtmlLength = 100_000;

/** Splits typed or pasted addresses at commas and semicolons outside quoted names. */
export function splitAddresses(text: string): string[] {
  return (text.match(/(?:"[^"]*"|[^,;])+/g) ?? []).map((entry) => entry.trim()).filter(Boolean);
}

const addressOf = (entry: string) => /<([^<>]*)>$/.exec(entry)?.[1] ?? entry;

/** Returns the addresses that are not among the entries, which may have names. */
export function missingFrom(entries: readonly string[], addresses: readonly string[]): string[] {
  const present = new Set(entries.map((entry) => addressOf(entry).toLowerCase()));
  return addresses.filter((address) => !present.has(address.toLowerCase()));
}

/** Catches the usual slips while the draft is still in the composer. The server checks every address fully. */
export function mailRefusal({ reply, attachments, options }: ReplyDraft): string | undefined {
  const { action, to, cc, bcc, html } = options?.mail ?? {};
  const lists = [to ?? [], cc ?? [], bcc ?? []];
  if (to ? to.length === 0 : action === "forward") return t("recipientMissing");
  if (lists.some((list) => list.length > maxAddresses)) return t("tooManyAddresses", { limit: maxAddresses });
  const entry = lists.flat().find((each) => !/^[^\s@]+@[^\s@]+$/.test(addressOf(each)));
  if (entry) return t("notAnAddress", { entry });
  if (html && html.length > maxHtmlLength) return t("tooMuchFormatting");
  return action === "forward" && !reply.trim() && attachments.length === 0 ? t("forwardNeedsText") : undefined;
}
