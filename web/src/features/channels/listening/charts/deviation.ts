/** Returns a band of one population standard deviation around the mean of the values, cut to what they can be. */
export function deviationBand(values: readonly (number | null)[], least = 0, most = Number.POSITIVE_INFINITY) {
  const present = values.flatMap((value) => value ?? []);
  if (present.length < 2) return {};
  const average = (numbers: number[]) => numbers.reduce((sum, value) => sum + value) / numbers.length;
  const mean = average(present);
  const deviation = Math.sqrt(average(present.map((value) => (value - mean) ** 2)));
  return {
    low: values.map(() => Math.max(least, mean - deviation)),
    high: values.map(() => Math.min(most, mean + deviation)),
  };
}
