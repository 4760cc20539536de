import scriptIcon from "icons/card-checklist.svg";
import historyIcon from "icons/clock-history.svg";
import suggestionsIcon from "icons/lightbulb.svg";
import linkIcon from "icons/link-45deg.svg";
import detailsIcon from "icons/person-lines-fill.svg";
import whyIcon from "icons/question-circle.svg";
import missingIcon from "icons/slash-circle.svg";
import callbackIcon from "icons/telephone-outbound.svg";
import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { hasStatus } from "../../../../shared/api";
import { HoldBanner, isSpoken } from "../../../../shared/conversation";
import { ConversationLabels } from "../../../../shared/labels";
import {
  Badge,
  Dialog,
  EmptyState,
  ErrorState,
  LinkButton,
  Skeleton,
  useCommands,
  useFileDrop,
} from "../../../../shared/ui";
import { AskColleagueCommand, AskColleaguePane, useIsAsking } from "../../../colleagues/team";
import { SuggestionPanel } from "../assist/SuggestionPanel";
import { TopSuggestion } from "../assist/TopSuggestion";
import { t as assistText } from "../assist/texts";
import { useAssist } from "../assist/useAssist";
import { CallSection } from "../call/CallSection";
import { CampaignPanel } from "../campaign/CampaignPanel";
import { useCampaign } from "../campaign/useCampaign";
import { PossibleOptOut } from "../channel/PossibleOptOut";
import { CoBrowseBanner, CoBrowseCommand, CoBrowsePane } from "../cobrowse/CoBrowse";
import { useCoBrowse } from "../cobrowse/useCoBrowse";
import { Composer, type ComposerHandle } from "../composer/Composer";
import { CustomerDetails } from "../customer/CustomerDetails";
import { LinkCustomerDialog } from "../customer/LinkCustomerDialog";
import { ScheduleCallbackDialog } from "../customer/ScheduleCallbackDialog";
import { WhyMe } from "../customer/WhyMe";
import { FollowUpBanner } from "../followup/FollowUpBanner";
import { GuidanceBar } from "../guidance/GuidanceBar";
import { ScriptPanel } from "../guidance/ScriptPanel";
import { CustomerHistory, useHasHistory } from "../history/CustomerHistory";
import { t as historyText } from "../history/texts";
import { canLinkCustomer, servesCustomer, type Work, writableKinds } from "../model/work";
import { desktopPath } from "../paths";
import { shortcuts } from "../shortcuts";
import { useConversationData, useDesktop } from "../state/context";
import { itemPropsOf } from "../task/itemProps";
import { TaskBody } from "../task/TaskBody";
import { t } from "../texts";
import { Thread } from "../thread/Thread";
import { useMediaQuery } from "../useMediaQuery";
import { VisitorBanner } from "../visitor/VisitorBanner";
import { ConversationHeader } from "./ConversationHeader";
import { Finished } from "./Finished";
import { type Side, SidePane, type SidePart } from "./SidePane";
import { StatusBanner } from "./StatusBanner";
import "./Conversation.css";

/** One conversation: its thread and composer, and the customer beside them. */
export function ConversationView({ id }: { id: string }) {
  const desktop = useDesktop();
  const data = useConversationData(id);
  if (data.conversation) return <LoadedConversation work={desktop.describe(data)} />;
  const error = data.conversationError;
  return (
    <section className="conversation" aria-label={t("conversation")}>
      {error === undefined ? (
        <Skeleton lines={6} />
      ) : hasStatus(error, 403, 404) ? (
        <EmptyState
          icon={missingIcon}
          title={t("conversationMissing")}
          description={t("conversationMissingHint")}
          action={<LinkButton to={desktopPath}>{t("backToWork")}</LinkButton>}
        />
      ) : (
        <ErrorState error={error} onRetry={() => desktop.conversation(id)?.reloadAll()} />
      )}
    </section>
  );
}

