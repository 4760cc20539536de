/** Runs `check` once for each seed, with a generator of whole numbers below a bound. A failure names its seed. */
export function forSeeds(count, check) {
  for (let seed = 1; seed <= count; seed += 1) {
    let state = Math.imul(seed, 0x9e3779b1) >>> 0;
    const below = (bound) => {
      state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
      return Math.floor((state / 2 ** 32) * bound);
    };
    try {
      check(below);
    } catch (error) {
      throw new Error(`Seed ${seed}: ${error.message}`, { cause: error });
    }
  }
}
