export { ExportMenu } from "./ExportMenu";
export { ExportsPage } from "./ExportsPage";
export { exportsPath } from "./files";
