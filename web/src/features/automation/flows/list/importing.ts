import { ApiError } from "../../../../shared/api";
import { chooseTextFile } from "../../../../shared/editing";
import type { FlowDocument } from "../model/document";
import { setAt } from "../model/json";
import { fromYaml, maxSourceBytes } from "../model/source";
import { t } from "../texts";

/** Asks for a flow in YAML or JSON. Resolves to undefined if the user cancels. */
export async function chooseFlowFile(): Promise<FlowDocument | undefined> {
  const file = await chooseTextFile(".yaml,.yml,.json", maxSourceBytes);
  if (!file) return undefined;
  const { flow, mistakes: [mistake] = [] } = fromYaml(file.text);
  if (mistake) throw new ApiError(422, { detail: t("importFailed", { name: file.name, ...mistake }) });
  return setAt(flow, ["id"], undefined);
}
