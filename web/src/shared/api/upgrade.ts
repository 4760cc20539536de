import { hasStatus } from "./error";

/** Sends a request with new query parameters, and without them if a server of the previous release refuses it. */
export async function withNewParameters<Added extends object, T>(
  added: Added,
  send: (added: Partial<Added>) => Promise<T>,
): Promise<T> {
  try {
    return await send(added);
  } catch (error) {
    if (hasStatus(error, 400)) return send({});
    throw error;
  }
}
