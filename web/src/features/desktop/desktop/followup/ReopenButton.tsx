import reopenIcon from "icons/arrow-counterclockwise.svg";
import { useContext, useState } from "react";
import { hasStatus, useAction } from "../../../../shared/api";
import { Banner, Button, Field, FormDialog, Select, toastError } from "../../../../shared/ui";
import { isWritten } from "../model/conversationData";
import { DesktopContext } from "../state/context";
import { followReturn, reopen } from "./actions";
import { t } from "./texts";

interface ReopenProps {
  conversation: string;
  mediaType: string;
}

/** Reopens an ended conversation. Calls and tasks have no such button. */
export function ReopenButton(props: ReopenProps) {
  const { action, dialog } = useReopen(props);
  if (!isWritten(props.mediaType)) return null;
  return (
    <>
      <Button size="small" icon={reopenIcon} busy={action.busy} onClick={() => action.run()}>
        {t("reopen")}
      </Button>
      {dialog}
    </>
  );
}

/** Returns the action, and the dialog that asks for a queue if the conversation's own is gone. */
export function useReopen({ conversation, mediaType }: ReopenProps) {
  const desktop = useContext(DesktopContext);
  const [isAsking, setAsking] = useState(false);
  const [chosen, setChosen] = useState<string>();
  const reopenIn = (queue?: string) => followReturn(desktop, reopen(conversation, queue));
  const action = useAction(() =>
    reopenIn().catch((error: unknown) =>
      hasStatus(error, 422) && error.fieldErrors["/queue"] ? setAsking(true) : toastError(error),
    ),
  );
  const queues = desktop?.agent.data
    .get()
    .queues?.filter(({ mediaTypes }) => mediaTypes.some((each) => each === mediaType));
  const queue = chosen ?? queues?.[0]?.id;
  const dialog = isAsking && (
    <FormDialog
      title={t("chooseQueue")}
      description={t("queueGone")}
      submitLabel={t("reopen")}
      disabled={!queue}
      onSubmit={() => reopenIn(queue)}
      onClose={() => setAsking(false)}
    >
      {(errors) =>
        queue ? (
          <Field label={t("queue")} error={errors["/queue"]}>
            <Select value={queue} onChange={({ target }) => setChosen(target.value)}>
              {queues?.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </Select>
          </Field>
        ) : (
          <Banner tone="warning">{t("noOtherQueue")}</Banner>
        )
      }
    </FormDialog>
  );
  return { action, dialog };
}
