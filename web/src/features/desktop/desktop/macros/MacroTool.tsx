import macroIcon from "icons/magic.svg";
import { useState } from "react";
import { useList, useLoad, useSession } from "../../../../shared/api";
import type { Macro } from "../../../../shared/api/generated";
import { useStore } from "../../../../shared/state";
import { Dialog, ErrorState, PickList, Skeleton, useCommands, useIsPaletteOpen } from "../../../../shared/ui";
import { matchesQuery } from "../model/search";
import { servesCustomer, type Work } from "../model/work";
import { useDesktop } from "../state/context";
import { MacroRuns } from "./MacroRuns";
import { RunDialog } from "./RunDialog";
import { readContext } from "./readContext";
import { planSteps } from "./steps";
import { t } from "./texts";

/** Offers the macros in the More menu and the palette. They are loaded only when the agent looks for them. */
export function MacroTool({ work }: { work: Work }) {
  const runs = MacroRuns.of(useDesktop());
  const run = useStore(runs.runs).get(work.id);
  const [chosen, choose] = useState<Macro | "picking">();
  const isAllowed = useSession().permissions.includes("macros.read") && servesCustomer(work) && !run;
  const isPaletteOpen = useIsPaletteOpen();
  const list = useList("/macros", { isNeeded: isAllowed && (isPaletteOpen || chosen === "picking") });
  const division = work.data.conversation?.division;
  const macros = (list.data ?? []).filter((macro) => !macro.division || !division || macro.division === division);
  const look = { group: t("macros"), icon: macroIcon };
  const open = { id: "desktop.macros", label: t("runMacro"), menu: "organize" } as const;
  const named = macros.map((macro) => ({
    id: `desktop.macro.${macro.id}`,
    label: t("runNamed", { name: macro.name }),
    keywords: macro.description ?? undefined,
    run: () => choose(macro),
  }));
  useCommands(
    isAllowed ? [{ ...open, run: () => choose("picking") }, ...named].map((each) => ({ ...look, ...each })) : [],
  );
  const [query, setQuery] = useState("");
  const close = () => {
    choose(undefined);
    setQuery("");
  };
  if (run) return <RunDialog work={work} run={run} />;
  if (chosen !== "picking") return chosen ? <Preparing work={work} macro={chosen} onClose={close} /> : null;
  const items = macros
    .filter(({ name, description }) => matchesQuery(query, name, description))
    .sort((a, b) => a.name.localeCompare(b.name))
    .map((macro) => ({ id: macro.id, label: macro.name, description: macro.description ?? undefined, macro }));
  const pending = list.error ? <ErrorState error={list.error} onRetry={list.reload} /> : <Skeleton lines={2} />;
  return (
    <Dialog title={t("runMacro")} onClose={close} closeOnOutsideClick>
      <PickList
        label={t("search")}
        query={query}
        onQueryChange={setQuery}
        items={items}
        onPick={({ macro }) => choose(macro)}
        empty={list.data ? (macros.length === 0 ? t("noMacros") : undefined) : pending}
      />
    </Dialog>
  );
}

/** Loads what the preview shows. It is modal, so that keys meant for the preview do not reach the composer. */
function Preparing({ work, macro, onClose }: { work: Work; macro: Macro; onClose: () => void }) {
  const runs = MacroRuns.of(useDesktop());
  const { user } = useSession();
  const { error, reload } = useLoad(
    async (signal) => {
      const steps = planSteps(macro, await readContext(macro, work.data, user.name, signal));
      if (signal.aborted) return;
      runs.set(work.id, { name: macro.name, description: macro.description ?? undefined, steps });
      onClose();
    },
    [macro.id],
  );
  return (
    <Dialog title={macro.name} onClose={onClose}>
      {error ? <ErrorState error={error} onRetry={reload} /> : <Skeleton lines={macro.actions.length} />}
    </Dialog>
  );
}
