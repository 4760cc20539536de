/** Wraps a function so that it runs at once, and then at most once in each interval, with the newest arguments. */
export function throttled<Values extends unknown[]>(
  intervalMs: number,
  action: (...values: Values) => void,
): (...values: Values) => void {
  let waiting: Values | undefined;
  let isResting = false;
  function run(): void {
    const values = waiting;
    waiting = undefined;
    isResting = values !== undefined;
    if (!values) return;
    setTimeout(run, intervalMs);
    action(...values);
  }
  return (...values) => {
    waiting = values;
    if (!isResting) run();
  };
}
