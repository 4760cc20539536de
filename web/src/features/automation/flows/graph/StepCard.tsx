import startIcon from "icons/play-fill.svg";
import type { ButtonHTMLAttributes } from "react";
import { Badge, Icon } from "../../../../shared/ui";
import type { Catalogue } from "../model/document";
import type { Choices } from "../server";
import { t } from "../texts";
import type { Card } from "./drawing";
import type { Overlay } from "./overlay";
import { StepIcon } from "./StepIcon";
import { summaryOf } from "./summary";
import { Template } from "./Template";

interface StepCardProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  card: Card;
  catalogue: Catalogue;
  choices: Choices;
  overlay: Overlay;
}

export function StepCard({ card: { id, step }, catalogue, choices, overlay, ...button }: StepCardProps) {
  const type = step && catalogue.get(step.type);
  const isVisited = overlay.visited?.has(id);
  return (
    <button
      type="button"
      className="flows-card"
      data-step={id}
      data-start={!step}
      data-visited={isVisited}
      aria-current={id === overlay.current && "step"}
      {...button}
    >
      <span className="row">
        {step ? <StepIcon type={type} /> : <Icon icon={startIcon} />}
        <strong className="truncate">{step ? id : t("start")}</strong>
        {step && <small>{type?.title ?? step.type}</small>}
      </span>
      {step && (
        <span className="flows-card-summary" dir="auto">
          <Template text={summaryOf(step, type, choices)} bare />
        </span>
      )}
      <span className="flows-card-badges">
        {overlay.badges
          ?.filter((badge) => badge.step === id)
          .map(({ tone, text }) => (
            <Badge key={text} tone={tone}>
              {text}
            </Badge>
          ))}
      </span>
      {isVisited && <span className="visually-hidden">{t("visited")}</span>}
    </button>
  );
}
