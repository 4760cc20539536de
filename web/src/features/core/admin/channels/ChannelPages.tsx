import { channelOf } from "../../../../shared/channels";
import { Link, matchPath, usePath } from "../../../../shared/router";
import { NotFoundPage } from "../../../../shared/shell";
import { Icon, Page } from "../../../../shared/ui";
import { DocumentEditor } from "../kinds/DocumentEditor";
import type { Kind } from "../kinds/kind";
import { adminPath, documentPath, newId } from "../paths";
import { accountDesign } from "./accountDesign";
import { accountKinds } from "./accountKinds";
import { ChannelsPage } from "./ChannelsPage";
import { t } from "./texts";

/** Chooses among the list, the gallery and an account's page. */
export function ChannelPages({ kinds }: { kinds: Kind[] }) {
  const path = usePath();
  if (matchPath("/admin/channels", path)) return <ChannelsPage />;
  if (matchPath("/admin/channels/{id}", path)?.id === newId) return <Gallery kinds={kinds} />;
  const account = matchPath("/admin/channels/{kind}/{id}", path);
  const kind = accountKinds(kinds).find(({ id }) => id === account?.kind);
  return account && kind ? (
    <DocumentEditor kind={kind} design={accountDesign(kind, account.id === newId)} id={account.id} />
  ) : (
    <NotFoundPage />
  );
}

function Gallery({ kinds }: { kinds: Kind[] }) {
  const web = kinds.filter(({ id, canWrite }) => id === "web-deployments" && canWrite);
  return (
    <Page title={t("add")} parent={{ label: t("channels"), to: adminPath("channels") }}>
      <ul className="admin-channel-gallery" aria-label={t("add")}>
        {[...web, ...accountKinds(kinds)].map((kind) => (
          <li key={kind.id}>
            <Link to={documentPath(kind, newId)}>
              <span>
                <Icon icon={channelOf(kind.channel ?? "web").icon} size={18} />
              </span>
              <strong>{kind.singular.charAt(0).toUpperCase() + kind.singular.slice(1)}</strong>
              <p className="muted">{kind.description}</p>
            </Link>
          </li>
        ))}
      </ul>
    </Page>
  );
}
