/** Stands for all divisions in a user's list. */
export const everyDivision = "*";

/** Returns whether a user with these divisions sees something in `division`. Everyone sees what has none. */
export function covers(divisions: string[], division: string | null | undefined): boolean {
  return !division || divisions.includes(division) || divisions.includes(everyDivision);
}
