import backIcon from "icons/chevron-left.svg";
import suggestionsIcon from "icons/lightbulb.svg";
import detailsIcon from "icons/person-lines-fill.svg";
import type { ReactNode } from "react";
import { navigate } from "../../../../shared/router";
import { Avatar, Badge, Icon, IconButton, mediumOf } from "../../../../shared/ui";
import { t as assistText } from "../assist/texts";
import { Stopwatch } from "../Countdown";
import { appearanceOf } from "../channel/appearance";
import { addressBesideName, personName, queueNameOf, titleOf, topicOf } from "../model/identity";
import type { Work } from "../model/work";
import { desktopPath } from "../paths";
import { shortcuts } from "../shortcuts";
import { t } from "../texts";
import { StateBadge } from "../work/StateBadge";
import { Actions } from "./Actions";

interface HeaderProps {
  work: Work;
  /** A campaign's preview has its own actions. */
  isPreview?: boolean;
  /** Given where the screen is too narrow to show the customer beside the thread. */
  onShowDetails?: () => void;
  /** Given on such a screen if the queue has a copilot. */
  onShowSuggestions?: () => void;
  /** Further buttons, before the actions. */
  children?: ReactNode;
}

export function ConversationHeader({ work, isPreview, onShowDetails, onShowSuggestions, children }: HeaderProps) {
  const { data, state, segment } = work;
  const { icon, label } = appearanceOf(data);
  const about = data.channel ? [label, topicOf(data), addressBesideName(data)] : [topicOf(data) ?? label];
  const facts = [...about, queueNameOf(data)].filter(Boolean);
  return (
    <header className="conversation-header">
      <span className="conversation-back">
        <IconButton icon={backIcon} label={t("backToWork")} onClick={() => navigate(desktopPath)} />
      </span>
      <Avatar name={personName(data)} icon={data.item && mediumOf("workitem").icon} />
      <div className="conversation-title">
        <div className="row">
          {data.channel && <Icon icon={icon} />}
          <h2 className="truncate">{titleOf(data)}</h2>
          <StateBadge state={state} />
        </div>
        <p className="truncate" title={facts.join(" · ")}>
          {data.conversation?.customerUnverified && (
            <>
              <Badge tone="warning">{t("unverified")}</Badge>{" "}
            </>
          )}
          {segment?.connectedAt && (
            <>
              <Stopwatch since={segment.connectedAt} />
              {" · "}
            </>
          )}
          {facts.join(" · ")}
        </p>
      </div>
      {children}
      {segment && !isPreview && <Actions work={work} />}
      {onShowSuggestions && (
        <IconButton icon={suggestionsIcon} label={assistText("suggestions")} onClick={onShowSuggestions} />
      )}
      {onShowDetails && (
        <IconButton
          icon={detailsIcon}
          label={t("customerDetails")}
          shortcut={shortcuts.details}
          onClick={onShowDetails}
        />
      )}
    </header>
  );
}
