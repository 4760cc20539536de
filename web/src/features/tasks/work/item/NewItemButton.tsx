import addIcon from "icons/plus-lg.svg";
import { useMemo, useState } from "react";
import { api, randomId, useSession } from "../../../../shared/api";
import type { Worktype } from "../../../../shared/api/generated";
import { navigate } from "../../../../shared/router";
import { useFields } from "../../../../shared/state";
import {
  Banner,
  Button,
  Field,
  FormDialog,
  Input,
  rejectFields,
  TextArea,
  toast,
  useCommands,
  WhenLoaded,
} from "../../../../shared/ui";
import { CaseInput, incomplete, labelFor, parseTexts, TimeInput } from "../../../../shared/workitem";
import { priorityProblem } from "../actions/ActionDialog";
import { useDirectory, useLoadedDirectory } from "../directory";
import { NamedSelect } from "../NamedSelect";
import { itemPath } from "../paths";
import { supervises } from "../rights";
import { t } from "../texts";

export function NewItemButton() {
  const [isOpen, setOpen] = useState(false);
  const run = () => setOpen(true);
  useCommands([{ id: "tasks.new", label: t("newItem"), group: t("area"), icon: addIcon, shortcut: "alt+n", run }]);
  return (
    <>
      <Button icon={addIcon} onClick={run}>
        {t("newItem")}
      </Button>
      {isOpen && <NewItemDialog onClose={() => setOpen(false)} />}
    </>
  );
}

function useNewItem(worktypes: readonly Worktype[]) {
  const session = useSession();
  const fields = useFields({
    worktype: "",
    name: "",
    description: "",
    priority: "",
    dueDate: "",
    workbin: "",
    externalTag: "",
    caseData: new Map<string, string>(),
  });
  const { values } = fields;
  const worktype = worktypes.find(({ id }) => id === values.worktype || worktypes.length === 1);
  const texts = new Map(
    worktype?.attributes?.map((each) => [each.name, values.caseData.get(each.name) ?? String(each.default ?? "")]),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: an unchanged form must not create a second item.
  const idempotencyKey = useMemo(() => randomId(), [values]);
  const create = async () => {
    const [name, externalTag] = [values.name.trim(), values.externalTag.trim() || undefined];
    const { values: attributes, problems } = parseTexts(texts, worktype);
    rejectFields({
      ...problems,
      "/worktype": !worktype && t("required"),
      "/name": !name && t("required"),
      "/priority": !!values.priority && priorityProblem(values.priority),
      "/dueDate": values.dueDate === incomplete && t("incompleteDate"),
    });
    const body = {
      worktype: worktype?.id,
      name,
      externalTag,
      attributes,
      description: values.description.trim() || undefined,
      priority: values.priority ? Number(values.priority) : undefined,
      dueDate: values.dueDate || undefined,
      workbin: values.workbin || undefined,
    };
    // For a known tag the API returns the first item and ignores the form. A dry run gives a new item the version 0.
    const known = externalTag ? await api.post("/workitems", { query: { dryRun: "true" }, body }) : undefined;
    rejectFields({ "/externalTag": !!known?.version && t("tagInUse", { name: known.name }) });
    const { id } = await api.post("/workitems", { body, idempotencyKey });
    toast(t("created", { name }));
    // An agent may create an item for a queue whose items they cannot read.
    if (supervises(session)) navigate(itemPath(id));
  };
  return { ...fields, worktype, texts, create };
}

function NewItemDialog({ onClose }: { onClose: () => void }) {
  const directory = useLoadedDirectory();
  const worktypes = directory.data?.worktype ?? [];
  const form = useNewItem(worktypes);
  return (
    <FormDialog
      title={t("newItem")}
      size="large"
      submitLabel={t("create")}
      disabled={worktypes.length === 0}
      onSubmit={form.create}
      onClose={onClose}
    >
      {(errors) => (
        <WhenLoaded result={directory}>
          {() => (worktypes.length === 0 ? <Banner>{t("noWorktypes")}</Banner> : <Fields {...form} errors={errors} />)}
        </WhenLoaded>
      )}
    </FormDialog>
  );
}

type FieldsProps = ReturnType<typeof useNewItem> & { errors: Readonly<Record<string, string>> };

function Fields({ values, set, bind, worktype, texts, errors }: FieldsProps) {
  const directory = useDirectory();
  const session = useSession();
  const field = (name: Exclude<keyof typeof values, "caseData">) => ({ label: t(name), error: errors[`/${name}`] });
  return (
    <div className="workitem-fields">
      <Field {...field("worktype")}>
        <NamedSelect
          none={t("choose")}
          options={directory.worktype}
          value={worktype?.id}
          onChange={(id) => set("worktype", id)}
        />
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
      {supervises(session) && (
        <Field {...field("priority")} optional>
          <Input placeholder={t("fromWorktype")} {...bind("priority")} />
        </Field>
      )}
      <Field {...field("dueDate")} optional>
        <TimeInput value={values.dueDate} onChange={(time) => set("dueDate", time)} />
      </Field>
      <Field {...field("workbin")} optional>
        <NamedSelect
          none={t("fromWorktype")}
          options={directory.workbin}
          value={values.workbin}
          onChange={(id) => set("workbin", id)}
        />
      </Field>
      <Field {...field("externalTag")} optional>
        <Input autoComplete="off" {...bind("externalTag")} />
      </Field>
    </div>
  );
}
