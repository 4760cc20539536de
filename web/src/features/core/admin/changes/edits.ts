import { type Fields, isSame } from "../documents";

/** A change to one document. It is applied to the document as that is stored when the user saves. */
export interface Edit {
  kind: string;
  id: string;
  /** Returns the new document, or undefined for none. Throws `EditConflict` if another change is in the way. */
  change: (current: Fields | undefined) => Fields | undefined;
  /** Another document must not have this ID. */
  isNew?: boolean;
  /** Returns the form's pointer for an error in this document. Without it, errors appear above the form. */
  pointer?: (inDocument: string) => string;
}

export class EditConflict extends Error {}

export function deletion(kind: string, id: string): Edit {
  return { kind, id, change: () => undefined };
}

/** Sets the top-level fields in which `edited` differs from `loaded`, and keeps other users' changes to the rest. */
export function formEdit(
  kind: string,
  id: string,
  loaded: Fields | undefined,
  edited: Fields,
  overwrite: boolean,
): Edit {
  const change = (current: Fields | undefined) => {
    if (loaded && !current && !overwrite) throw new EditConflict();
    if (!loaded || !current) return edited;
    const result = { ...current };
    for (const name of Object.keys({ ...loaded, ...edited })) {
      if (isSame(loaded[name], edited[name]) || isSame(current[name], edited[name])) continue;
      if (!overwrite && !isSame(loaded[name], current[name])) throw new EditConflict();
      result[name] = edited[name];
    }
    return result;
  };
  return { kind, id, change, isNew: !loaded, pointer: (inDocument) => inDocument };
}

/** Changes some fields of a document that must still exist. */
export function fieldEdit(kind: string, id: string, fields: (current: Fields) => Fields): Edit {
  const change = (current: Fields | undefined) => {
    if (!current) throw new EditConflict();
    return { ...current, ...fields(current) };
  };
  return { kind, id, change };
}

/** Adds agents to a queue or a group, or removes them. An agent who is a member already keeps its settings. */
export function membershipEdit(kind: "queues" | "groups", id: string, agents: string[], isMember: boolean): Edit {
  const update = <Item>(list: unknown, agentOf: (item: Item) => string, create: (agent: string) => Item) => {
    const items = (list ?? []) as Item[];
    const [present, named] = [new Set(items.map(agentOf)), new Set(agents)];
    return isMember
      ? [...items, ...agents.filter((agent) => !present.has(agent)).map(create)]
      : items.filter((item) => !named.has(agentOf(item)));
  };
  if (kind === "groups") return fieldEdit(kind, id, ({ members }) => ({ members: update(members, String, String) }));
  return fieldEdit("members", id, ({ items }) => ({
    items: update<{ agent: string }>(
      items,
      ({ agent }) => agent,
      (agent) => ({ agent }),
    ),
  }));
}

/** Returns the edits that take an agent from one set of queues or groups to another. */
export function membershipEdits(kind: "queues" | "groups", agent: string, before: string[], after: string[]): Edit[] {
  return [...before, ...after]
    .filter((id) => before.includes(id) !== after.includes(id))
    .map((id) => membershipEdit(kind, id, [agent], after.includes(id)));
}

/**
 * Sets an agent's proficiency in a skill; undefined removes the skill.
 *
 * @param seen The proficiency that the user started from, if a change to it is a conflict.
 */
export function skillEdit(agent: string, skill: string, proficiency?: number, seen?: { proficiency?: number }): Edit {
  return fieldEdit("agents", agent, ({ skills = [] }) => {
    const held = (skills as Fields[]).find((each) => each.skill === skill);
    if (held?.proficiency === proficiency) return {};
    if (seen && seen.proficiency !== held?.proficiency) throw new EditConflict();
    const others = (skills as Fields[]).filter((each) => each !== held);
    return { skills: proficiency === undefined ? others : [...others, { ...held, skill, proficiency }] };
  });
}
