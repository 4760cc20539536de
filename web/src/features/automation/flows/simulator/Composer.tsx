import timeoutIcon from "icons/hourglass-bottom.svg";
import { ChatComposer } from "../../../../shared/editing";
import { IconButton } from "../../../../shared/ui";
import { t } from "../texts";
import type { Simulation } from "./useSimulation";

export function Composer({ simulation: { run, busy, reply } }: { simulation: Simulation }) {
  const last = run?.turns.at(-1);
  const isAsking = last?.status === "message";
  const choices = isAsking ? last.events.filter(({ kind }) => kind === "say").at(-1)?.choices : [];
  return (
    <ChatComposer choices={choices} busy={busy} disabled={!isAsking} onSend={reply}>
      <IconButton
        icon={timeoutIcon}
        label={t("letTimePass")}
        disabled={!isAsking && last?.status !== "timer"}
        onClick={() => reply({ timeout: true })}
      />
    </ChatComposer>
  );
}
