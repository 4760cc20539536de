import downIcon from "icons/arrow-down.svg";
import upIcon from "icons/arrow-up.svg";
import buttonIcon from "icons/cursor.svg";
import noticeIcon from "icons/info-circle.svg";
import fieldIcon from "icons/input-cursor-text.svg";
import linkIcon from "icons/link-45deg.svg";
import plusIcon from "icons/plus-lg.svg";
import dataIcon from "icons/tag.svg";
import textIcon from "icons/text-left.svg";
import removeIcon from "icons/trash.svg";
import { errorMessage, useList } from "../../../shared/api";
import type { AgentScript, ScriptBlock, ScriptPage, ScriptProblem } from "../../../shared/api/generated";
import type { History } from "../../../shared/editing";
import { Badge, Banner, Button, Field, Icon, IconButton, Input, Menu, MenuItem } from "../../../shared/ui";
import { BlockFields } from "./BlockFields";
import { blocksOf, freeName, maxBlocks, messageAt, moved, problemsAt, replaced } from "./document";
import { t } from "./texts";

const icons = {
  text: textIcon,
  notice: noticeIcon,
  data: dataIcon,
  link: linkIcon,
  field: fieldIcon,
  button: buttonIcon,
};
const types = Object.keys(icons) as ScriptBlock["type"][];

interface PageEditorProps {
  history: History<AgentScript>;
  page: ScriptPage;
  /** With pointers relative to the page. */
  problems: readonly ScriptProblem[];
  /** The block whose form is open. */
  open: number | undefined;
  onOpen: (block: number | undefined) => void;
}

export function PageEditor(props: PageEditorProps) {
  const {
    history: { value: script, change },
    page,
    problems,
    open,
    onOpen,
  } = props;
  const index = script.pages.indexOf(page);
  const blocks = page.blocks ?? [];
  const setPages = (pages: ScriptPage[], group?: string) =>
    change({ ...script, pages }, group && `${page.id}/${group}`);
  const setPage = (part: Partial<ScriptPage>, group?: string) =>
    setPages(replaced(script.pages, index, { ...page, ...part }), group);
  const move = (to: number) => {
    onOpen(open);
    setPages(moved(script.pages, index, to));
  };
  const add = (type: ScriptBlock["type"]) => {
    const name =
      type === "field" || type === "button"
        ? freeName(
            type,
            blocksOf(script).map((block) => block.name),
          )
        : undefined;
    setPage({
      blocks: [...blocks, { type, name, [type === "text" || type === "notice" ? "text" : "label"]: t(`type.${type}`) }],
    });
    onOpen(blocks.length);
  };
  const ownProblem = problems.find(({ pointer }) => pointer === "");
  return (
    <>
      <div className="scripts-with-buttons">
        <Field label={t("pageTitle")} error={messageAt(problems, "/title")}>
          <Input value={page.title} onChange={({ target }) => setPage({ title: target.value }, "title")} />
        </Field>
        <IconButton icon={upIcon} label={t("pageUp")} disabled={index === 0} onClick={() => move(index - 1)} />
        <IconButton
          icon={downIcon}
          label={t("pageDown")}
          disabled={index === script.pages.length - 1}
          onClick={() => move(index + 1)}
        />
        <IconButton
          icon={removeIcon}
          label={t("deletePage")}
          disabled={script.pages.length === 1}
          onClick={() => setPages(replaced(script.pages, index))}
        />
      </div>
      {ownProblem && <Banner tone="warning">{ownProblem.detail}</Banner>}
      <BlockList {...props} onChange={(next, group) => setPage({ blocks: next }, group)} />
      <div>
        <Menu
          label={t("addBlock")}
          trigger={(attributes) => (
            <Button icon={plusIcon} disabled={blocks.length >= maxBlocks} {...attributes}>
              {t("addBlock")}
            </Button>
          )}
        >
          {types.map((type) => (
            <MenuItem key={type} icon={icons[type]} onSelect={() => add(type)}>
              {t(`type.${type}`)}
            </MenuItem>
          ))}
        </Menu>
      </div>
    </>
  );
}

function BlockList({
  history: { value: script },
  page,
  problems,
  open,
  onOpen,
  onChange,
}: PageEditorProps & { onChange: (blocks: ScriptBlock[], group?: string) => void }) {
  const all = useList("/data-actions");
  const actions = all.data?.filter(({ division }) => !division || division === script.division) ?? [];
  const blocks = page.blocks ?? [];
  const rearrange = (next: ScriptBlock[]) => {
    onChange(next);
    onOpen(next.findIndex((block) => blocks.indexOf(block) === open));
  };
  return (
    <ol className="scripts-blocks" aria-label={t("blocks")}>
      {[...blocks.entries()].map(([at, block]) => {
        const own = problemsAt(problems, `/blocks/${at}`);
        return (
          <li key={at}>
            <div className="scripts-block-header">
              <button
                type="button"
                className="row"
                aria-expanded={at === open}
                onClick={() => onOpen(at === open ? undefined : at)}
              >
                <Icon icon={icons[block.type]} />
                <span className="muted">{t(`type.${block.type}`)}</span>
                <span className="truncate">{block.label ?? block.text}</span>
                {block.when && <Badge>{t("conditional")}</Badge>}
                {own.length > 0 && <Badge tone="danger">{own.length}</Badge>}
              </button>
              <IconButton
                size="small"
                icon={upIcon}
                label={t("moveUp")}
                disabled={at === 0}
                onClick={() => rearrange(moved(blocks, at, at - 1))}
              />
              <IconButton
                size="small"
                icon={downIcon}
                label={t("moveDown")}
                disabled={at === blocks.length - 1}
                onClick={() => rearrange(moved(blocks, at, at + 1))}
              />
              <IconButton
                size="small"
                icon={removeIcon}
                label={t("removeBlock")}
                onClick={() => rearrange(replaced(blocks, at))}
              />
            </div>
            {at === open && block.type === "button" && all.error !== undefined && (
              <Banner tone="warning" flush>
                {errorMessage(all.error)}
              </Banner>
            )}
            {at === open && (
              <BlockFields
                script={script}
                block={block}
                actions={actions}
                problems={own}
                onChange={(part) => onChange(replaced(blocks, at, { ...block, ...part }), `${at}/${Object.keys(part)}`)}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
