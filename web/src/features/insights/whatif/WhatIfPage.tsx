import { matchPath, usePath } from "../../../shared/router";
import { useDirectory } from "./directory";
import { NewRun } from "./NewRun";
import { RunList } from "./RunList";
import { RunPage } from "./RunPage";
import "./WhatIf.css";

export function WhatIfPage() {
  const id = matchPath("/what-if/{id}", usePath())?.id;
  const directory = useDirectory();
  if (id === undefined) return <RunList directory={directory.data} />;
  return id === "new" ? <NewRun directory={directory} /> : <RunPage key={id} id={id} directory={directory.data} />;
}
