import type { JourneyAlert, JourneyConnector, JourneyInput, JourneyNode } from "../../../../shared/api/generated";

export type Draft = Omit<JourneyInput, "connectors" | "alerts"> & {
  connectors: JourneyConnector[];
  alerts: JourneyAlert[];
};

export interface PanelProps {
  draft: Draft;
  change: (fields: Partial<Draft>) => void;
  /** Returns the server's message about a JSON pointer or anything below it. */
  errorAt: (pointer: string) => string | undefined;
}

export const limits = { nodes: 20, filters: 10, connectors: 40, alerts: 20 };

export function patched<Item>(list: readonly Item[], item: Item, fields: Partial<Item>): Item[] {
  return list.map((each) => (each === item ? { ...each, ...fields } : each));
}

export function without<Item>(list: readonly Item[], item: Item): Item[] {
  return list.filter((each) => each !== item);
}

export function newNode(nodes: readonly JourneyNode[], eventType: JourneyNode["eventType"], number = 1): JourneyNode {
  const id = `step-${number}`;
  return nodes.some((node) => node.id === id) ? newNode(nodes, eventType, number + 1) : { id, eventType };
}

export function withoutNode(draft: Draft, node: JourneyNode): Partial<Draft> {
  return {
    nodes: without(draft.nodes, node),
    connectors: draft.connectors.filter(({ from, to }) => from !== node.id && to !== node.id),
    alerts: draft.alerts.filter((alert) => alert.node !== node.id),
  };
}

/** Returns the step whose panel has the field at this pointer. */
export function stepAt(draft: Draft, pointer: string): string | undefined {
  const [, list, place] = pointer.split("/");
  if (list === "nodes") return draft.nodes[Number(place)]?.id;
  if (list === "connectors") return draft.connectors[Number(place)]?.to;
  return list === "alerts" ? draft.alerts[Number(place)]?.node : undefined;
}

/** Removes the spaces and empty values that typing a list leaves in filters. */
export function tidied(draft: Draft): Draft {
  const nodes = draft.nodes.map((node) => ({
    ...node,
    filters: node.filters?.map((filter) => ({
      ...filter,
      values: filter.values.map((value) => value.trim()).filter(Boolean),
    })),
  }));
  return { ...draft, nodes };
}
