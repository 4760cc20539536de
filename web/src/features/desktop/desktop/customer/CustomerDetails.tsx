import whyIcon from "icons/question-circle.svg";
import treatmentIcon from "icons/stars.svg";
import callbackIcon from "icons/telephone-outbound.svg";
import type { ConversationCampaign } from "../../../../shared/api/generated";
import { accountChannel, extensionOf } from "../../../../shared/channels";
import { type Fact, Facts } from "../../../../shared/conversation";
import { useCall } from "../../../../shared/phone";
import { formatDateTime, labelOf, textFields } from "../../../../shared/text";
import { Banner, Button } from "../../../../shared/ui";
import { itemFacts } from "../../../../shared/workitem";
import { appearanceOf } from "../channel/appearance";
import { ConsentButton } from "../channel/ConsentButton";
import { t as channelText } from "../channel/texts";
import type { ConversationData } from "../model/conversationData";
import { addressOf, isOfCampaign, skillNamesOf } from "../model/identity";

import { servesCustomer, type Work } from "../model/work";
import { TaskSection } from "../task/CreateTask";
import { t } from "../texts";
import { AnsweredChat } from "./AnsweredChat";
import { CustomerCard } from "./CustomerCard";
import { DetailSection } from "./DetailSection";
import { Journey } from "./Journey";
import { SiteVisit } from "./SiteVisit";
import "./CustomerDetails.css";

interface CustomerDetailsProps {
  work: Work;
  campaign?: ConversationCampaign | null;
  onLink: () => void;
  onCallBack: () => void;
  onExplain: () => void;
}

/** Who the customer is, how to treat them, what this conversation came with, and what happened before. */
export function CustomerDetails({ work, campaign, onLink, onCallBack, onExplain }: CustomerDetailsProps) {
  const { data } = work;
  const treatment = data.conversation?.treatment;
  const { channel } = data;
  const call = useCall(data.id);
  const { Details } = extensionOf(channel);
  const why = (
    <Button size="small" variant="ghost" icon={whyIcon} onClick={onExplain}>
      {t("whyMe")}
    </Button>
  );
  return (
    <aside id="customer-details" className="details" aria-label={t("customerDetails")} tabIndex={-1}>
      <CustomerCard work={work} onLink={onLink} />
      <AnsweredChat work={work} />
      {treatment && (
        <DetailSection title={t("treatmentNamed", { name: labelOf(treatment.id) })}>
          {treatment.agentMessage && <Banner icon={treatmentIcon}>{treatment.agentMessage}</Banner>}
        </DetailSection>
      )}
      {textFields(data.conversation?.attributes).has("deployment") && <SiteVisit key={work.id} work={work} />}
      <DetailSection title={appearanceOf(data).label} action={why}>
        <Facts facts={conversationFacts(data, campaign, call?.attributes)} />
        {channel && Details && <Details conversation={data.id} channel={channel} />}
        {channel?.address && servesCustomer(work) && <ConsentButton conversation={data.id} channel={channel} />}
        {servesCustomer(work) && (
          <Button icon={callbackIcon} onClick={onCallBack}>
            {t("scheduleCallback")}
          </Button>
        )}
      </DetailSection>
      <TaskSection conversation={data.id} />
      {data.conversation?.customerId && !data.isCustomerHidden && (
        <DetailSection title={t("journey")}>
          <Journey data={data} />
        </DetailSection>
      )}
    </aside>
  );
}

/** Attributes that the desktop shows elsewhere, or that mean nothing to an agent. */
const shownElsewhere = [
  "channel",
  "deployment",
  "topic",
  "subject",
  "visitorName",
  "channelThread",
  "withheldAttributes",
  "timeZone",
  "language",
  "languageSkill",
  "followUpOf",
  "answersChat",
  "script",
  "crmMatches",
  "crmId",
  "voicemail",
  "visitSegments",
  "visitScore",
  "visitActionMap",
];
const channelAttributes = ["account", "to", "visibility", "startedBy"];
const campaignAttributes = ["campaign", "campaignName", "campaignAttempt", "contactId", "notification", "tag"];

/** Names a conversation's language in the agent's own, unless they are the same. Any other text stays as it is. */
function foreignLanguage(tag: string | undefined): string | undefined {
  const own = document.documentElement.lang || "en";
  if (!tag || !/^[a-z]{2,3}(-[a-z]{4})?(-[a-z]{2})?$/i.test(tag)) return tag;
  const isOwn = tag.toLowerCase().split("-")[0] === own.split("-")[0];
  return isOwn ? undefined : new Intl.DisplayNames(own, { type: "language" }).of(tag);
}

function conversationFacts(
  data: ConversationData,
  campaign?: ConversationCampaign | null,
  ofCall: Record<string, string> = {},
): Fact[] {
  const { conversation } = data;
  if (!conversation) return [];
  if (data.item) return [...itemFacts(data.item, data.worktype), [t("skills"), skillNamesOf(data).join(", ")]];
  const hidden = [
    ...shownElsewhere,
    ...(accountChannel(conversation) ? channelAttributes : []),
    ...(isOfCampaign(data) ? campaignAttributes : []),
  ];
  const ofContact = campaign?.values.map(({ value }) => value) ?? [];
  const account = data.channel?.account;
  const attributes = [...new Map([...textFields(conversation.attributes), ...textFields(ofCall)])].filter(
    ([name, value]) => !hidden.includes(name) && !ofContact.includes(value),
  );
  return [
    [channelText("address"), addressOf(data)],
    [channelText("account"), account && [...new Set([account.name, account.address])].join("\n")],
    [t("language"), foreignLanguage(data.guidance?.language ?? textFields(conversation.attributes).get("language"))],
    [t("started"), formatDateTime(conversation.createdAt)],
    [t("skills"), skillNamesOf(data).join(", ")],
    [t("priority"), conversation.priority === 0 || isOfCampaign(data) ? undefined : String(conversation.priority)],
    ...attributes.map(([name, value]): Fact => [labelOf(name), value]),
  ];
}
