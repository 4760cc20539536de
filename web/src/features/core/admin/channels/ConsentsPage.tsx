import plusIcon from "icons/plus-lg.svg";
import consentIcon from "icons/shield-check.svg";
import trashIcon from "icons/trash3.svg";
import { useState } from "react";
import { api, type ListPage, readPages, useLoad } from "../../../../shared/api";
import type { ChannelConsent } from "../../../../shared/api/generated";
import { describeSource } from "../../../../shared/channels";
import { useQueryParameter } from "../../../../shared/router";
import { useDebounced } from "../../../../shared/state";
import { formatDateTime } from "../../../../shared/text";
import {
  Badge,
  Button,
  type Column,
  ConfirmDialog,
  EmptyState,
  IconButton,
  Page,
  SearchInput,
  Select,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import { ConsentDialog, channelOptions, consentStates, stateOptions } from "./ConsentDialog";
import { ChannelName } from "./status";
import { t } from "./texts";

const pageSize = 100;

const columns: Column<ChannelConsent>[] = [
  { header: t("address"), cell: ({ address }) => address ?? <span className="muted">{t("erased")}</span> },
  { header: t("channel"), cell: ({ channel }) => <ChannelName channel={channel} /> },
  {
    header: t("state"),
    cell: ({ state }) => <Badge tone={state === "optedIn" ? "success" : "danger"}>{t(state)}</Badge>,
  },
  {
    header: t("source"),
    cell: ({ source }) => describeSource(source),
    secondary: true,
  },
  { header: t("time"), cell: ({ time }) => formatDateTime(time), secondary: true },
];

/** The suppression list and the opt-ins of all channels. */
export function ConsentsPage() {
  const [typed, setTyped] = useQueryParameter("q");
  const [channel, setChannel] = useQueryParameter("channel");
  const [state, setState] = useQueryParameter("state");
  const [pages, setPages] = useState(1);
  const [isRecording, setRecording] = useState(false);
  const filters = {
    q: useDebounced(typed.trim()),
    channel: channel || undefined,
    state: consentStates.find((each) => each === state),
  };
  const list = useLoad(
    (signal) =>
      readPages<ChannelConsent>(
        (cursor) => api.get("/consents", { query: { ...filters, cursor, limit: pageSize }, signal }),
        pages,
      ),
    [filters, pages],
    { keepPrevious: true },
  );
  const content = ({ items, nextCursor }: ListPage<ChannelConsent>) =>
    items.length === 0 ? (
      <EmptyState
        icon={consentIcon}
        title={t(typed || channel || state ? "noMatchingConsents" : "noConsents")}
        description={t("noConsentsHint")}
      />
    ) : (
      <>
        <ConsentTable items={items} onChange={list.reload} />
        {nextCursor && (
          <Button className="admin-more" busy={list.loading} onClick={() => setPages(pages + 1)}>
            {t("showMore")}
          </Button>
        )}
      </>
    );
  const record = (
    <Button variant="primary" icon={plusIcon} onClick={() => setRecording(true)}>
      {t("record")}
    </Button>
  );
  return (
    <Page title={t("consents")} actions={record}>
      <div className="admin-consent-filters">
        <p className="muted">{t("consentsAbout")}</p>
        <SearchInput label={t("searchConsents")} value={typed} onChange={({ target }) => setTyped(target.value)} />
        <Select aria-label={t("channel")} value={channel} onChange={({ target }) => setChannel(target.value)}>
          <option value="">{t("allChannels")}</option>
          {channelOptions}
        </Select>
        <Select aria-label={t("state")} value={state} onChange={({ target }) => setState(target.value)}>
          <option value="">{t("allStates")}</option>
          {stateOptions}
        </Select>
      </div>
      <WhenLoaded result={list}>{content}</WhenLoaded>
      {isRecording && <ConsentDialog onRecorded={list.reload} onClose={() => setRecording(false)} />}
    </Page>
  );
}

function ConsentTable({ items, onChange }: { items: ChannelConsent[]; onChange: () => void }) {
  const [chosen, setChosen] = useState<ChannelConsent>();
  const actions: Column<ChannelConsent> = {
    header: t("actions"),
    numeric: true,
    cell: (entry) => (
      <IconButton
        icon={trashIcon}
        size="small"
        label={t("deleteEntry", { address: entry.address ?? t("erasedCustomer") })}
        onClick={() => setChosen(entry)}
      />
    ),
  };
  return (
    <>
      <Table label={t("consents")} columns={[...columns, actions]} rows={items} scrolls />
      {chosen && (
        <ConfirmDialog
          danger
          title={t("deleteQuestion", { address: chosen.address ?? t("erasedCustomer") })}
          description={t(`delete.${chosen.state}`)}
          confirmLabel={t("delete")}
          onConfirm={() => api.delete("/consents/{id}", { path: { id: chosen.id } }).then(onChange)}
          onClose={() => setChosen(undefined)}
        />
      )}
    </>
  );
}
