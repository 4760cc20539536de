import outsideIcon from "icons/box-arrow-up-right.svg";
import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useState } from "react";
import { useFields } from "../state";
import { Button, Field, FormDialog, Icon, IconButton, Input, rejectFields, toastError } from "../ui";
import { definitionsOf, labelFor, storedTexts } from "./caseValues";
import { Panel } from "./Panel";
import { changeItem, type ItemProps } from "./requests";
import { t } from "./texts";

interface ItemLink {
  name: string;
  url: string;
}

const hostOf = (url: string) => /^https?:\/\/(?:[^/\\?#\s]*@)?([^/\\?#\s]+)/i.exec(url)?.[1];

/** The item's links, followed by its attributes of the type `url`. */
export function Links({ item, worktype, canEdit, onChange }: ItemProps) {
  const [isAdding, setAdding] = useState(false);
  const own: ItemLink[] = item.links ?? [];
  const fromCase = definitionsOf(worktype, [])
    .filter(({ type }) => type === "url")
    .map((each) => ({ name: labelFor(each), url: storedTexts(item).get(each.name) ?? "" }));
  const links = [...own, ...fromCase].filter(({ url }) => hostOf(url));
  if (links.length === 0 && !canEdit) return null;
  const write = (link: ItemLink, isKept: boolean) =>
    changeItem(item.id, (current) => {
      const others = (current.links ?? []).filter(({ name, url }) => name !== link.name || url !== link.url);
      return { links: isKept ? [...others, link] : others };
    }).then(onChange);
  const add = (
    <Button size="small" variant="ghost" icon={addIcon} onClick={() => setAdding(true)}>
      {t("addLink")}
    </Button>
  );
  return (
    <Panel title={t("links")} action={canEdit && add}>
      {links.length === 0 && <p className="muted">{t("noLinks")}</p>}
      {links.map((link) => (
        <div key={link.name + link.url} className="workitem-link row">
          <Icon icon={outsideIcon} size={12} />
          <a className="truncate" href={link.url} target="_blank" rel="noreferrer">
            {link.name}
          </a>
          <span className="muted truncate">{hostOf(link.url)}</span>
          {canEdit && own.includes(link) && (
            <IconButton
              size="small"
              icon={removeIcon}
              label={t("removeLink", { name: link.name })}
              onClick={() => write(link, false).catch(toastError)}
            />
          )}
        </div>
      ))}
      {isAdding && <LinkDialog onAdd={(link) => write(link, true)} onClose={() => setAdding(false)} />}
    </Panel>
  );
}

function LinkDialog({ onAdd, onClose }: { onAdd: (link: ItemLink) => Promise<unknown>; onClose: () => void }) {
  const { values, bind } = useFields({ name: "", url: "" });
  const submit = () => {
    const [name, url] = [values.name.trim(), values.url.trim()];
    rejectFields({ "/name": !name && t("required"), "/url": !hostOf(url) && t("notAddress") });
    return onAdd({ name, url });
  };
  return (
    <FormDialog title={t("addLink")} submitLabel={t("addLink")} onSubmit={submit} onClose={onClose}>
      {(errors) => (
        <>
          <Field label={t("name")} error={errors["/name"]}>
            <Input maxLength={100} {...bind("name")} />
          </Field>
          <Field label={t("address")} error={errors["/url"]}>
            <Input type="url" {...bind("url")} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}
