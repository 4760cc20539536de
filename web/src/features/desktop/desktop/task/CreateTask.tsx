import taskIcon from "icons/clipboard-plus.svg";
import { useState } from "react";
import { useList } from "../../../../shared/api";
import { Store, useStore } from "../../../../shared/state";
import { Banner, Button, Checkbox, FormDialog, toast, useCommands, WhenLoaded } from "../../../../shared/ui";
import { ConversationTasks, NewItemFields, useConversationTasks, useNewItem } from "../../../../shared/workitem";
import { DetailSection } from "../customer/DetailSection";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t } from "./texts";

/** The task that this tab has created last. */
const lastCreated = new Store<{ conversation: string; item: string } | undefined>(undefined);

/** The command that creates a task from the open conversation. A form that was closed keeps its text. */
export function CreateTask({ work }: { work: Work }) {
  const [isOpen, setOpen] = useState(false);
  const [created, setCreated] = useState(0);
  const { conversation } = work.data;
  const isPossible = (work.segment || work.wrapUp) && conversation?.identification !== "forgotten";
  const command = { id: "desktop.createTask", label: t("createTask"), group: t("workItem"), icon: taskIcon };
  useCommands(isPossible ? [{ ...command, menu: "organize", run: () => setOpen(true) }] : []);
  return (
    <TaskForm
      key={created}
      work={work}
      isOpen={isOpen}
      onCreated={() => setCreated(created + 1)}
      onClose={() => setOpen(false)}
    />
  );
}

interface TaskFormProps {
  work: Work;
  isOpen: boolean;
  onCreated: () => void;
  onClose: () => void;
}

function TaskForm({ work: { id, data }, isOpen, onCreated, onClose }: TaskFormProps) {
  const { me } = useDesktop();
  const worktypes = useList("/worktypes", { isNeeded: isOpen });
  const form = useNewItem(worktypes.data ?? []);
  const [isMine, setMine] = useState(false);
  if (!isOpen) return null;
  const create = async () => {
    const item = await form.create({ ...form.read(), conversation: id, routing: isMine ? { direct: me } : undefined });
    toast(t("taskCreated", { name: item.name }));
    lastCreated.set({ conversation: id, item: item.id });
    onClose();
    onCreated();
  };
  return (
    <FormDialog
      title={t("createTask")}
      description={t(data.conversation?.customerId ? "linksToBoth" : "linksToConversation")}
      size="large"
      submitLabel={t("create")}
      disabled={form.worktypes.length === 0}
      onSubmit={create}
      onClose={onClose}
    >
      {(errors) => (
        <WhenLoaded result={worktypes}>
          {(all) =>
            all.length === 0 ? (
              <Banner>{t("noWorktypes")}</Banner>
            ) : (
              <>
                <NewItemFields form={form} errors={errors} />
                <Checkbox label={t("forMe")} checked={isMine} onChange={setMine} />
              </>
            )
          }
        </WhenLoaded>
      )}
    </FormDialog>
  );
}

/** The tasks that were created from a conversation. They are loaded on request, and after the agent creates one. */
export function TaskSection({ conversation }: { conversation: string }) {
  const [isRequested, setRequested] = useState(false);
  const last = useStore(lastCreated);
  const created = last?.conversation === conversation ? last.item : undefined;
  const isShown = isRequested || !!created;
  const show = (
    <Button size="small" variant="ghost" aria-label={t("showTasks")} onClick={() => setRequested(true)}>
      {t("show")}
    </Button>
  );
  return (
    <DetailSection title={t("tasksFromHere")} action={!isShown && show}>
      {isShown && <Tasks conversation={conversation} version={created} />}
    </DetailSection>
  );
}

function Tasks({ conversation, version }: { conversation: string; version?: string }) {
  return <ConversationTasks result={useConversationTasks(conversation, version)} />;
}
