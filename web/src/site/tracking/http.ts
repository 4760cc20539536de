const timeoutMs = 20_000;
const maxAttempts = 5;
const maxDelaySeconds = 60;

/** Reports a problem to the developer of the site. */
export function report(problem: unknown): void {
  console.error(`Tandem tracking: ${problem instanceof Error ? problem.message : problem}`);
}

/** Makes one request, which outlives the page. With a body it is a POST. Returns undefined if no response arrives. */
export function attempt(url: string, body?: object): Promise<Response | undefined> {
  const timeout = new AbortController();
  setTimeout(() => timeout.abort(), timeoutMs);
  const post = body && { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
  const options = { ...post, keepalive: true, credentials: "omit", referrerPolicy: "strict-origin" } as const;
  return fetch(url, { ...options, signal: timeout.signal }).catch(() => undefined);
}

/** Repeats `send` after temporary failures while `isWanted`, and returns the response's document. Throws otherwise. */
export async function withRetries<Result>(
  send: () => Promise<Response | undefined>,
  isWanted = () => true,
): Promise<Result | undefined> {
  for (let attempts = 1; isWanted(); attempts += 1) {
    const response = await send();
    const document = await response?.json().catch(() => undefined);
    if (response?.ok) return document;
    const isTemporary = !response || [408, 429].includes(response.status) || response.status >= 500;
    if (!isTemporary || attempts === maxAttempts) throw new Error(document?.detail ?? "The server does not respond.");
    const backoff = (2 ** attempts * (1 + Math.random())) / 4;
    const seconds = Math.min(maxDelaySeconds, Math.max(backoff, Number(response?.headers.get("Retry-After")) || 0));
    await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  }
  return undefined;
}
