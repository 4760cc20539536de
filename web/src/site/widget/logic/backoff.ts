const firstDelayMs = 500;
/** Well below the server's default of 60 s without a socket, after which it ends a chat. */
export const maxDelayMs = 8000;

/** Returns the delay before the next attempt. `random`, from 0 to 1, keeps visitors from retrying all at once. */
export function backoffMs(failures: number, random: number): number {
  const ceiling = Math.min(maxDelayMs, firstDelayMs * 2 ** (failures - 1));
  return (ceiling * (1 + random)) / 2;
}
