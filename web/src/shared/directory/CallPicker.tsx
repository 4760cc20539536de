import { type ReactNode, useEffect, useRef, useState } from "react";
import { useSession } from "../api";
import { Banner, type PickItem, PickList, Tabs } from "../ui";
import { type CallTarget, colleagueTarget, MoreColleagues, NoColleagues, numberTarget } from "./items";
import { t } from "./texts";
import { useDirectory, useHasDirectory } from "./useDirectory";

/** No phone system's ID can contain a tilde. */
const [ownTab, directoryTab] = ["~own", "~directory"];

/** Rows that are not from the directory, in a tab before it. A search there also finds colleagues. */
export interface OwnList<Item> {
  title: string;
  searchLabel: string;
  items: readonly Item[];
  /** The users among the items. They are not listed twice. */
  users: readonly string[];
  empty: ReactNode;
  footer: ReactNode;
  onPick: (item: Item) => void;
}

interface CallPickerProps<Item> {
  query: string;
  onQueryChange: (query: string) => void;
  /** The query as a number to dial, if it is one. */
  typedNumber?: string;
  own?: OwnList<Item>;
  onPick: (target: CallTarget & { number: string }) => void;
}

/** Picks a colleague or a typed number to call, with a tab for each other phone system. */
export function CallPicker<Item extends PickItem>(props: CallPickerProps<Item>) {
  const { query, onQueryChange, typedNumber, onPick } = props;
  const me = useSession().user.id;
  const root = useRef<HTMLDivElement>(null);
  const [tab, setTab] = useState(props.own ? ownTab : directoryTab);
  const [refused, setRefused] = useState<string>();
  const result = useDirectory({ q: query, system: tab === ownTab || tab === directoryTab ? undefined : tab });
  useEffect(() => root.current?.querySelector("input")?.focus(), []);

  const own = tab === ownTab ? props.own : undefined;
  const hidden = [me, ...(own?.users ?? [])];
  const colleagues = (result.data?.colleagues ?? [])
    .filter(({ kind, id }) => kind !== "user" || !hidden.includes(id))
    .filter(({ number }) => !own || (number && query.trim()))
    .map((colleague) => ({ ...colleagueTarget(colleague), group: own || typedNumber ? t("directory") : undefined }));
  const row = (target: CallTarget) => {
    const { number, label } = target;
    return { ...target, pick: () => (number ? onPick({ ...target, number }) : setRefused(label)) };
  };
  const items = [
    ...(typedNumber ? [row(numberTarget(typedNumber))] : []),
    ...(own?.items.map((item) => ({ ...item, pick: () => own.onPick(item) })) ?? []),
    ...colleagues.map(row),
  ];
  const tabs = [
    ...(props.own ? [{ id: ownTab, label: props.own.title }] : []),
    ...(useHasDirectory() ? [{ id: directoryTab, label: t("directory") }] : []),
    ...(result.data?.systems ?? []).map(({ id, name }) => ({ id, label: name })),
  ];
  const list = (
    <div className="stack">
      <PickList
        label={own?.searchLabel ?? t("searchOrDial")}
        query={query}
        onQueryChange={(next) => {
          setRefused(undefined);
          onQueryChange(next);
        }}
        items={items}
        onPick={({ pick }) => pick()}
        empty={own ? own.empty : <NoColleagues result={result} />}
      />
      {own ? own.footer : <MoreColleagues result={result} />}
      {refused && <Banner tone="warning">{t("cannotCall", { name: refused })}</Banner>}
    </div>
  );
  return (
    <div ref={root} className="directory-picker">
      {tabs.length === 0 ? (
        list
      ) : (
        <Tabs label={t("sources")} tabs={tabs} selected={tab} onSelect={setTab}>
          {list}
        </Tabs>
      )}
    </div>
  );
}
