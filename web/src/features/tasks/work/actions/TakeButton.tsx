import type { ComponentProps } from "react";
import { api, useAction, useSession } from "../../../../shared/api";
import type { WorkItem } from "../../../../shared/api/generated";
import { navigate } from "../../../../shared/router";
import { Button, toastError } from "../../../../shared/ui";
import { freeStates, type ListQuery, takeNext } from "../../../../shared/workitem";
import { desktopPath } from "../paths";
import { takesWork } from "../rights";
import { t } from "../texts";

type TakeButtonProps = ComponentProps<typeof Button> & {
  /** One item, or the list whose first free item is taken. */
  target: WorkItem | ListQuery;
  onRefused: () => void;
};

/** Takes an item and opens it in the desktop. Draws nothing if the user is no agent or the item is not free. */
export function TakeButton({ target, onRefused, ...button }: TakeButtonProps) {
  const session = useSession();
  const take = useAction(async () => {
    const send = async (id: string) =>
      (await api.post("/workitems/{id}/take", { path: { id }, body: { agent: session.user.id } })).id;
    try {
      navigate(desktopPath(await ("id" in target ? send(target.id) : takeNext(target, send))));
    } catch (error) {
      toastError(error);
      onRefused();
    }
  });
  if (!takesWork(session) || ("id" in target && !freeStates.includes(target.routingState))) return null;
  return (
    <Button busy={take.busy} onClick={() => take.run()} {...button}>
      {t("id" in target ? "take" : "takeNext")}
    </Button>
  );
}
