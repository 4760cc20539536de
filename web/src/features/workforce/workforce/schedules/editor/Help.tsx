import keyboardIcon from "icons/keyboard.svg";
import { IconButton, Popover } from "../../../../../shared/ui";
import { usePlanning } from "../planning";
import { t } from "./texts";

const keys = [
  ["↑ ↓ ← →", "helpChoose"],
  ["Shift ← →", "helpMove"],
  ["Shift ↑ ↓", "helpSwap"],
  [", .", "helpStart"],
  ["- +", "helpEnd"],
  ["↵", "helpOpen"],
  ["Del", "helpDelete"],
] as const;

export function KeyboardHelp() {
  return (
    <Popover
      label={t("help")}
      trigger={(attributes) => <IconButton icon={keyboardIcon} label={t("help")} {...attributes} />}
    >
      {() => (
        <div className="schedule-panel stack">
          <p>{t("helpPointer")}</p>
          <dl>
            {keys.map(([labels, text]) => (
              <div key={text}>
                <dt className="ui-keys">
                  {labels.split(" ").map((label) => (
                    <kbd key={label}>{label}</kbd>
                  ))}
                </dt>
                <dd>{t(text)}</dd>
              </div>
            ))}
          </dl>
        </div>
      )}
    </Popover>
  );
}

/** Explains the colours of the coverage, and of the activity codes in use. */
export function Legend({ codes }: { codes: ReadonlySet<string> }) {
  const { overview } = usePlanning();
  return (
    <ul className="schedule-legend row" aria-label={t("legend")}>
      {(["covered", "short", "over"] as const).map((area) => (
        <li key={area} data-area={area}>
          {t(area)}
        </li>
      ))}
      {overview.activities
        .filter(({ id }) => codes.has(id))
        .map(({ id, name, category }) => (
          <li key={id} data-category={category}>
            {name}
          </li>
        ))}
    </ul>
  );
}
