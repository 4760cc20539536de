import negativeIcon from "icons/emoji-frown.svg";
import positiveIcon from "icons/emoji-smile.svg";
import topicIcon from "icons/tag.svg";
import type { QualityDetail, TranscriptLine } from "../../../../shared/api/generated";
import { Button, Icon, type Tone } from "../../../../shared/ui";
import { t } from "./texts";

export interface Marker {
  id: string;
  label: string;
  icon: string;
  tone: Tone;
}

const positive: Marker = { id: "+", label: t("positive"), icon: positiveIcon, tone: "success" };
const negative: Marker = { id: "-", label: t("negative"), icon: negativeIcon, tone: "danger" };

export function markersOf({ markers, topics }: TranscriptLine, names: QualityDetail["names"]): Marker[] {
  return [
    ...(markers.includes(-1) ? [negative] : []),
    ...(markers.includes(1) ? [positive] : []),
    ...topics.map((id): Marker => ({ id, label: names[id] ?? id, icon: topicIcon, tone: "accent" })),
  ];
}

/** A line's markers on the waveform. The transcript and the buttons give the same to the keyboard. */
export function Pin({ markers, share }: { markers: readonly Marker[]; share: number }) {
  return (
    <span className="quality-pin" style={{ left: `${100 * share}%` }}>
      {markers.map(({ id, label, icon, tone }) => (
        <span key={id} data-tone={tone} title={label}>
          <Icon icon={icon} size={11} />
        </span>
      ))}
    </span>
  );
}

interface MarkerButtonsProps {
  /** The markers of each line. */
  markers: readonly Marker[][];
  current: number;
  onChoose: (line: number) => void;
}

/** A button for each sentiment and topic, which steps through its lines. */
export function MarkerButtons({ markers, current, onChoose }: MarkerButtonsProps) {
  const kinds = new Map(markers.flat().map((marker) => [marker.id, marker]));
  if (kinds.size === 0) return null;
  return (
    <fieldset className="quality-markers row" aria-label={t("markers")}>
      {[...kinds.values()].map(({ id, label, icon, tone }) => {
        const lines = markers.flatMap((own, line) => (own.some((each) => each.id === id) ? [line] : []));
        const next = lines.find((line) => line > current) ?? lines[0] ?? 0;
        return (
          <Button
            key={id}
            size="small"
            icon={icon}
            data-tone={tone}
            title={t("nextMarker")}
            onClick={() => onChoose(next)}
          >
            {label} <span className="muted">{lines.length}</span>
          </Button>
        );
      })}
    </fieldset>
  );
}
