import { logError } from "../../shared/api/errorReports";
import { acceptedLanguages } from "./acceptedLanguages";
import { t, wording } from "./translation";

const requestTimeoutMs = 20_000;
const fileTimeoutMs = 300_000;
const maxRetryAfterSeconds = 300;

interface Problem {
  type?: string;
  title?: string;
  detail?: string;
}

/** A refused or failed request. Status 0 means that no response arrived, so the outcome is unknown. */
export class ApiError extends Error {
  readonly isOverload: boolean;
  /** Whether a new signed identity may help. */
  readonly refusesIdentity: boolean;

  constructor(
    readonly status: number,
    problem: Problem = {},
    readonly retryAfterMs = 0,
  ) {
    // The server explains in English, except that it is closed.
    const translated =
      problem.type && problem.type !== "closed" && (wording.texts[`!${problem.type}`] ?? wording.texts["!"]);
    super(
      status === 503
        ? t("We have a technical problem. Please try again shortly.")
        : translated ||
            (problem.detail ??
              problem.title ??
              t("We could not reach the chat service. Check your connection and try again.")),
    );
    this.isOverload = problem.type === "overloaded";
    this.refusesIdentity = problem.type === "identity-expired" || problem.type === "invalid-identity";
    if (this.isOverload) this.message = t("We are very busy right now. Please try again in a moment.");
  }

  /** Whether the same request may succeed later. */
  get isTemporary(): boolean {
    return this.status === 0 || this.status === 408 || this.status === 429 || this.status >= 500;
  }

  /** Whether the session's token is of no further use. */
  get endsSession(): boolean {
    return this.status === 401 || this.status === 410;
  }
}

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Reports a problem to the developer of the site, and a defect to the server's log too. */
export function report(error: unknown): void {
  console.error(`Tandem chat: ${reasonOf(error)}`);
  if (!(error instanceof ApiError)) logError(error);
}

export interface Request {
  method?: "POST" | "PUT";
  token?: string;
  json?: object;
  file?: Blob;
}

async function refusal(response: Response): Promise<ApiError> {
  const problem: Problem | null = await response.json().catch(() => null);
  const seconds = Math.min(Number(response.headers.get("Retry-After")) || 0, maxRetryAfterSeconds);
  return new ApiError(response.status, problem ?? {}, seconds * 1000);
}

/** The HTTP client for the routes under /api/v1/widget. Every failure is an `ApiError`. */
export class Api {
  constructor(readonly base: string) {}

  get socketUrl(): string {
    return `${this.base.replace(/^http/, "ws")}/events`;
  }

  /** Returns the response's JSON document, or null for a response without one. */
  call<Result>(path: string, request: Request = {}): Promise<Result> {
    const read = async (response: Response): Promise<Result> => JSON.parse((await response.text()) || "null");
    return this.fetch(path, request, request.file ? fileTimeoutMs : requestTimeoutMs, read);
  }

  download(path: string, token: string): Promise<Blob> {
    return this.fetch(path, { token }, fileTimeoutMs, (response) => response.blob());
  }

  private async fetch<Result>(
    path: string,
    { method, token, json, file }: Request,
    timeoutMs: number,
    read: (response: Response) => Promise<Result>,
  ): Promise<Result> {
    const headers: Record<string, string> = { "Accept-Language": acceptedLanguages(wording.chosen) };
    if (token) headers.Authorization = `Bearer ${token}`;
    if (json || file) headers["Content-Type"] = json ? "application/json" : "application/octet-stream";
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), timeoutMs);
    try {
      const body = json ? JSON.stringify(json) : file;
      const { signal } = timeout;
      const response = await fetch(this.base + path, { method, headers, body, signal, credentials: "omit" });
      if (!response.ok) throw await refusal(response);
      return await read(response);
    } catch (error) {
      throw error instanceof ApiError ? error : new ApiError(0);
    } finally {
      clearTimeout(timer);
    }
  }
}
