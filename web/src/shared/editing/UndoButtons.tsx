import redoIcon from "icons/arrow-clockwise.svg";
import undoIcon from "icons/arrow-counterclockwise.svg";
import { IconButton, useCommands } from "../ui";
import { t } from "./texts";
import type { History } from "./useHistory";

/** Undo and redo, with their shortcuts. */
export function UndoButtons({ history }: { history: Pick<History<unknown>, "undo" | "redo" | "canUndo" | "canRedo"> }) {
  const undo = { label: t("undo"), icon: undoIcon, shortcut: "mod+z" };
  const redo = { label: t("redo"), icon: redoIcon, shortcut: "mod+shift+z" };
  useCommands([
    { ...undo, id: "editing.undo", group: t("edit"), run: history.undo },
    { ...redo, id: "editing.redo", group: t("edit"), run: history.redo },
  ]);
  return (
    <>
      <IconButton {...undo} disabled={!history.canUndo} onClick={history.undo} />
      <IconButton {...redo} disabled={!history.canRedo} onClick={history.redo} />
    </>
  );
}
