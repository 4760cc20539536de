import openIcon from "icons/box-arrow-up-right.svg";
import plusIcon from "icons/plus-lg.svg";
import { useState } from "react";
import { api, largestPage, readPages, useLoad } from "../../../../shared/api";
import type { WebDeployment } from "../../../../shared/api/generated";
import { NameDialog, type Naming } from "../../../../shared/editing";
import {
  Button,
  ConfirmDialog,
  Field,
  Input,
  LinkButton,
  rejectFields,
  Switch,
  WhenLoaded,
} from "../../../../shared/ui";
import { ReferenceInput } from "../form/ReferenceInput";
import { nameIn } from "../server";
import { t } from "../texts";
import type { Editor } from "./useEditor";

/** Puts a published flow on web deployments. */
export function Widgets({ editor }: { editor: Editor }) {
  return (
    <div className="flows-section stack">
      <div>
        <h2>{t("widgets")}</h2>
        <p className="muted">{t(editor.canDeploy ? "widgetsHint" : "widgetsNoRight")}</p>
      </div>
      {editor.canDeploy && <WidgetList editor={editor} />}
    </div>
  );
}

function WidgetList({ editor }: { editor: Editor }) {
  const { id, summary, choices } = editor;
  const list = useLoad(
    (signal) => readPages((cursor) => api.get("/web-deployments", { query: { limit: largestPage, cursor }, signal })),
    [],
  );
  const hasDemo = useLoad(async (signal) => (await fetch("/demo", { signal })).ok, []).data;
  const [switching, setSwitching] = useState<WebDeployment>();
  const [isCreating, setCreating] = useState(false);
  const action = switching?.flow === id ? "off" : "on";
  const save = async (path: { id: string }) => {
    const { data, etag } = await api.getVersioned("/web-deployments/{id}", { path });
    await api.put("/web-deployments/{id}", {
      path,
      body: { ...data, flow: action === "on" ? id : undefined },
      ifMatch: etag,
    });
    list.reload();
  };
  const draw = (widget: WebDeployment) => (
    <div key={widget.id} className="flows-line">
      <Switch
        label={widget.name}
        hint={
          widget.flow && widget.flow !== id
            ? t("runsOther", { name: nameIn(choices, "flows", widget.flow) })
            : undefined
        }
        checked={widget.flow === id}
        onChange={() => setSwitching(widget)}
      />
      {widget.flow === id && <WidgetLinks widget={widget} hasDemo={hasDemo} />}
    </div>
  );
  return (
    <>
      <WhenLoaded result={list}>
        {({ items }) => items.filter(({ division }) => !summary.division || division === summary.division).map(draw)}
      </WhenLoaded>
      <Button className="flows-add" size="small" icon={plusIcon} onClick={() => setCreating(true)}>
        {t("newWidget")}
      </Button>
      {switching && (
        <ConfirmDialog
          title={t(`widget.${action}.title`, { name: switching.name })}
          description={t(`widget.${action}.hint`)}
          confirmLabel={t(`widget.${action}`)}
          onConfirm={() => save({ id: switching.id })}
          onClose={() => setSwitching(undefined)}
        />
      )}
      {isCreating && <NewWidget editor={editor} onCreated={list.reload} onClose={() => setCreating(false)} />}
    </>
  );
}

function NewWidget({ editor, onCreated, onClose }: { editor: Editor; onCreated: () => void; onClose: () => void }) {
  const queues = editor.choices.queues ?? [];
  const used = queues.find(({ id }) => editor.flow.steps.some((step) => step.queue === id));
  const [queue, setQueue] = useState(used?.id ?? "");
  const [site, setSite] = useState("");
  const create = async ({ id, ...naming }: Naming) => {
    rejectFields({ "/topics/0/queue": !queue && t("queueMissing") });
    const allowedOrigins = ["self", site.trim().replace(/\/$/, "")].filter(Boolean);
    const body = { ...naming, flow: editor.id, allowedOrigins, topics: [{ id: "general", label: naming.name, queue }] };
    await api.put("/web-deployments/{id}", { path: { id }, body, createOnly: true });
    onCreated();
  };
  return (
    <NameDialog
      title={t("newWidget")}
      submitLabel={t("create")}
      initial={{ name: editor.flow.name, division: editor.summary.division ?? used?.division }}
      onSubmit={create}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <Field label={t("fallbackQueue")} hint={t("fallbackQueueHint")} error={errors["/topics/0/queue"]}>
            <ReferenceInput list="queues" choices={queues} value={queue} onChange={setQueue} />
          </Field>
          <Field label={t("site")} optional hint={t("siteHint")} error={errors["/allowedOrigins/1"]}>
            <Input value={site} inputMode="url" onChange={({ target }) => setSite(target.value)} />
          </Field>
        </>
      )}
    </NameDialog>
  );
}

function WidgetLinks({ widget: { id, allowedOrigins }, hasDemo }: { widget: WebDeployment; hasDemo?: boolean }) {
  return (
    <>
      <LinkButton variant="ghost" size="small" to={`/admin/web-deployments/${id}`}>
        {t("install")}
      </LinkButton>
      {hasDemo && allowedOrigins.includes("self") && (
        <LinkButton size="small" icon={openIcon} newTab to={`/demo?deployment=${id}`}>
          {t("tryIt")}
        </LinkButton>
      )}
    </>
  );
}
