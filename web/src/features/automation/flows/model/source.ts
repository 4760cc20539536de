import { Document, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument, visit } from "yaml";
import { t } from "../texts";
import { type FlowDocument, startId } from "./document";
import { fieldsOf, isFields, pointerParts } from "./json";

export const maxSourceBytes = 512 * 1024;
const maxSteps = 500;
const maxMistakes = 20;

/** The editor's value. */
export interface Source {
  /** The last document that could be drawn. */
  flow: FlowDocument;
  /** The YAML as the user typed it, until the next change outside the YAML view. */
  text?: string;
  /** Present if `text` cannot be drawn as a flow. */
  mistakes?: { line: number; message: string }[];
}

export function toYaml(value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = list.items.every(isScalar);
      for (const item of list.items.slice(1)) if (isMap(item) && item.has("type")) item.spaceBefore = true;
    },
  });
  return document.toString({ lineWidth: 0 });
}

/** Returns what a value lacks to be drawn. The server finds all other mistakes. */
function outlineMistakes(value: unknown): [pointer: string, message: string][] {
  if (!isFields(value) || !Array.isArray(value.steps)) return [["/steps", t("needsSteps")]];
  if (typeof value.name !== "string") return [["/name", t("needsName")]];
  if (value.steps.length > maxSteps) return [["/steps", t("tooManySteps", { count: maxSteps })]];
  const steps = value.steps.map(fieldsOf);
  return steps.flatMap(({ id, type }, index): [string, string][] => {
    if (!id || typeof id !== "string" || typeof type !== "string") return [[`/steps/${index}`, t("needsIdAndType")]];
    return id === startId || steps.findIndex((other) => other.id === id) < index
      ? [[`/steps/${index}/id`, t("stepNameTaken")]]
      : [];
  });
}

export function fromDocument(value: unknown): Source {
  return outlineMistakes(value).length === 0 ? { flow: value as FlowDocument } : fromYaml(toYaml(value));
}

export function fromYaml(text: string, last: FlowDocument = { name: "", steps: [] }): Source {
  const failed = (mistakes: Required<Source>["mistakes"]) => ({
    flow: last,
    text,
    mistakes: mistakes.slice(0, maxMistakes),
  });
  try {
    const { document, lineAt, lineOf } = parseYaml(text);
    const syntax = document.errors.map(({ pos, message }) => ({ line: lineAt(pos[0]), message }));
    // YAML reads an unquoted {{name}} as a map whose key is a map.
    visit(document, {
      Pair(_, { key }) {
        if (isMap(key)) syntax.unshift({ line: lineAt(key.range?.[0] ?? 0), message: t("quoteTemplate") });
      },
    });
    if (syntax.length > 0) return failed(syntax);
    // The detour through JSON refuses an alias that contains itself.
    const flow = JSON.parse(JSON.stringify(document.toJS()));
    const mistakes = outlineMistakes(flow).map(([pointer, message]) => ({ line: lineOf(pointer), message }));
    return mistakes.length > 0 ? failed(mistakes) : { flow, text };
  } catch {
    return failed([{ line: 1, message: t("unreadableYaml") }]);
  }
}

export function parseYaml(text: string) {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false });
  const lineAt = (offset: number) => Math.max(1, lineCounter.linePos(offset).line);
  /** Returns the line of a field, or of its nearest parent if it is missing. */
  const lineOf = (pointer: string) => {
    let [node, offset]: [unknown, number] = [document.contents, 0];
    for (const part of pointerParts(pointer)) {
      const pair = isMap(node) ? node.items.find(({ key }) => String(key) === part) : undefined;
      node = isSeq(node) ? node.items[Number(part)] : pair?.value;
      const start = pair?.key ?? node;
      if (isNode(start)) offset = start.range?.[0] ?? offset;
    }
    return lineAt(offset);
  };
  return { document, lineAt, lineOf };
}
