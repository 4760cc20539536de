import { Facts } from "../conversation";
import { formatDateTime, formatList, textFields } from "../text";
import { Badge } from "../ui";
import { agentsOf, mediumOfConversation, outcomeOf, type RecordData, subjectOf, titleOfRecord } from "./record";
import { t } from "./texts";

/** Who took part in a conversation, when, and how it ended. */
export function RecordFacts({ data }: { data: RecordData }) {
  const { conversation, names, rating } = data;
  const { queue, createdAt, endedAt, customerUnverified } = conversation;
  const customer = (
    <>
      {titleOfRecord(data)} {customerUnverified && <Badge tone="warning">{t("unverified")}</Badge>}
    </>
  );
  return (
    <Facts
      facts={[
        [t("customer"), customer],
        [t("subject"), subjectOf(conversation)],
        [t("channel"), mediumOfConversation(conversation).label],
        [t("queue"), textFields(names.queues).get(queue) ?? queue],
        [t("agents"), formatList(agentsOf(conversation, names))],
        [t("started"), formatDateTime(createdAt)],
        [t("ended"), endedAt && formatDateTime(endedAt)],
        [t("outcome"), outcomeOf(conversation, names)],
        [t("rating"), rating && t("score", { score: rating.score })],
        [t("ratingComment"), rating?.comment],
      ]}
    />
  );
}
