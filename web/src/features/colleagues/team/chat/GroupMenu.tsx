import leaveIcon from "icons/box-arrow-left.svg";
import renameIcon from "icons/pencil.svg";
import membersIcon from "icons/people.svg";
import moreIcon from "icons/three-dots.svg";
import { useState } from "react";
import { api } from "../../../../shared/api";
import type { TeamChat } from "../../../../shared/api/generated";
import {
  ConfirmDialog,
  Dialog,
  Field,
  FieldGroup,
  FormDialog,
  IconButton,
  Input,
  Menu,
  MenuItem,
  toastError,
} from "../../../../shared/ui";
import { ColleaguePicker } from "../ColleaguePicker";
import { MemberChips } from "../NewChat";
import { useTeam } from "../state/context";
import { t } from "../texts";

interface DialogProps {
  chat: TeamChat;
  onClose: () => void;
}

export function GroupMenu({ chat, onLeft }: { chat: TeamChat; onLeft: () => void }) {
  const { me } = useTeam();
  const [dialog, setDialog] = useState<"members" | "rename" | "leave">();
  const close = () => setDialog(undefined);
  const leave = () => api.delete("/team-chats/{id}/members/{user}", { path: { id: chat.id, user: me } }).then(onLeft);
  return (
    <>
      <Menu
        label={t("groupActions")}
        trigger={(attributes) => <IconButton icon={moreIcon} label={t("groupActions")} {...attributes} />}
      >
        <MenuItem icon={membersIcon} onSelect={() => setDialog("members")}>
          {t("members")}
        </MenuItem>
        <MenuItem icon={renameIcon} onSelect={() => setDialog("rename")}>
          {t("rename")}
        </MenuItem>
        <MenuItem icon={leaveIcon} danger onSelect={() => setDialog("leave")}>
          {t("leaveGroup")}
        </MenuItem>
      </Menu>
      {dialog === "members" && <MembersDialog chat={chat} onClose={close} />}
      {dialog === "rename" && <RenameDialog chat={chat} onClose={close} />}
      {dialog === "leave" && (
        <ConfirmDialog
          danger
          title={t("leaveGroup")}
          description={t("leaveGroupHint")}
          confirmLabel={t("leaveGroup")}
          onConfirm={leave}
          onClose={close}
        />
      )}
    </>
  );
}

function MembersDialog({ chat: { id, members }, onClose }: DialogProps) {
  const route = "/team-chats/{id}/members/{user}";
  return (
    <Dialog title={t("members")} onClose={onClose} closeOnOutsideClick>
      <div className="stack">
        <MemberChips
          members={members}
          onRemove={(user) => api.delete(route, { path: { id, user } }).catch(toastError)}
        />
        <FieldGroup label={t("addMember")} hint={t("addMemberHint")}>
          <ColleaguePicker
            excluded={members.map((member) => member.id)}
            onPick={(added) => api.put(route, { path: { id, user: added.id } }).catch(toastError)}
          />
        </FieldGroup>
      </div>
    </Dialog>
  );
}

function RenameDialog({ chat, onClose }: DialogProps) {
  const [name, setName] = useState(chat.name ?? "");
  const save = () => api.put("/team-chats/{id}/name", { path: { id: chat.id }, body: { name: name.trim() } });
  return (
    <FormDialog title={t("renameGroup")} submitLabel={t("rename")} onSubmit={save} onClose={onClose}>
      {(errors) => (
        <Field label={t("groupName")} error={errors["/name"]}>
          <Input value={name} maxLength={100} onChange={({ target }) => setName(target.value)} />
        </Field>
      )}
    </FormDialog>
  );
}
