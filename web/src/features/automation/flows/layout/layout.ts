// A layered (Sugiyama) layout from top to bottom. Unlike dagre, it respects the order of a node's exits and merges
// the edges to one node, which keeps a flow's many failure paths readable.

import { halfWidth, placeColumns } from "./columns";
import { buildLayers, type GraphEdge, type GraphNode, type Route, type Slot } from "./layers";

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  width: number;
  height: number;
}

export interface Layout {
  bounds: Box;
  boxes: Map<string, Box>;
  /** Each edge as horizontal and vertical lines. */
  lines: { edge: GraphEdge; points: Point[]; isLoop: boolean }[];
}

/** A horizontal line between two layers, shared by all edges that lead to one slot. */
interface Track {
  starts: number[];
  end: number;
  isLoop: boolean;
  y: number;
}

const layerGap = 24;
const trackGap = 12;
const cornerInset = 16;

export function layOut(nodes: readonly GraphNode[], edges: readonly GraphEdge[]): Layout {
  const { layers, routes } = buildLayers(nodes, edges);
  placeColumns(layers, routes);
  const tracks = layers.map(() => new Map<Slot, Track>());
  const paths = routes.map((route) => ({ ...route, turns: claimTracks(route, tracks) }));

  const boxes = new Map<string, Box>();
  const tops: number[] = [];
  let y = 0;
  for (const [index, layer] of layers.entries()) {
    tops.push(y);
    for (const { node, x } of layer)
      if (node) boxes.set(node.id, { x: x - node.width / 2, y, width: node.width, height: node.height });
    y += Math.max(...layer.map(({ node }) => node?.height ?? 0));
    y = stackTracks([...(tracks[index]?.values() ?? [])], y) + layerGap;
  }
  const lines = paths.map(({ edge, source, target, isLoop, turns }) => {
    let x = source.x + edge.offset;
    const points = [{ x, y: (tops[source.layer] ?? 0) + (source.node?.height ?? 0) }];
    for (const { end, y } of turns) {
      points.push({ x, y }, { x: end, y });
      x = end;
    }
    return { edge, isLoop, points: [...points, { x, y: tops[target.layer] ?? 0 }] };
  });
  const sides = layers.flatMap((layer) => [...layer.slice(0, 1), ...layer.slice(-1)]);
  const left = Math.min(...sides.map((slot) => slot.x - halfWidth(slot)));
  const right = Math.max(...sides.map((slot) => slot.x + halfWidth(slot)));
  return { bounds: { x: left, y: 0, width: right - left, height: y - layerGap }, boxes, lines };
}

/** Edges enter a node straight below one of them if they can, and otherwise at its centre. */
function entryOf(slot: Slot): number {
  const distance = (x: number) => Math.abs(x - slot.x);
  const straight = slot.above
    .map(({ upper, offset }) => upper.x + offset)
    .filter((x) => distance(x) < halfWidth(slot) - cornerInset);
  return straight.sort((a, b) => distance(a) - distance(b))[0] ?? slot.x;
}

function claimTracks({ edge, source, lane, target, isLoop }: Route, tracks: Map<Slot, Track>[]): Track[] {
  let x = source.x + edge.offset;
  return [...lane, target].flatMap((slot) => {
    const isUpward = isLoop && slot !== target;
    const gap = tracks[isUpward ? slot.layer : slot.layer - 1];
    const track = gap?.get(slot) ?? { starts: [], end: entryOf(slot), isLoop: isUpward, y: 0 };
    if (track.end === x) return [];
    gap?.set(slot, track);
    track.starts.push(x);
    x = track.end;
    return [track];
  });
}

/** Gives overlapping tracks different heights, the outer ones of a fan first. Returns the lowest one's height. */
function stackTracks(tracks: Track[], top: number): number {
  const spans = tracks.map((track) => {
    const [left, right] = [Math.min(track.end, ...track.starts), Math.max(track.end, ...track.starts)];
    return { track, left, right, direction: track.end - left > right - track.end ? 1 : -1 };
  });
  spans.sort(
    (a, b) =>
      Number(b.track.isLoop) - Number(a.track.isLoop) ||
      a.direction - b.direction ||
      a.direction * (b.track.end - a.track.end),
  );
  for (const [index, { track, left, right }] of spans.entries()) {
    const overlapping = spans
      .slice(0, index)
      .filter((other) => other.left < right + trackGap && left < other.right + trackGap);
    track.y = Math.max(top, ...overlapping.map((other) => other.track.y)) + trackGap;
  }
  return Math.max(top, ...tracks.map(({ y }) => y));
}
