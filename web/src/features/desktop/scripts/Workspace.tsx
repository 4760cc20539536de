import settingsIcon from "icons/gear.svg";
import plusIcon from "icons/plus-lg.svg";
import { useEffect, useState } from "react";
import type { AgentScript, ScriptProblem } from "../../../shared/api/generated";
import { ScriptForm } from "../../../shared/conversation";
import { type History, ProblemList } from "../../../shared/editing";
import { useQueryParameter } from "../../../shared/router";
import { labelOf, textFields } from "../../../shared/text";
import { Badge, Button, ErrorState, Field, FieldGroup, Input, Switch, Tabs } from "../../../shared/ui";
import { attributesOf, freeName, maxPages, problemsAt } from "./document";
import { PageEditor } from "./PageEditor";
import { Settings } from "./Settings";
import { t } from "./texts";
import { type Example, usePreview } from "./usePreview";

/** No page can have this id. */
const settings = "*";

/** The outline, the selected page's form, and the preview. */
export function Workspace({ history, wasRefused }: { history: History<AgentScript>; wasRefused: boolean }) {
  const script = history.value;
  const [chosen, choose] = useQueryParameter("page");
  const [openBlock, setOpenBlock] = useState<number>();
  const [tab, setTab] = useState<"preview" | "problems">("preview");
  const [example, setExample] = useState<Example>({ attributes: {}, failsActions: false });
  const index = Math.max(
    0,
    script.pages.findIndex(({ id }) => id === chosen),
  );
  const page = chosen === settings ? undefined : script.pages[index];
  const select = (id: string, block?: number) => {
    choose(id);
    setOpenBlock(block);
  };
  const { session, problems, error, reload } = usePreview(script, page?.id, example, select);
  useEffect(() => {
    if (!wasRefused) return;
    reload();
    setTab("problems");
  }, [wasRefused, reload]);
  const tabs = [
    { id: "preview", label: t("preview") },
    {
      id: "problems",
      label: (
        <>
          {t("problems")} {problems.length > 0 && <Badge tone="danger">{problems.length}</Badge>}
        </>
      ),
    },
  ] as const;
  return (
    <div className="scripts-workspace">
      <Outline history={history} selected={page?.id} problems={problems} onSelect={select} />
      <div className="scripts-form stack">
        {page ? (
          <PageEditor
            history={history}
            page={page}
            problems={problemsAt(problems, `/pages/${index}`)}
            open={openBlock}
            onOpen={(block) => select(page.id, block)}
          />
        ) : (
          <Settings history={history} problems={problems} />
        )}
      </div>
      <aside className="scripts-side" aria-label={t("previewAndProblems")}>
        <Tabs label={t("previewAndProblems")} tabs={tabs} selected={tab} onSelect={setTab}>
          {tab === "problems" ? (
            <ProblemList
              problems={problems.map((problem) => locate(problem, script))}
              onSelect={(problem) => select(problem.page, problem.block)}
            />
          ) : (
            <div className="scripts-preview">
              {error === undefined ? <ScriptForm session={session} /> : <ErrorState error={error} onRetry={reload} />}
              <ExampleFields script={script} example={example} onChange={setExample} />
            </div>
          )}
        </Tabs>
      </aside>
    </div>
  );
}

function locate({ pointer, detail }: ScriptProblem, script: AgentScript) {
  const [, pageIndex, blockIndex, member = ""] = /^(?:\/pages\/(\d+)(?:\/blocks\/(\d+))?)?\/?(\w*)/.exec(pointer) ?? [];
  const page = script.pages[Number(pageIndex)];
  const block = page?.blocks?.[Number(blockIndex)];
  const place = [page?.title ?? t("settings"), block && (block.label || t(`type.${block.type}`)), labelOf(member)];
  return {
    severity: "error" as const,
    message: detail,
    place: [...new Set(place.filter(Boolean))].join(" · "),
    page: page?.id ?? settings,
    block: block && Number(blockIndex),
  };
}

interface OutlineProps {
  history: History<AgentScript>;
  selected: string | undefined;
  problems: readonly ScriptProblem[];
  onSelect: (page: string) => void;
}

function Outline({ history: { value: script, change }, selected, problems, onSelect }: OutlineProps) {
  const { pages } = script;
  const add = () => {
    const id = freeName(
      "page",
      pages.map((page) => page.id),
    );
    change({ ...script, pages: [...pages, { id, title: t("newPage", { number: pages.length + 1 }), blocks: [] }] });
    onSelect(id);
  };
  return (
    <nav className="scripts-outline" aria-label={t("pages")}>
      <Button variant="ghost" icon={settingsIcon} aria-current={!selected} onClick={() => onSelect(settings)}>
        {t("settings")}
      </Button>
      {pages.map(({ id, title }, index) => {
        const count = problemsAt(problems, `/pages/${index}`).length;
        return (
          <Button key={id} variant="ghost" aria-current={id === selected} onClick={() => onSelect(id)}>
            <span className="scripts-number">{index + 1}</span>
            <span className="truncate">{title}</span>
            {count > 0 && <Badge tone="danger">{count}</Badge>}
          </Button>
        );
      })}
      <Button variant="ghost" icon={plusIcon} disabled={pages.length >= maxPages} onClick={add}>
        {t("addPage")}
      </Button>
    </nav>
  );
}

function ExampleFields({
  script,
  example,
  onChange,
}: {
  script: AgentScript;
  example: Example;
  onChange: (example: Example) => void;
}) {
  const { attributes, failsActions } = example;
  return (
    <FieldGroup label={t("example")} hint={t("exampleHint")}>
      <div className="stack">
        {attributesOf(script).map((name) => (
          <Field key={name} label={`attributes.${name}`}>
            <Input
              value={textFields(attributes).get(name) ?? ""}
              onChange={(event) =>
                onChange({ failsActions, attributes: { ...attributes, [name]: event.target.value } })
              }
            />
          </Field>
        ))}
        <Switch
          label={t("failsActions")}
          checked={failsActions}
          onChange={(fails) => onChange({ attributes, failsActions: fails })}
        />
      </div>
    </FieldGroup>
  );
}
