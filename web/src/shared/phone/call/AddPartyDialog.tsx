import { useState } from "react";
import { errorMessage, useAction } from "../../api";
import { CallPicker, type CallTarget, PickedItem } from "../../directory";
import { Banner, Button, Dialog } from "../../ui";
import { useSoftphone } from "../context";
import { dialable } from "../numbers";
import { t } from "../texts";

export type Invitation = "transfer" | "consult";

/** Transfers a direct call or consults in it, in two steps: pick a colleague or a number, then confirm. */
export function AddPartyDialog({ call, action, onClose }: { call: string; action: Invitation; onClose: () => void }) {
  const softphone = useSoftphone();
  const [query, setQuery] = useState("");
  const [chosen, setChosen] = useState<CallTarget>();
  const [tried, setTried] = useState<CallTarget>();
  const submit = useAction(async () => {
    setTried(chosen);
    await softphone.command(call, { action, number: chosen?.number });
    onClose();
  });
  const footer = chosen && (
    <>
      <Button onClick={() => setChosen(undefined)}>{t("back")}</Button>
      <Button variant="primary" autoFocus busy={submit.busy} onClick={() => submit.run()}>
        {t(`${action}.now`)}
      </Button>
    </>
  );
  return (
    <Dialog title={t(action)} description={t(`${action}.hint`)} footer={footer} onClose={onClose}>
      {chosen ? (
        <div className="stack">
          <PickedItem item={chosen} />
          {tried === chosen && submit.error !== undefined && (
            <Banner tone="danger">{submit.fieldErrors["/number"] ?? errorMessage(submit.error)}</Banner>
          )}
        </div>
      ) : (
        <CallPicker query={query} onQueryChange={setQuery} typedNumber={dialable(query)} onPick={setChosen} />
      )}
    </Dialog>
  );
}
