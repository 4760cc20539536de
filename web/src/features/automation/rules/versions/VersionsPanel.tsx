import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import { VersionList } from "../../../../shared/editing";
import { Button, Dialog, Field, Select, WhenLoaded } from "../../../../shared/ui";
import type { Details } from "../model";
import { t } from "../texts";
import type { OpenDocument } from "../useDocument";
import { Comparison, type Revision } from "./Comparison";

export function VersionsPanel<D extends Details>({ open }: { open: OpenDocument<D> }) {
  const { id, publishedVersion } = open.summary;
  const versions = useLoad(
    (signal) => api.get(`${open.kind.route}/{id}/versions`, { path: { id }, signal }),
    [publishedVersion],
    { keepPrevious: true },
  );
  const [pair, setPair] = useState<Record<"from" | "to", Revision>>();
  const revisions: Revision[] = ["draft", ...(versions.data?.items ?? []).map(({ version }) => version), "nothing"];
  const showChanges = (to: Revision) => setPair({ from: revisions[revisions.indexOf(to) + 1] ?? "nothing", to });
  return (
    <WhenLoaded result={versions}>
      {({ items }) => (
        <>
          <VersionList
            versions={items.map((item) => ({
              ...item,
              note: item.note ?? (item.rolledBackFrom ? t("restores", { version: item.rolledBackFrom }) : undefined),
            }))}
            onSelect={showChanges}
            onRollBack={open.canPublish ? open.rollBack : undefined}
          />
          {items.length > 0 && (
            <div className="rules-pane">
              <Button onClick={() => showChanges("draft")}>{t("compare")}</Button>
            </div>
          )}
          {pair && (
            <Dialog title={t("compare")} size="large" closeOnOutsideClick onClose={() => setPair(undefined)}>
              <div className="stack">
                <div className="editing-pair">
                  {(["from", "to"] as const).map((end) => (
                    <Field key={end} label={t(end)}>
                      <Select
                        value={pair[end]}
                        onChange={({ target }) => setPair({ ...pair, [end]: revisions[target.selectedIndex] })}
                      >
                        {revisions.map((each) => (
                          <option key={each} value={each}>
                            {typeof each === "number" ? t("version", { version: each }) : t(each)}
                          </option>
                        ))}
                      </Select>
                    </Field>
                  ))}
                </div>
                <Comparison open={open} {...pair} />
              </div>
            </Dialog>
          )}
        </>
      )}
    </WhenLoaded>
  );
}
