import { useState } from "react";
import type { IntentProposal } from "../../../shared/api/generated";
import { Button, SearchInput } from "../../../shared/ui";
import { type Draft, intentsOf, keyOf, likeliestIntents, type Target, titleOf } from "./model";
import { t } from "./texts";

/** With more intents than this, the list has a filter. */
const fewIntents = 12;

interface IntentButtonsProps {
  bot: Draft;
  group: IntentProposal;
  disabled: boolean;
  onAssign: (target: Target, title: string) => void;
}

/** A button for every intent of the bot, the likeliest for the group first. */
export function IntentButtons({ bot, group, disabled, onAssign }: IntentButtonsProps) {
  const [filter, setFilter] = useState("");
  const count = intentsOf(bot).length;
  if (count === 0) return null;
  const hasFilter = count > fewIntents;
  const wanted = hasFilter ? keyOf(filter) : "";
  const shown = likeliestIntents(bot, group).filter(({ intent }) =>
    keyOf(`${intent.id} ${titleOf(intent)}`).includes(wanted),
  );
  return (
    <>
      {hasFilter && (
        <SearchInput
          label={t("filterIntents")}
          value={filter}
          onChange={({ target }) => setFilter(target.value)}
          // Enter would submit the editor's form.
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
      )}
      <div className="bots-actions bots-targets">
        <span className="muted">{t(shown.length > 0 ? "addToIntent" : "noMatchingIntent")}</span>
        {shown.map(({ intent, position }) => (
          <Button
            key={position}
            size="small"
            variant={intent.id === group.similarIntent ? "primary" : "secondary"}
            aria-label={t("addTo", { title: titleOf(intent) })}
            disabled={disabled}
            onClick={() => onAssign(position, titleOf(intent))}
          >
            <span className="truncate">{titleOf(intent)}</span>
          </Button>
        ))}
      </div>
    </>
  );
}
