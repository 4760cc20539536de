import type { Editor } from "../../../shared/editing";
import { Checkbox, FieldGroup } from "../../../shared/ui";
import type { Draft } from "./documents";
import { t } from "./texts";

interface CheckListProps {
  editor: Editor<Draft>;
  field: "events" | "worktypes" | "attributes";
  choices: readonly { id: string; name: string }[];
  hint?: string;
}

/** A checkbox for each choice, and for each chosen value that is no longer one of them. */
export function CheckList({ editor, field, choices, hint }: CheckListProps) {
  const chosen: readonly string[] = editor.document[field] ?? [];
  const names = new Map(choices.map(({ id, name }) => [id, name]));
  const ids = [...new Set([...names.keys(), ...chosen])];
  const [pointer, error] = Object.entries(editor.errors).find(([each]) => each.startsWith(`/${field}`)) ?? [];
  const subject = chosen[Number(pointer?.split("/")[2])];
  if (ids.length === 0) return null;
  return (
    <FieldGroup label={t(field)} hint={hint} error={subject ? `${subject}: ${error}` : error}>
      <div className="triggers-choices">
        {ids.map((id) => (
          <Checkbox
            key={id}
            label={names.get(id) ?? id}
            checked={chosen.includes(id)}
            disabled={editor.readOnly}
            onChange={(checked) =>
              editor.set(
                `/${field}`,
                ids.filter((each) => (each === id ? checked : chosen.includes(each))),
              )
            }
          />
        ))}
      </div>
    </FieldGroup>
  );
}
