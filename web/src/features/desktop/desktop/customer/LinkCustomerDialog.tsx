import { api } from "../../../../shared/api";
import type { FoundCustomer } from "../../../../shared/api/generated";
import { CustomerFinder } from "../../../../shared/conversation";
import { Dialog, toast } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { unverifiedEmail } from "../model/identity";
import { useDesktop } from "../state/context";
import { t } from "../texts";

/** Finds a customer, and links an anonymous or unverified conversation to that customer. */
export function LinkCustomerDialog({ data, onClose }: { data: ConversationData; onClose: () => void }) {
  const desktop = useDesktop();
  const path = { id: data.id };
  const link = async ({ id, name }: FoundCustomer) => {
    await api.put("/conversations/{id}/customer", { path, body: { customer: id } });
    await desktop.reloadAfterChange(data.id);
    toast(t("linked", { name: name || t("unnamedCustomer") }));
    onClose();
  };
  return (
    <Dialog title={t("linkCustomer")} description={t("linkHint")} onClose={onClose}>
      <CustomerFinder
        initialText={unverifiedEmail(data)}
        search={(query, signal) => api.get("/conversations/{id}/customer-search", { path, query, signal })}
        action={t("link")}
        onPick={link}
      />
    </Dialog>
  );
}
