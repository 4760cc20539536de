import { useState } from "react";
import { navigate } from "../../../shared/router";
import { Avatar, Dialog, Field, FieldGroup, FormDialog, Input, rejectFields, toastError } from "../../../shared/ui";
import { Chip } from "./Chip";
import { ColleaguePicker } from "./ColleaguePicker";
import { chatPath } from "./paths";
import { useTeam } from "./state/context";
import { t } from "./texts";

interface Member {
  id: string;
  name: string;
}

export function NewChatDialog({ onClose }: { onClose: () => void }) {
  const team = useTeam();
  const open = async ({ id }: Member) => {
    const chat = await team.open([id]);
    onClose();
    navigate(chatPath(chat));
  };
  return (
    <Dialog title={t("newChat")} onClose={onClose} closeOnOutsideClick>
      <ColleaguePicker onPick={(member) => open(member).catch(toastError)} />
    </Dialog>
  );
}

export function NewGroupDialog({ onClose }: { onClose: () => void }) {
  const team = useTeam();
  const [name, setName] = useState("");
  const [members, setMembers] = useState<Member[]>([]);
  const ids = members.map(({ id }) => id);
  const create = async () => {
    rejectFields({ "/name": !name.trim() && t("enterName"), "/members": ids.length === 0 && t("chooseMembers") });
    navigate(chatPath(await team.open(ids, name.trim())));
  };
  return (
    <FormDialog title={t("newGroup")} submitLabel={t("createGroup")} onSubmit={create} onClose={onClose}>
      {(errors) => (
        <>
          <Field label={t("groupName")} error={errors["/name"]}>
            <Input value={name} maxLength={100} onChange={({ target }) => setName(target.value)} />
          </Field>
          <FieldGroup label={t("members")} error={errors["/members"]}>
            <MemberChips members={members} onRemove={(id) => setMembers(members.filter((each) => each.id !== id))} />
            <ColleaguePicker excluded={ids} onPick={(member) => setMembers([...members, member])} />
          </FieldGroup>
        </>
      )}
    </FormDialog>
  );
}

/** The user cannot be removed here. */
export function MemberChips({ members, onRemove }: { members: readonly Member[]; onRemove: (id: string) => void }) {
  const { me } = useTeam();
  if (members.length === 0) return null;
  return (
    <ul className="team-chips" aria-label={t("members")}>
      {members.map(({ id, name }) => (
        <Chip key={id} name={name} onRemove={id === me ? undefined : () => onRemove(id)}>
          <Avatar name={name} size="small" />
        </Chip>
      ))}
    </ul>
  );
}
