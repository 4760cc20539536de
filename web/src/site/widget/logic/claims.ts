/** Reads one part of a dotted token as JSON, without checking its signature. Returns no claims if it is malformed. */
export function claimsOf(token: string, part: number): Record<string, unknown> {
  try {
    return JSON.parse(atob((token.split(".")[part] ?? "").replace(/-/g, "+").replace(/_/g, "/"))) ?? {};
  } catch {
    return {};
  }
}