function LoadedConversation({ work }: { work: Work }) {
  const { id, data, state, segment, wrapUp } = work;
  const coBrowse = useCoBrowse(work);
  const isAsking = useIsAsking(id);
  // A shared page or team chat takes the place of the side pane.
  const hasRoom = useMediaQuery("(min-width: 1200px)") && coBrowse.session?.state !== "active";
  const isWide = hasRoom && !isAsking;
  const [dialog, setDialog] = useState<Side | "link" | "callback" | "why">();
  const [chosenSide, setSide] = useState<Side>();
  const composer = useRef<ComposerHandle>(null);
  const task = itemPropsOf(useDesktop(), work);
  const campaign = useCampaign(work);
  const hasScript = !!data.guidance?.script;
  const hasHistory = useHasHistory(data);
  const close = () => setDialog(undefined);
  const { drafts } = useDesktop();
  const drop = useFileDrop(writableKinds(work).includes("reply"), (files) => {
    drafts.update(id, { kind: "reply" });
    drafts.attach(id, files);
  });
  const group = t("conversation");
  const show = (part: Side, elementId: string) => {
    flushSync(() => (isWide ? setSide(part) : setDialog(part)));
    if (isWide || part === "suggestions") document.getElementById(elementId)?.focus();
  };
  const showDetails = () => show("details", "customer-details");
  const showHistory = () => show("history", "customer-history");
  const showScript = () => show("script", "conversation-script");
  const showSuggestions = () => show("suggestions", "conversation-suggestions");
  const hasComposer = !!segment && !task;
  const insert = (text: string) => {
    flushSync(close);
    composer.current?.insert(text);
  };
  const assist = useAssist(work, { insert: hasComposer ? insert : undefined, showScript });
  const knowledgeCommand = {
    id: "desktop.knowledge",
    label: assistText(assist.canSearch ? "search" : "suggestions"),
    group: assistText("suggestions"),
    icon: suggestionsIcon,
    shortcut: shortcuts.knowledge,
    run: assist.canSearch ? () => show("suggestions", "knowledge-search") : showSuggestions,
  };
  const link = () => setDialog("link");
  const callBack = () => setDialog("callback");
  const explain = () => setDialog("why");
  useCommands([
    {
      id: "desktop.details",
      label: t("customerDetails"),
      group,
      icon: detailsIcon,
      shortcut: shortcuts.details,
      run: showDetails,
    },
    ...(hasHistory
      ? [
          {
            id: "desktop.history",
            label: historyText("customerHistory"),
            group,
            icon: historyIcon,
            menu: "help" as const,
            run: showHistory,
          },
        ]
      : []),
    { id: "desktop.why", label: t("whyMe"), group, icon: whyIcon, run: explain },
    ...(hasScript ? [{ id: "desktop.script", label: t("script"), group, icon: scriptIcon, run: showScript }] : []),
    ...(assist.isEnabled ? [knowledgeCommand] : []),
    ...(canLinkCustomer(work)
      ? [{ id: "desktop.link", label: t("linkCustomer"), group, icon: linkIcon, run: link }]
      : []),
    ...(servesCustomer(work)
      ? [
          {
            id: "desktop.callback",
            label: t("scheduleCallback"),
            group,
            icon: callbackIcon,
            menu: "organize" as const,
            run: callBack,
          },
        ]
      : []),
  ]);
  const details = (
    <CustomerDetails work={work} campaign={campaign.data} onLink={link} onCallBack={callBack} onExplain={explain} />
  );
  const suggestions = <SuggestionPanel assist={assist} />;
  const parts: SidePart[] = [];
  if (hasScript) parts.push({ id: "script", label: t("script"), content: <ScriptPanel work={work} /> });
  if (assist.isEnabled) {
    parts.push({
      id: "suggestions",
      label: <SuggestionsTab count={assist.suggestions.length} />,
      content: suggestions,
    });
  }
  parts.push({ id: "details", label: t("customerTab"), content: details });
  const history = <CustomerHistory data={data} />;
  if (hasHistory) parts.push({ id: "history", label: historyText("history"), content: history });
  const side = (parts.find((part) => part.id === chosenSide) ?? parts[0])?.id ?? "details";
  const seesSuggestions = isWide && side === "suggestions";
  return (
    <>
      <section
        className="conversation"
        aria-label={t("conversation")}
        data-conversation={id}
        data-phase={segment ? "active" : state}
        {...drop.handlers}
      >
        <ConversationHeader
          work={work}
          isPreview={campaign.data?.isPreview}
          onShowDetails={isWide ? undefined : showDetails}
          onShowSuggestions={assist.isEnabled && !isWide ? showSuggestions : undefined}
        />
        {data.conversation && !task && <ConversationLabels conversation={data.conversation} isEditable />}
        <AskColleagueCommand conversation={id} />
        <CoBrowseCommand coBrowse={coBrowse} />
        {isSpoken(data.conversation?.mediaType) && <CallSection work={work} />}
        <StatusBanner work={work} />
        <HoldBanner id={id} flush />
        <VisitorBanner data={data} />
        <FollowUpBanner work={work} />
        <CoBrowseBanner coBrowse={coBrowse} />
        <CampaignPanel work={work} result={campaign} />
        <GuidanceBar work={work} onShowScript={hasScript && !isWide ? showScript : undefined} />
        {task ? <TaskBody work={work} {...task} /> : <Thread work={work} />}
        {assist.isEnabled && (
          <TopSuggestion work={work} assist={assist} onShowAll={seesSuggestions ? undefined : showSuggestions} />
        )}
        <PossibleOptOut data={data} />
        {state !== "loading" && state !== "snoozed" && (!segment || wrapUp) && (
          <Finished key={wrapUp?.segment.id} work={work} />
        )}
        {hasComposer && <Composer work={work} handle={composer} />}
        {drop.isOver && <div className="ui-file-drop">{t("dropFiles")}</div>}
      </section>
      <CoBrowsePane conversation={id} coBrowse={coBrowse} />
      {isAsking && <AskColleaguePane conversation={id} isBeside={hasRoom} />}
      {isWide && <SidePane parts={parts} selected={side} onSelect={setSide} />}
      {dialog === "suggestions" && (
        <Dialog title={assistText("suggestions")} onClose={close} closeOnOutsideClick>
          {suggestions}
        </Dialog>
      )}
      {dialog === "script" && (
        <Dialog title={t("script")} onClose={close}>
          <ScriptPanel work={work} />
        </Dialog>
      )}
      {dialog === "details" && (
        <Dialog title={t("customerDetails")} onClose={close} closeOnOutsideClick>
          {details}
        </Dialog>
      )}
      {dialog === "history" && (
        <Dialog title={historyText("customerHistory")} onClose={close} closeOnOutsideClick>
          {history}
        </Dialog>
      )}
      {dialog === "link" && <LinkCustomerDialog data={data} onClose={close} />}
      {dialog === "callback" && <ScheduleCallbackDialog data={data} onClose={close} />}
      {dialog === "why" && (
        <Dialog title={t("whyMe")} description={t("whyMeHint")} onClose={close} closeOnOutsideClick>
          <WhyMe data={data} />
        </Dialog>
      )}
    </>
  );
}

function SuggestionsTab({ count }: { count: number }) {
  return (
    <>
      {assistText("suggestions")} {count > 0 && <Badge>{count}</Badge>}
    </>
  );
}
