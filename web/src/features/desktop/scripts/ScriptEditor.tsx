import moreIcon from "icons/three-dots.svg";
import { useState } from "react";
import { api, errorMessage, hasStatus, request, useAction, type Versioned } from "../../../shared/api";
import type { AgentScript } from "../../../shared/api/generated";
import { ConflictBanner, LeaveGuard, UndoButtons, useHistory } from "../../../shared/editing";
import { navigate } from "../../../shared/router";
import {
  Banner,
  Button,
  ConfirmDialog,
  IconButton,
  Menu,
  MenuItem,
  Page,
  toast,
  useCommands,
} from "../../../shared/ui";
import { scriptsPath } from "./document";
import { NewScriptDialog } from "./NewScriptDialog";
import { t } from "./texts";
import { Workspace } from "./Workspace";

/** Holds the unsaved script, and saves it only over the version that it came from. */
export function ScriptEditor({ stored, onReload }: { stored: Versioned<AgentScript>; onReload: () => void }) {
  const history = useHistory(stored.data);
  const script = history.value;
  const path = { id: script.id };
  const [saved, setSaved] = useState(stored);
  const [dialog, setDialog] = useState<"copy" | "delete">();
  const close = () => setDialog(undefined);
  const save = useAction(async (ifMatch: string | undefined) => {
    const { etag } = await request("PUT", "/agent-scripts/{id}", { path, body: script, ifMatch });
    setSaved({ data: script, etag });
    toast(t("saved"));
  });
  const remove = async () => {
    await api.delete("/agent-scripts/{id}", { path, ifMatch: saved.etag });
    navigate(scriptsPath, { force: true });
  };
  useCommands([
    { id: "scripts.save", label: t("save"), group: t("scripts"), shortcut: "mod+s", run: () => save.run(saved.etag) },
  ]);
  const actions = (
    <>
      <UndoButtons history={history} />
      <Menu
        label={t("more")}
        trigger={(attributes) => <IconButton icon={moreIcon} label={t("more")} {...attributes} />}
      >
        <MenuItem onSelect={() => setDialog("copy")}>{t("copy")}</MenuItem>
        <MenuItem onSelect={() => setDialog("delete")}>{t("delete")}</MenuItem>
      </Menu>
      <Button variant="primary" busy={save.busy} onClick={() => save.run(saved.etag)}>
        {t("save")}
      </Button>
    </>
  );
  const isInvalid = hasStatus(save.error, 422);
  return (
    <Page title={saved.data.name} parent={{ label: t("scripts"), to: scriptsPath }} actions={actions}>
      {hasStatus(save.error, 412) ? (
        <ConflictBanner onReload={onReload} onOverwrite={() => save.run(undefined)} />
      ) : (
        save.error !== undefined && (
          <Banner tone="danger" flush>
            {isInvalid ? t("notSaved") : errorMessage(save.error)}
          </Banner>
        )
      )}
      <Workspace history={history} wasRefused={isInvalid} />
      <LeaveGuard active={script !== saved.data} />
      {dialog === "copy" && <NewScriptDialog original={script} onClose={close} />}
      {dialog === "delete" && (
        <ConfirmDialog
          title={t("deleteTitle", { name: saved.data.name })}
          description={t("deleteHint")}
          confirmLabel={t("delete")}
          danger
          onConfirm={remove}
          onClose={close}
        />
      )}
    </Page>
  );
}
