import { useState } from "react";
import { toastError } from "./Toast";

/**
 * Returns a function that runs a named command and reports its failure. It ignores a repetition while the command
 * runs, as from a double click, but not another command: the screen can show a result before its response arrives.
 */
export function useRunOnce(): (name: string, command: () => Promise<unknown>) => void {
  const [running] = useState(() => new Set<string>());
  return (name, command) => {
    if (running.has(name)) return;
    running.add(name);
    command()
      .catch(toastError)
      .finally(() => running.delete(name));
  };
}
