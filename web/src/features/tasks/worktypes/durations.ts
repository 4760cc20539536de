import { t } from "./texts";

const allUnits = [
  { name: "seconds", size: 1 },
  { name: "minutes", size: 60 },
  { name: "hours", size: 3600 },
  { name: "days", size: 86_400 },
] as const;

/** Business time has no days, because a working day is not 24 hours long. */
export const unitsOf = (business?: boolean) => allUnits.slice(0, business ? 3 : 4);

/** Returns "1 h 30 min" for 5400. */
export function describeDuration(seconds: number, business?: boolean): string {
  let rest = Math.round(seconds);
  const parts: string[] = [];
  for (const { name, size } of unitsOf(business).reverse()) {
    if (rest >= size) parts.push(t(`short.${name}`, { amount: Math.floor(rest / size) }));
    rest %= size;
  }
  return parts.join(" ") || t("short.minutes", { amount: 0 });
}
