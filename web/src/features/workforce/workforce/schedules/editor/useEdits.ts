import { useRef, useState } from "react";
import { ApiError, api, errorMessage } from "../../../../../shared/api";
import type { WorkSchedule } from "../../../../../shared/api/generated";
import { toast } from "../../../../../shared/ui";
import type { Edit } from "./shifts";

const mostSteps = 200;

/** An edit that was sent. It has a revision once the server has stored it. */
interface Sent {
  edit: Edit;
  revision?: number;
}

interface Steps {
  done: Edit[];
  undone: Edit[];
}

const noSteps: Steps = { done: [], undone: [] };
const inverse = ({ before, after }: Edit): Edit => ({ before: after, after: before });

export type Edits = ReturnType<typeof useEdits>;

/**
 * Saves edits one after another, with undo and redo. A change by anybody else ends the history, because undoing could
 * then overwrite that change.
 */
export function useEdits(schedule: WorkSchedule, onSaved: (schedule: WorkSchedule) => void, onRefused: () => void) {
  const [sent, setSent] = useState<Sent[]>([]);
  const [stored, setSteps] = useState(noSteps);
  /** The last request, which gives the revision that the next one builds on. */
  const queue = useRef(Promise.resolve(0));
  const isSaving = sent.some(({ revision }) => revision === undefined);
  const steps = isSaving || sent.at(-1)?.revision === schedule.revision ? stored : noSteps;

  /** @param seen The revision of the shifts that the edit was made on. */
  const send = async (edit: Edit, seen: number, next: Steps) => {
    const entry = { edit };
    setSent((last) => [...last.slice(-mostSteps), entry]);
    setSteps(next);
    const request = queue.current.then(async (own) => {
      const remove = edit.before.map(({ agent, date }) => ({ agent, date }));
      const body = { revision: Math.max(own, seen), remove, set: edit.after };
      const saved = await api.post("/work-schedules/{id}/shifts", { path: { id: String(schedule.id) }, body });
      setSent((last) => last.map((each) => (each === entry ? { edit, revision: saved.revision } : each)));
      onSaved(saved);
      return saved.revision;
    });
    const previous = queue.current;
    queue.current = request;
    try {
      await request;
    } catch (error) {
      // The edits that waited for this one fail with it, so the history returns to before the first of them.
      const own = await previous.catch(() => undefined);
      setSent((last) => last.filter((each) => each !== entry));
      if (own === undefined) return;
      queue.current = previous;
      setSteps(steps);
      onRefused();
      throw error;
    }
  };
  const apply = (edit: Edit, seen: number) =>
    send(edit, seen, { done: [...steps.done.slice(-mostSteps), edit], undone: [] });
  const [lastDone, lastUndone] = [steps.done.at(-1), steps.undone.at(-1)];
  return {
    isSaving,
    /** Waits for the edits that are on their way. */
    saved: () => queue.current,
    apply,
    /** Returns the edits that shifts of a revision do not include yet. */
    since: (seen: number) => sent.filter(({ revision = Infinity }) => revision > seen).map(({ edit }) => edit),
    canUndo: !!lastDone,
    canRedo: !!lastUndone,
    undo: () => {
      if (!lastDone) return;
      const next = { done: steps.done.slice(0, -1), undone: [...steps.undone, lastDone] };
      send(inverse(lastDone), schedule.revision, next).catch(toastRefusal);
    },
    redo: () => {
      if (!lastUndone) return;
      const next = { done: [...steps.done, lastUndone], undone: steps.undone.slice(0, -1) };
      send(lastUndone, schedule.revision, next).catch(toastRefusal);
    },
  };
}

/** Returns why an edit was refused. The server names the field of the request, which the user has not seen. */
export function refusalOf(error: unknown): string {
  return (error instanceof ApiError && error.reasons[0]) || errorMessage(error);
}

export function toastRefusal(error: unknown): void {
  toast(refusalOf(error), "danger");
}
