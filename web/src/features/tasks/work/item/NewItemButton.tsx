import addIcon from "icons/plus-lg.svg";
import { useState } from "react";
import { api, useSession } from "../../../../shared/api";
import { navigate } from "../../../../shared/router";
import { useFields } from "../../../../shared/state";
import {
  Banner,
  Button,
  Field,
  FormDialog,
  Input,
  rejectFields,
  toast,
  useCommands,
  WhenLoaded,
} from "../../../../shared/ui";
import { NewItemFields, useNewItem } from "../../../../shared/workitem";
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

function NewItemDialog({ onClose }: { onClose: () => void }) {
  const session = useSession();
  const directory = useLoadedDirectory();
  const workbins = useDirectory().workbin;
  const worktypes = directory.data?.worktype ?? [];
  const form = useNewItem(worktypes);
  const { values, set, bind } = useFields({ priority: "", workbin: "", externalTag: "" });
  const create = async () => {
    const externalTag = values.externalTag.trim() || undefined;
    const body = {
      ...form.read({ "/priority": !!values.priority && priorityProblem(values.priority) }),
      externalTag,
      priority: values.priority ? Number(values.priority) : undefined,
      workbin: values.workbin || undefined,
    };
    // For a known tag the API returns the first item and ignores the form. A dry run gives a new item the version 0.
    const known = externalTag ? await api.post("/workitems", { query: { dryRun: "true" }, body }) : undefined;
    rejectFields({ "/externalTag": !!known?.version && t("tagInUse", { name: known.name }) });
    const { id, name } = await form.create(body);
    toast(t("created", { name }));
    // An agent may create an item for a queue whose items they cannot read.
    if (supervises(session)) navigate(itemPath(id));
  };
  const fields = (errors: Readonly<Record<string, string>>) => (
    <NewItemFields form={form} errors={errors}>
      {supervises(session) && (
        <Field label={t("priority")} error={errors["/priority"]} optional>
          <Input placeholder={t("fromWorktype")} {...bind("priority")} />
        </Field>
      )}
      <Field label={t("workbin")} error={errors["/workbin"]} optional>
        <NamedSelect
          none={t("fromWorktype")}
          options={workbins}
          value={values.workbin}
          onChange={(id) => set("workbin", id)}
        />
      </Field>
      <Field label={t("externalTag")} error={errors["/externalTag"]} optional>
        <Input autoComplete="off" {...bind("externalTag")} />
      </Field>
    </NewItemFields>
  );
  return (
    <FormDialog
      title={t("newItem")}
      size="large"
      submitLabel={t("create")}
      disabled={worktypes.length === 0}
      onSubmit={create}
      onClose={onClose}
    >
      {(errors) => (
        <WhenLoaded result={directory}>
          {() => (worktypes.length === 0 ? <Banner>{t("noWorktypes")}</Banner> : fields(errors))}
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
