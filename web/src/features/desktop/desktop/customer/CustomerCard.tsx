import linkIcon from "icons/link-45deg.svg";
import editIcon from "icons/pencil.svg";
import addIcon from "icons/person-plus.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import { type Fact, Facts, TextContent } from "../../../../shared/conversation";
import { CallNumber, usePhone } from "../../../../shared/phone";
import { formatDate, labelOf, textFields } from "../../../../shared/text";
import { Avatar, Badge, Button, ErrorState } from "../../../../shared/ui";
import { CustomerNotes } from "../../customers/CustomerNotes";
import { EditDialog } from "../../customers/ProfileDialog";
import { NewMessageButton } from "../channel/NewMessage";
import type { ConversationData } from "../model/conversationData";
import { describeBasis, personName, titleOf, unverifiedEmail } from "../model/identity";
import { canLinkCustomer, type Work } from "../model/work";
import { useAgent, useDesktop } from "../state/context";
import { t } from "../texts";
import { NewCustomerDialog } from "./NewCustomerDialog";
import { useMayEditCustomer } from "./rights";
import { t as cardText } from "./texts";
import { UnverifiedLink } from "./UnverifiedLink";

export function CustomerCard({ work, onLink }: { work: Work; onLink: () => void }) {
  const { data } = work;
  const mayEdit = useMayEditCustomer(work);
  const readsNotes = useSession().permissions.includes("conversations.notes");
  const { conversation, customer, customerError } = data;
  const live = useDesktop().conversation(data.id);
  const typedEmail = unverifiedEmail(data);
  const claimed = conversation?.customerUnverified ? conversation.customerId : undefined;
  const basis = describeBasis(data);
  const { repeatContacts = 0, abandonedContacts = 0 } = customer?.facts ?? {};
  return (
    <section className="details-section">
      <div className="details-person">
        <Avatar name={personName(data)} size="large" />
        <div>
          <h2>{personName(data) ?? titleOf({ ...data, item: undefined })}</h2>
          <p className="muted">{standing(data)}</p>
        </div>
      </div>
      <div className="details-badges">
        {claimed && !typedEmail && <Badge tone="warning">{t("unverified")}</Badge>}
        {customer?.segment && <Badge tone="accent">{labelOf(customer.segment)}</Badge>}
        {repeatContacts > 0 && <Badge>{t("recentContacts", { count: repeatContacts })}</Badge>}
        {abandonedContacts > 0 && <Badge tone="warning">{t("abandonedContacts", { count: abandonedContacts })}</Badge>}
      </div>
      <Facts facts={contactFacts(data, typedEmail)} />
      {claimed && <UnverifiedLink data={data} customer={claimed} onLink={canLinkCustomer(work) ? onLink : undefined} />}
      {basis && <p className="muted">{basis}</p>}
      {conversation?.degraded && <p className="muted">{t("degraded")}</p>}
      {customerError !== undefined && <ErrorState error={customerError} onRetry={() => live?.reloadCustomer()} />}
      {!claimed && <CardActions work={work} onLink={onLink} />}
      {customer && readsNotes && (
        <CustomerNotes key={customer.id} customer={customer.id} conversation={data.id} mayWrite={mayEdit && !claimed} />
      )}
      {customer && <NewMessageButton customer={customer} />}
    </section>
  );
}

function CardActions({ work, onLink }: { work: Work; onLink: () => void }) {
  const { data } = work;
  const live = useDesktop().conversation(data.id);
  const mayEdit = useMayEditCustomer(work);
  const [dialog, setDialog] = useState<"new" | "edit">();
  const close = () => setDialog(undefined);
  return (
    <div className="details-badges">
      {canLinkCustomer(work) && (
        <Button size="small" icon={linkIcon} onClick={onLink}>
          {t("linkCustomer")}
        </Button>
      )}
      {mayEdit && !data.conversation?.customerId && (
        <Button size="small" icon={addIcon} onClick={() => setDialog("new")}>
          {cardText("newCustomer")}
        </Button>
      )}
      {mayEdit && data.customer && (
        <>
          <Button size="small" icon={editIcon} onClick={() => setDialog("edit")}>
            {cardText("edit")}
          </Button>
          <Button size="small" icon={linkIcon} onClick={onLink}>
            {cardText("wrongCustomer")}
          </Button>
        </>
      )}
      {dialog === "new" && <NewCustomerDialog data={data} onClose={close} />}
      {dialog === "edit" && data.customer && (
        <EditDialog
          id={data.customer.id}
          conversation={data.id}
          onSaved={() => live?.reloadCustomer()}
          onClose={close}
        />
      )}
    </div>
  );
}

/** An agent with a free phone can call each line of `numbers`, on behalf of this queue if it takes calls. */
function Phones({ numbers, queue }: { numbers: string; queue: string | undefined }) {
  const { isAvailable, calls } = usePhone();
  const voiceQueues = useAgent().queues?.filter(({ mediaTypes }) => mediaTypes.includes("voice")) ?? [];
  if (!isAvailable || calls.length > 0) return <TextContent text={numbers} />;
  const onBehalfOf = voiceQueues.find(({ id }) => id === queue) ?? voiceQueues[0];
  return (
    <>
      {numbers.split("\n").map((number) => (
        <CallNumber key={number} number={number} queue={onBehalfOf?.id} />
      ))}
    </>
  );
}

function standing({ conversation, customer, isCustomerHidden }: ConversationData): string {
  if (customer) return t("customerSince", { date: formatDate(customer.createdAt) });
  if (isCustomerHidden) return t("hiddenCustomer");
  if (conversation?.customerId) return "…";
  if (conversation?.identification === "forgotten") return t("erased");
  return t(conversation?.identification === "ambiguous" ? "ambiguous" : "notLinked");
}

function isSameAddress(one: string, other: string | undefined): boolean {
  return one.toLowerCase() === other?.trim().toLowerCase();
}

/** The record's identifiers, or else those that the conversation came with. */
function contactFacts({ conversation, customer }: ConversationData, typedEmail: string | undefined): Fact[] {
  const given = textFields(conversation?.customer);
  const listed = (values: string[] | null | undefined, field: string) => values?.join("\n") || given.get(field);
  const visitorName = textFields(conversation?.attributes).get("visitorName");
  const otherEmails = typedEmail
    ? customer?.emails?.filter((email) => !isSameAddress(email, typedEmail)).join("\n")
    : listed(customer?.emails, "email");
  const phones = listed(customer?.phones, "phone") ?? conversation?.callback?.number;
  return [
    [t("gaveName"), customer?.name && visitorName !== customer.name && visitorName],
    [
      t("email"),
      typedEmail && (
        <>
          {typedEmail} <Badge tone="warning">{t("unverified")}</Badge>
        </>
      ),
    ],
    [t(typedEmail ? "emailOnRecord" : "email"), otherEmails],
    [t("phone"), phones && <Phones numbers={phones} queue={conversation?.queue} />],
    [t("handle"), listed(customer?.handles, "handle")],
    [t("externalId"), listed(customer?.externalIds, "externalId")],
    ...[...textFields(customer?.attributes)].map(([name, value]): Fact => [labelOf(name), value]),
  ];
}
