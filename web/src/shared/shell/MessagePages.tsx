import lockIcon from "icons/lock.svg";
import signpostIcon from "icons/signpost-split.svg";
import { usePageTitle } from "../router";
import { EmptyState, LinkButton } from "../ui";
import { t } from "./texts";

export function NotFoundPage() {
  return <MessagePage icon={signpostIcon} title={t("notFoundTitle")} description={t("notFoundDescription")} />;
}

export function NoAccessPage() {
  return <MessagePage icon={lockIcon} title={t("noAccessTitle")} description={t("noAccessDescription")} />;
}

/** The start page of a user whose roles allow no area. */
export function NoAreasPage() {
  return (
    <EmptyState icon={lockIcon} titleElement="h1" title={t("noAreasTitle")} description={t("noAreasDescription")} />
  );
}

function MessagePage(props: { icon: string; title: string; description: string }) {
  usePageTitle(props.title);
  return <EmptyState titleElement="h1" action={<LinkButton to="/">{t("goHome")}</LinkButton>} {...props} />;
}
