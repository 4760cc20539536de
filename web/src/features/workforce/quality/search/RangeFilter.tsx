import chevronIcon from "icons/chevron-down.svg";
import { useFields } from "../../../../shared/state";
import { Button, Field, FieldGroup, Icon, Input, Popover } from "../../../../shared/ui";
import type { Range } from "./address";
import { t } from "./texts";

/** An empty text is no bound. */
type Bounds = { minimum: string; maximum: string };

const above = { minimum: "1", maximum: "" };
const below = { minimum: "", maximum: "-1" };
const ranges: Record<Range, { min: number; max: number; presets: (Bounds & { label: string })[] }> = {
  Sentiment: {
    min: -100,
    max: 100,
    presets: [
      { label: t("negative"), ...below },
      { label: t("positive"), ...above },
    ],
  },
  Trend: {
    min: -100,
    max: 100,
    presets: [
      { label: t("declining"), ...below },
      { label: t("improving"), ...above },
    ],
  },
  Seconds: {
    min: 0,
    max: 31_536_000,
    presets: [
      { label: t("short"), minimum: "", maximum: "30" },
      { label: t("long"), minimum: "600", maximum: "" },
    ],
  },
};

interface RangeFilterProps {
  range: Range;
  bounds: Bounds;
  onChange: (bounds: Bounds) => void;
}

function describe(range: Range, { minimum, maximum }: Bounds): string {
  const preset = ranges[range].presets.find((each) => each.minimum === minimum && each.maximum === maximum);
  if (preset) return preset.label;
  if (minimum && maximum) return t("between", { minimum, maximum });
  return minimum ? t("atLeast", { minimum }) : maximum && t("atMost", { maximum });
}

export function RangeFilter({ range, bounds, onChange }: RangeFilterProps) {
  const chosen = describe(range, bounds);
  return (
    <Popover
      label={t(range)}
      trigger={(attributes) => (
        <Button className="ui-multi-select" data-active={!!chosen} {...attributes}>
          <span className="truncate">{chosen ? `${t(range)}: ${chosen}` : t(range)}</span>
          <Icon icon={chevronIcon} size={10} />
        </Button>
      )}
    >
      {(close) => (
        <Choices
          range={range}
          bounds={bounds}
          onChange={(changed) => {
            close();
            onChange(changed);
          }}
        />
      )}
    </Popover>
  );
}

function Choices({ range, bounds, onChange }: RangeFilterProps) {
  const { min, max, presets } = ranges[range];
  const { values, bind } = useFields(bounds);
  const [low, high] = [Number(values.minimum || min), Number(values.maximum || max)];
  const isValid = [low, high].every(Number.isInteger) && min <= low && low <= high && high <= max;
  return (
    <>
      <FieldGroup label={t(range)} hint={t(`hint.${range}`)} error={isValid ? undefined : t("badRange")}>
        <div className="row">
          {presets.map((preset) => (
            <Button key={preset.label} onClick={() => onChange(preset)}>
              {preset.label}
            </Button>
          ))}
        </div>
        <div className="row">
          {(["minimum", "maximum"] as const).map((name) => (
            <Field key={name} label={t(name)}>
              <Input type="number" min={min} max={max} {...bind(name)} />
            </Field>
          ))}
        </div>
      </FieldGroup>
      <div className="row">
        <Button disabled={!isValid} onClick={() => onChange(values)}>
          {t("apply")}
        </Button>
        <Button variant="ghost" onClick={() => onChange({ minimum: "", maximum: "" })}>
          {t("clear")}
        </Button>
      </div>
    </>
  );
}
