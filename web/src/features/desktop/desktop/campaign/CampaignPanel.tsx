import collapsedIcon from "icons/chevron-down.svg";
import expandedIcon from "icons/chevron-up.svg";
import { useState } from "react";
import { api } from "../../../../shared/api";
import type { CampaignContactAction, ConversationCampaign } from "../../../../shared/api/generated";
import { type Fact, Facts } from "../../../../shared/conversation";
import { useCall } from "../../../../shared/phone";
import { attemptResults, formatDateTime, labelOf } from "../../../../shared/text";
import { Badge, Banner, Button, ConfirmDialog, IconButton } from "../../../../shared/ui";
import { servesCustomer, type Work } from "../model/work";
import { PreviewBanner } from "./PreviewBanner";
import { t } from "./texts";
import type { LoadedCampaign } from "./useCampaign";
import "./Campaign.css";

type Action = CampaignContactAction["action"];

/** The campaign or the API message that has started a conversation, and its contact. */
export function CampaignPanel({ work, result: { data, error, reload } }: { work: Work; result: LoadedCampaign }) {
  const call = useCall(work.id);
  const [isOpen, setOpen] = useState(true);
  if (!data) {
    if (error === undefined) return null;
    return (
      <Banner
        flush
        tone="warning"
        action={
          <Button size="small" onClick={reload}>
            {t("tryAgain")}
          </Button>
        }
      >
        {t("loadFailed")}
      </Banner>
    );
  }
  const { attempt } = data;
  const isBeforeCall = attempt.mode === "preview" && !attempt.placed && !call && work.segment?.role === "owner";
  return (
    <>
      {isBeforeCall && <PreviewBanner work={work} campaign={data} />}
      <section className="campaign-panel" aria-label={t("campaign")}>
        <div className="campaign-panel-heading">
          <h3>{titleOf(data)}</h3>
          <ContactActions work={work} campaign={data} onDone={reload} />
          <IconButton
            size="small"
            icon={isOpen ? expandedIcon : collapsedIcon}
            label={t("details")}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          />
        </div>
        {isOpen && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the values.
          <div className="campaign-panel-values" tabIndex={0}>
            <Facts facts={factsOf(data)} />
          </div>
        )}
      </section>
    </>
  );
}

function titleOf({ attempt: { campaign, channel }, campaignName }: ConversationCampaign): string {
  if (!campaign) return t("title.api");
  return t(channel === "voice" ? "title.call" : "title.reply", { name: campaignName ?? campaign });
}

function factsOf({ attempt, values, earlierResults }: ConversationCampaign): Fact[] {
  return [
    // A label is the column's heading in files, or else its name.
    ...values.map(({ label, value }): Fact => [/^[a-z]\w*$/.test(label) ? labelOf(label) : label, value]),
    [t("sent"), attempt.channel !== "voice" && formatDateTime(attempt.startedAt)],
    [t("tag"), attempt.tag],
    [t("earlier"), earlierResults.map((result) => attemptResults[result]).join(", ")],
  ];
}

function ContactActions({
  work,
  campaign,
  onDone,
}: {
  work: Work;
  campaign: ConversationCampaign;
  onDone: () => void;
}) {
  const [asked, ask] = useState<Action>();
  const control = (action: Action, isDone: boolean) =>
    isDone ? (
      <Badge tone="warning">{t(`${action}.done`)}</Badge>
    ) : (
      servesCustomer(work) && (
        <Button size="small" onClick={() => ask(action)}>
          {t(action)}
        </Button>
      )
    );
  return (
    <>
      {control("doNotContact", campaign.isBlocked)}
      {typeof campaign.callable === "boolean" && control("uncallable", !campaign.callable)}
      {asked && (
        <ConfirmDialog
          title={t(`${asked}.question`)}
          description={t(`${asked}.hint`)}
          confirmLabel={t(asked)}
          danger
          onConfirm={() =>
            api
              .post("/conversations/{id}/campaign/actions", { path: { id: work.id }, body: { action: asked } })
              .then(onDone)
          }
          onClose={() => ask(undefined)}
        />
      )}
    </>
  );
}
