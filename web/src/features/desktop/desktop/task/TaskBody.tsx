import caseIcon from "icons/card-text.svg";
import historyIcon from "icons/clock-history.svg";
import noteIcon from "icons/lock.svg";
import { useEffect, useRef, useState } from "react";
import { OriginButton } from "../../../../shared/history";
import { Badge, Tabs, useCommands } from "../../../../shared/ui";
import {
  CaptureTrail,
  CaseForm,
  Description,
  History,
  type ItemProps,
  Links,
  Summary,
} from "../../../../shared/workitem";
import { Composer } from "../composer/Composer";
import { commandsFor } from "../conversation/commands";
import type { Work } from "../model/work";
import { shortcuts } from "../shortcuts";
import { useDesktop } from "../state/context";
import { Thread } from "../thread/Thread";
import { t } from "./texts";
import "./Task.css";

const parts = [
  { id: "case", icon: caseIcon, shortcut: shortcuts.reply },
  { id: "notes", icon: noteIcon, shortcut: shortcuts.note },
  { id: "history", icon: historyIcon, shortcut: undefined },
] as const;

/** A work item's case, notes and history, in the place of a conversation's thread. */
export function TaskBody({ work, ...props }: ItemProps & { work: Work }) {
  const desktop = useDesktop();
  const { complete } = commandsFor(desktop, work);
  const isWritingNote = work.segment && desktop.drafts.of(work.id).get().note;
  const [tab, setTab] = useState<(typeof parts)[number]["id"]>(isWritingNote ? "notes" : "case");
  const isInConsult = work.state === "consulting" || work.state === "consulted";
  useEffect(() => {
    if (isInConsult) setTab("notes");
  }, [isInConsult]);
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (tab !== "notes" && document.activeElement === document.body) page.current?.focus();
  }, [tab]);
  useCommands(
    parts
      .filter(({ id }) => id !== tab)
      .map(({ id, ...look }) => ({
        id: `desktop.task.${id}`,
        label: t(`show.${id}`),
        group: t("workItem"),
        ...look,
        run: () => setTab(id),
      })),
  );
  const notes = work.data.notes?.length ?? 0;
  const tabs = parts.map(({ id }) => ({
    id,
    label: (
      <>
        {t(`tab.${id}`)}
        {id === "notes" && notes > 0 && <Badge tone="warning">{notes}</Badge>}
      </>
    ),
  }));
  return (
    <div className="desktop-task">
      <Tabs label={t("workItem")} tabs={tabs} selected={tab} onSelect={setTab}>
        {tab === "notes" ? (
          <>
            <Thread work={work} />
            {work.segment && <Composer work={work} />}
          </>
        ) : (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the page.
          <div ref={page} className="desktop-task-page stack" tabIndex={0}>
            {tab === "history" ? (
              <History item={props.item} worktype={props.worktype} />
            ) : (
              <>
                <Summary {...props} onComplete={complete} />
                <Description item={props.item} />
                <OriginButton item={props.item} />
                <CaseForm {...props} />
                {props.item.source && <CaptureTrail item={props.item.id} />}
                <Links {...props} />
              </>
            )}
          </div>
        )}
      </Tabs>
    </div>
  );
}
