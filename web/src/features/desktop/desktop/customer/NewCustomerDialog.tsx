import { api } from "../../../../shared/api";
import type { CustomerInput } from "../../../../shared/api/generated";
import { textFields } from "../../../../shared/text";
import { rejectFields, toast } from "../../../../shared/ui";
import { cardFields, ProfileDialog } from "../../customers/ProfileDialog";
import type { ConversationData } from "../model/conversationData";
import { personName } from "../model/identity";
import { useDesktop } from "../state/context";
import { t } from "./texts";

/** Returns what the conversation came with, except for what has led to the customer who is linked now. */
function proposal(data: ConversationData): CustomerInput {
  const { conversation, customer } = data;
  const name = personName({ ...data, customer: undefined });
  if (customer) return { name: name === customer.name ? undefined : name };
  const given = textFields(conversation?.customer);
  const listed = (value: string | undefined) => (value ? [value] : []);
  return {
    name,
    emails: listed(given.get("email")),
    phones: listed(given.get("phone") ?? conversation?.callback?.number),
    handles: listed(given.get("handle")),
    externalIds: listed(given.get("externalId")),
  };
}

/** Creates a customer and links the conversation to it, in place of any other. */
export function NewCustomerDialog({ data, onClose }: { data: ConversationData; onClose: () => void }) {
  const desktop = useDesktop();
  const create = async (fields: CustomerInput) => {
    const name = fields.name ?? "";
    rejectFields({ "/name": !name && t("nameMissing") });
    const body = { ...cardFields(fields), replaces: data.conversation?.customerId };
    await api.post("/conversations/{id}/customer", { path: { id: data.id }, body });
    await desktop.reloadAfterChange(data.id);
    toast(t("created", { name }));
  };
  return (
    <ProfileDialog
      title={t("newCustomer")}
      description={t("newCustomerHint")}
      stored={proposal(data)}
      isForAgent
      onSave={create}
      onClose={onClose}
    />
  );
}
