import { formatDateTime } from "../../../../shared/text";
import { Banner, Dialog } from "../../../../shared/ui";
import { type Change, inWords } from "./changes";
import { differences } from "./differences";
import { t } from "./texts";

interface ChangeDialogProps {
  title: string;
  change: Change;
  onClose: () => void;
}

/** Shows where a change came from, and each field before and after it. */
export function ChangeDialog({ title, change, onClose }: ChangeDialogProps) {
  const fields = differences(change.before, change.after);
  const facts = [
    [t("action"), inWords(change.action)],
    [t("time"), formatDateTime(change.time)],
    [t("who"), change.who || t("unknownUser")],
    [t("request"), change.request],
    [t("node"), change.node],
    [t("address"), change.address],
  ].filter(([, value]) => value);
  return (
    <Dialog title={title} size="large" closeOnOutsideClick onClose={onClose}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long change must be scrollable by keyboard. */}
      <div className="stack" tabIndex={0}>
        <dl className="audit-facts">
          {facts.map(([name, value]) => (
            <div key={name}>
              <dt className="muted">{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        {change.truncated && <Banner tone="warning">{t("truncated")}</Banner>}
        {fields.length > 0 && (
          <table className="audit-differences" aria-label={t("changed")}>
            <thead>
              <tr className="muted">
                <th scope="col">{t("field")}</th>
                <th scope="col">{t("before")}</th>
                <th scope="col">{t("after")}</th>
              </tr>
            </thead>
            <tbody>
              {fields.map(({ field, before, after }) => (
                <tr key={field}>
                  <th scope="row">{field}</th>
                  <td>{before && <del>{before}</del>}</td>
                  <td>{after && <ins>{after}</ins>}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
    </Dialog>
  );
}
