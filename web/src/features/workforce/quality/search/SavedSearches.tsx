import savedIcon from "icons/bookmark.svg";
import saveIcon from "icons/bookmark-plus.svg";
import deleteIcon from "icons/trash.svg";
import { useState } from "react";
import { api, randomId, useLoad } from "../../../../shared/api";
import type { SavedSearch } from "../../../../shared/api/generated";
import { useFields } from "../../../../shared/state";
import {
  Button,
  ErrorState,
  Field,
  FormDialog,
  Input,
  Menu,
  MenuGroup,
  MenuItem,
  rejectFields,
  toastError,
} from "../../../../shared/ui";
import { t } from "./texts";

/** The user's saved searches. `query` is that of the present one. */
export function SavedSearches({ query, onOpen }: { query: string; onOpen: (query: string) => void }) {
  const { data, error, reload } = useLoad((signal) => api.get("/saved-searches", { signal }), []);
  const [isSaving, setSaving] = useState(false);
  const items = data?.items ?? [];
  const current = items.find((each) => each.query === query);
  const remove = ({ id }: SavedSearch) =>
    api.delete("/saved-searches/{id}", { path: { id: id ?? "" } }).then(reload, toastError);
  return (
    <>
      <Menu
        label={t("saved")}
        trigger={(attributes) => (
          <Button icon={savedIcon} {...attributes}>
            {t("saved")}
          </Button>
        )}
      >
        {error !== undefined && <ErrorState error={error} onRetry={reload} />}
        {items.map((each) => (
          <MenuItem key={each.id} checked={each === current} onSelect={() => onOpen(each.query)}>
            {each.name}
          </MenuItem>
        ))}
        <MenuGroup>
          <MenuItem icon={saveIcon} disabled={!data} onSelect={() => setSaving(true)}>
            {t("save")}
          </MenuItem>
          {current && (
            <MenuItem icon={deleteIcon} danger onSelect={() => remove(current)}>
              {t("deleteSaved", { name: current.name })}
            </MenuItem>
          )}
        </MenuGroup>
      </Menu>
      {isSaving && <SaveDialog query={query} others={items} onSaved={reload} onClose={() => setSaving(false)} />}
    </>
  );
}

function SaveDialog({
  query,
  others,
  onSaved,
  onClose,
}: {
  query: string;
  others: SavedSearch[];
  onSaved(): void;
  onClose(): void;
}) {
  const { values, bind } = useFields({ name: "" });
  const save = async () => {
    const name = values.name.trim();
    rejectFields({ "/name": !name && t("nameMissing") });
    const id = others.find((each) => each.name === name)?.id ?? randomId();
    await api.put("/saved-searches/{id}", { path: { id }, body: { name, query } });
    onSaved();
  };
  return (
    <FormDialog
      title={t("save")}
      description={t("saveHint")}
      submitLabel={t("submitSave")}
      onSubmit={save}
      onClose={onClose}
    >
      {(errors) => (
        <Field label={t("name")} error={errors["/name"]}>
          <Input maxLength={100} {...bind("name")} />
        </Field>
      )}
    </FormDialog>
  );
}
