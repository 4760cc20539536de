import { useState } from "react";
import { api, errorMessage, useAction, useSession } from "../../../../shared/api";
import type { FoundCustomer } from "../../../../shared/api/generated";
import { CustomerFinder } from "../../../../shared/conversation";
import { Banner, Button, Dialog, toast } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { unverifiedEmail } from "../model/identity";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import { NewCustomerDialog } from "./NewCustomerDialog";
import { t as cardText } from "./texts";

/** Finds a customer and links the conversation to it: for the first time, or in place of the wrong one. */
export function LinkCustomerDialog({ data, onClose }: { data: ConversationData; onClose: () => void }) {
  const desktop = useDesktop();
  const mayCreate = useSession().permissions.includes("customers.edit");
  const [isCreating, setCreating] = useState(false);
  // Fixed while the dialog is open, so that a link that a colleague makes meanwhile is not replaced unseen.
  const [replaces] = useState(data.conversation?.customerUnverified ? undefined : data.conversation?.customerId);
  const path = { id: data.id };
  const finish = async (message: string) => {
    await desktop.reloadAfterChange(data.id);
    toast(message);
    onClose();
  };
  const link = async ({ id, name }: FoundCustomer) => {
    await api.put("/conversations/{id}/customer", { path, body: { customer: id, replaces } });
    await finish(t("linked", { name: name || t("unnamedCustomer") }));
  };
  const unlink = useAction(async () => {
    await api.delete("/conversations/{id}/customer", { path });
    await finish(t("unlinked"));
  });
  if (isCreating) return <NewCustomerDialog data={data} onClose={onClose} />;
  const footer = mayCreate && (
    <>
      {replaces && (
        <Button busy={unlink.busy} onClick={() => unlink.run()}>
          {cardText("removeLink")}
        </Button>
      )}
      <Button onClick={() => setCreating(true)}>{cardText("newCustomer")}</Button>
    </>
  );
  const name = data.customer?.name || t("unnamedCustomer");
  return (
    <Dialog
      title={replaces ? cardText("correct") : t("linkCustomer")}
      description={replaces ? cardText("correctHint", { name }) : t("linkHint")}
      footer={footer}
      onClose={onClose}
    >
      {unlink.error !== undefined && <Banner tone="danger">{errorMessage(unlink.error)}</Banner>}
      <CustomerFinder
        initialText={unverifiedEmail(data)}
        search={(query, signal) => api.get("/conversations/{id}/customer-search", { path, query, signal })}
        action={t("link")}
        onPick={link}
      />
    </Dialog>
  );
}
