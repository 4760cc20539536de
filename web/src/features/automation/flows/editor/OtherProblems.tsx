import { Banner, Button } from "../../../../shared/ui";
import { hasType } from "../form/context";
import type { FieldSchema } from "../model/document";
import { type Problem, toneOf } from "../model/problems";
import { t } from "../texts";
import type { Editor } from "./useEditor";

function hasField(schema: FieldSchema | undefined, [name, ...rest]: readonly string[]): boolean {
  if (!schema || name === undefined) return !!schema;
  const member = !schema.properties && hasType(schema, "object") ? {} : undefined;
  return hasField(schema.items ?? schema.properties?.[name] ?? member, rest);
}

/** Shows the problems for which the form of `schema` has no field. */
export function OtherProblems({
  editor,
  problems,
  schema,
}: {
  editor: Editor;
  problems: readonly Problem[];
  schema: FieldSchema;
}) {
  const draw = (problem: Problem) => {
    const field = problem.path.join(".");
    const action = field && (
      <Button size="small" onClick={() => editor.showYaml(problem)}>
        {t("show")}
      </Button>
    );
    return (
      <Banner key={field + problem.message} tone={toneOf([problem])} action={action}>
        {field && `${field}: `}
        {problem.message}
      </Banner>
    );
  };
  return <>{problems.filter(({ path }) => path.length === 0 || !hasField(schema, path)).map(draw)}</>;
}
