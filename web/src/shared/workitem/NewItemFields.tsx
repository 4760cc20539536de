import { type ReactNode, useRef } from "react";
import { api, randomId } from "../api";
import type { WorkItemInput, Worktype } from "../api/generated";
import { useFields } from "../state";
import { Field, Input, rejectFields, Select, TextArea } from "../ui";
import { CaseInput, TimeInput } from "./CaseInput";
import { incomplete, labelFor, parseTexts } from "./caseValues";
import { t } from "./texts";

/** Holds the fields that every new work item has. */
export function useNewItem(worktypes: readonly Worktype[]) {
  const fields = useFields({
    worktype: "",
    name: "",
    description: "",
    dueDate: "",
    caseData: new Map<string, string>(),
  });
  const { values } = fields;
  const worktype = worktypes.find(({ id }) => id === values.worktype || worktypes.length === 1);
  const texts = new Map(
    worktype?.attributes?.map((each) => [each.name, values.caseData.get(each.name) ?? String(each.default ?? "")]),
  );
  /** Returns the request's body, or throws the mistakes in these fields together with the caller's `others`. */
  const read = (others: Parameters<typeof rejectFields>[0] = {}): WorkItemInput => {
    const name = values.name.trim();
    const { values: attributes, problems } = parseTexts(texts, worktype);
    rejectFields({
      ...problems,
      ...others,
      "/worktype": !worktype && t("required"),
      "/name": !name && t("required"),
      "/dueDate": values.dueDate === incomplete && t("incompleteDate"),
    });
    const description = values.description.trim() || undefined;
    return { worktype: worktype?.id, name, attributes, description, dueDate: values.dueDate || undefined };
  };
  const last = useRef({ body: "", key: "" });
  /** Creates the item. Repeating an unchanged request creates no second one. */
  const create = (body: WorkItemInput) => {
    if (last.current.body !== JSON.stringify(body)) last.current = { body: JSON.stringify(body), key: randomId() };
    return api.post("/workitems", { body, idempotencyKey: last.current.key });
  };
  return { ...fields, worktypes, worktype, texts, read, create };
}

interface NewItemFieldsProps {
  form: ReturnType<typeof useNewItem>;
  errors: Readonly<Record<string, string>>;
  /** Further fields. */
  children?: ReactNode;
}

export function NewItemFields({ form, errors, children }: NewItemFieldsProps) {
  const { values, set, bind, worktypes, worktype, texts } = form;
  const field = (name: Exclude<keyof typeof values, "caseData">) => ({ label: t(name), error: errors[`/${name}`] });
  return (
    <div className="workitem-fields">
      <Field {...field("worktype")}>
        <Select value={worktype?.id ?? ""} onChange={({ target }) => set("worktype", target.value)}>
          <option value="">{t("choose")}</option>
          {worktypes.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </Select>
      </Field>
      <Field {...field("name")}>
        <Input autoComplete="off" {...bind("name")} />
      </Field>
      {worktype?.attributes?.map((each) => (
        <Field
          key={each.name}
          label={labelFor(each)}
          optional={!each.required}
          error={errors[`/attributes/${each.name}`]}
        >
          <CaseInput
            attribute={each}
            value={texts.get(each.name) ?? ""}
            onChange={(text) => set("caseData", new Map(values.caseData).set(each.name, text))}
          />
        </Field>
      ))}
      <Field {...field("description")} optional>
        <TextArea rows={2} value={values.description} onChange={({ target }) => set("description", target.value)} />
      </Field>
      <Field {...field("dueDate")} optional>
        <TimeInput value={values.dueDate} onChange={(time) => set("dueDate", time)} />
      </Field>
      {children}
    </div>
  );
}
