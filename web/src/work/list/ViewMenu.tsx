import viewIcon from "icons/bookmark.svg";
import privateIcon from "icons/lock.svg";
import sharedIcon from "icons/people.svg";
import { useState } from "react";
import { api, largestPage, randomId, readPages, useLoad, useSession } from "../../api";
import type { TaskViewEntry } from "../../api/generated";
import { Sharing } from "../../editing";
import { navigate } from "../../router";
import { useFields } from "../../state";
import {
  Button,
  ConfirmDialog,
  Field,
  FormDialog,
  Input,
  Menu,
  MenuGroup,
  MenuItem,
  rejectFields,
  toast,
  useCommands,
} from "../../ui";
import { fromSearch, listPath, toSearch } from "../paths";
import { t } from "../texts";
import { useParameters } from "./parameters";

/** Opens, saves and deletes views. The URL holds a view's parameters beside its id, so a link works for every user. */
export function ViewMenu() {
  const { parameters, change } = useParameters();
  const [dialog, setDialog] = useState<"new" | "update" | "delete">();
  const views = useLoad(
    (signal) => readPages((cursor) => api.get("/task-views", { query: { cursor, limit: largestPage }, signal })),
    [],
  );
  const entries = [...(views.data?.items ?? [])].sort((a, b) => a.document.name.localeCompare(b.document.name));
  const current = entries.find(({ id }) => id === parameters.view);
  const query = toSearch({ ...parameters, view: "" });
  const open = ({ id, document }: TaskViewEntry) => navigate(listPath({ ...fromSearch(document.query), view: id }));
  useCommands(
    entries.map((entry) => ({
      id: `tasks.view.${entry.id}`,
      label: entry.document.name,
      group: t("views"),
      icon: viewIcon,
      run: () => open(entry),
    })),
  );
  const close = () => {
    setDialog(undefined);
    views.reload();
  };
  const name = current?.document.name ?? t("views");
  const title = current && toSearch(fromSearch(current.document.query)) !== query ? t("viewEdited", { name }) : name;
  return (
    <>
      <Menu
        label={t("views")}
        trigger={(attributes) => (
          <Button className="ui-multi-select" icon={viewIcon} data-active={!!current} {...attributes}>
            <span className="truncate">{title}</span>
          </Button>
        )}
      >
        {views.error !== undefined && <MenuItem onSelect={views.reload}>{t("viewsFailed")}</MenuItem>}
        {entries.map((entry) => (
          <MenuItem
            key={entry.id}
            icon={entry.document.sharedWith?.length ? sharedIcon : privateIcon}
            checked={entry === current}
            onSelect={() => open(entry)}
          >
            {entry.document.name}
          </MenuItem>
        ))}
        <MenuGroup>
          <MenuItem onSelect={() => setDialog("new")}>{t("saveNewView")}</MenuItem>
          {current?.canEdit && <MenuItem onSelect={() => setDialog("update")}>{t("updateView")}</MenuItem>}
          {current?.canEdit && (
            <MenuItem danger onSelect={() => setDialog("delete")}>
              {t("deleteView")}
            </MenuItem>
          )}
        </MenuGroup>
      </Menu>
      {dialog && dialog !== "delete" && (
        <SaveDialog entry={dialog === "update" ? current : undefined} query={query} onClose={close} />
      )}
      {dialog === "delete" && current && (
        <ConfirmDialog
          danger
          title={t("deleteView")}
          description={t("deleteViewHint", { name })}
          confirmLabel={t("deleteView")}
          onConfirm={() =>
            api.delete("/task-views/{id}", { path: { id: current.id } }).then(() => change({ view: "" }))
          }
          onClose={close}
        />
      )}
    </>
  );
}

function SaveDialog({ entry, query, onClose }: { entry?: TaskViewEntry; query: string; onClose: () => void }) {
  const { change } = useParameters();
  const mayShare = useSession().permissions.includes("taskViews.share");
  const [id] = useState(() => entry?.id ?? randomId());
  const { values, set, bind } = useFields({
    name: entry?.document.name ?? "",
    sharedWith: entry?.document.sharedWith ?? [],
  });
  const save = async () => {
    const name = values.name.trim();
    rejectFields({ "/name": !name && t("required") });
    await api.put("/task-views/{id}", {
      path: { id },
      body: { ...values, name, query },
      ifMatch: entry && `"${entry.version}"`,
    });
    change({ view: id });
    toast(t("viewSaved", { name }));
  };
  return (
    <FormDialog
      title={t(entry ? "updateView" : "saveNewView")}
      description={t("viewHint")}
      submitLabel={t("save")}
      onSubmit={save}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <Field label={t("name")} error={errors["/name"]}>
            <Input maxLength={100} {...bind("name")} />
          </Field>
          {mayShare && (
            <Sharing
              label={t("share")}
              hint={t("shareHint")}
              divisions={values.sharedWith}
              onChange={(divisions) => set("sharedWith", divisions)}
            />
          )}
        </>
      )}
    </FormDialog>
  );
}
