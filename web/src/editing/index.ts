import "./editing.css";

export { ConflictBanner, conflictMessage } from "./ConflictBanner";
export { DraftBanner, DraftStatus } from "./DraftStatus";
export { chooseTextFile, saveTextFile } from "./files";
export { useValue } from "./form/context";
export { EditorForm, EditorPage } from "./form/EditorPage";
export { type BoundProps, FlagField, Rows, SelectField, TextField } from "./form/fields";
export { type DocumentKind, type Editor, useEditor } from "./form/useEditor";
export { idProblem, newId, suggestId } from "./identifiers";
export { LeaveGuard } from "./LeaveGuard";
export { NameDialog, type Naming } from "./NameDialog";
export { type ListedProblem, ProblemList } from "./ProblemList";
export { PublishDialog } from "./PublishDialog";
export { PublishState } from "./PublishState";
export { UndoButtons } from "./UndoButtons";
export { type Draft, useDraft } from "./useDraft";
export { type History, useHistory } from "./useHistory";
export { type ListedVersion, VersionList } from "./VersionList";
