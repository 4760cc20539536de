export const teamPath = "/team";

export function chatPath(id: string): string {
  return `${teamPath}/${encodeURIComponent(id)}`;
}
