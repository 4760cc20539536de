import { Suspense, useState } from "react";
import { useSession } from "../../../shared/api";
import { matchPath, navigate, Redirect, usePath, useSearch } from "../../../shared/router";
import { NoAccessPage, NotFoundPage } from "../../../shared/shell";
import { Page, Skeleton, Tabs, useCommands } from "../../../shared/ui";
import { DirectoryProvider } from "./directory";
import { ItemPage } from "./item/ItemPage";
import { NewItemButton } from "./item/NewItemButton";
import { listPath } from "./paths";
import { seesTasks } from "./rights";
import { sections } from "./sections";
import { t } from "./texts";
import "./Tasks.css";

export function TasksPage() {
  const path = usePath();
  const id = matchPath("/tasks/items/{id}", path)?.id;
  const address = path + useSearch();
  const [origin, setOrigin] = useState(listPath());
  if (!id && origin !== address) setOrigin(address);
  return <DirectoryProvider>{id ? <ItemPage key={id} id={id} origin={origin} /> : <Sections />}</DirectoryProvider>;
}

function Sections() {
  const session = useSession();
  const path = usePath();
  const allowed = sections.filter(({ allows }) => allows(session));
  useCommands(
    allowed.map(({ path, title, icon }) => ({
      id: `tasks.open${path}`,
      label: t("goTo", { section: title }),
      group: t("area"),
      icon,
      run: () => navigate(path),
    })),
  );
  const section = sections.find((each) => matchPath(each.path, path));
  if (!section) return <NotFoundPage />;
  if (!allowed.includes(section)) {
    return section === sections[0] && allowed[0] ? <Redirect to={allowed[0].path} /> : <NoAccessPage />;
  }
  const tabs = allowed.map(({ path, title }) => ({ id: path, label: title }));
  return (
    <Page title={t("area")} actions={seesTasks(session) && <NewItemButton />}>
      <div className="tasks">
        <Tabs label={t("area")} tabs={tabs} selected={section.path} onSelect={navigate}>
          <Suspense key={section.path} fallback={<Skeleton />}>
            <section.Page />
          </Suspense>
        </Tabs>
      </div>
    </Page>
  );
}
