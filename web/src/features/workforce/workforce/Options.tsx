import type { Listed } from "../../../shared/editing";

/** The options of a `Select`. */
export function Options({ options }: { options: readonly Listed[] }) {
  return (
    <>
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </>
  );
}
