import { type ReactNode, useId } from "react";
import { Banner } from "./Banner";
import { Button } from "./Button";
import { useCommands } from "./commands";
import { t } from "./texts";
import { useRunOnce } from "./useRunOnce";
import "./StepsBanner.css";

interface StepsBannerProps {
  icon: string;
  /** The step named `complete` is the main one. */
  steps: Record<string, { label: string; command: () => Promise<unknown> }>;
  children: ReactNode;
}

/** A state of a conversation or a call with its next steps, as buttons and in the command palette. */
export function StepsBanner({ icon, steps, children }: StepsBannerProps) {
  const id = useId();
  const runOnce = useRunOnce();
  const listed = Object.entries(steps).map(([name, { label, command }]) => ({
    name,
    label,
    run: () => runOnce(label, command),
  }));
  useCommands(
    listed.map(({ name, ...step }) => ({
      id: id + name,
      group: t("nextSteps"),
      icon,
      keywords: name,
      ...step,
    })),
  );
  const buttons = listed.map(({ name, label, run }) => (
    <Button key={name} size="small" variant={name === "complete" ? "primary" : "secondary"} onClick={run}>
      {label}
    </Button>
  ));
  return (
    <Banner flush icon={icon} action={<div className="ui-steps">{buttons}</div>}>
      {children}
    </Banner>
  );
}
