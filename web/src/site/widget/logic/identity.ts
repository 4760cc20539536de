import type { Visitor } from "../protocol";

/** Checksums of a visitor's details. They tell two people apart without putting the details into the storage. */
export interface Identity {
  name?: number;
  email?: number;
}

export function checksum(text: string): number {
  return [...text].reduce((sum, each) => Math.imul(sum ^ (each.codePointAt(0) ?? 0), 16777619), 2166136261);
}

function checksumOf(detail: string | null | undefined): number | undefined {
  const text = detail?.trim().toLowerCase();
  return text ? checksum(text) : undefined;
}

export function identityOf({ name, email }: Visitor): Identity | undefined {
  return name || email ? { name: checksumOf(name), email: checksumOf(email) } : undefined;
}

/** Compares the addresses if both have one, or else the names. */
export function compare(first: Identity = {}, second: Identity = {}): "same" | "different" | "unknown" {
  const detail = (["email", "name"] as const).find((key) => first[key] !== undefined && second[key] !== undefined);
  if (!detail) return "unknown";
  return first[detail] === second[detail] ? "same" : "different";
}
