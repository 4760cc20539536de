import type { Shift } from "../../../../../shared/api/generated";
import { MenuGroup, MenuItem, MenuList, toast } from "../../../../../shared/ui";
import { minute } from "../clock";
import { usePlanning } from "../planning";
import { type Edit, layoutOf, onQueue, shiftOf, withBlock, withoutBlock } from "./shifts";
import { t } from "./texts";

interface CellMenuProps {
  anchor: HTMLElement;
  shift?: Shift;
  /** The activity and the time under the pointer. */
  block?: number;
  time?: number;
  onEdit: (edit: Edit) => void;
  onOpen: () => void;
  onCopy: () => void;
  onPaste?: () => void;
  onClose: () => void;
}

export function CellMenu({ anchor, shift, block, time, onEdit, onOpen, onCopy, onPaste, onClose }: CellMenuProps) {
  const { overview } = usePlanning();
  const add = (to: Shift, code: string, minutes: number) => {
    const layout = layoutOf(to);
    const changed = withBlock(layout, code, minutes * minute, time ?? layout.start);
    if (changed) onEdit({ before: [to], after: [shiftOf(to, changed)] });
    else toast(t("noGap"), "warning");
  };
  return (
    <MenuList anchor={anchor} setAnchor={onClose} label={t("shift")}>
      <MenuItem shortcut="enter" onSelect={onOpen}>
        {t(shift ? "editShift" : "addShift")}
      </MenuItem>
      <MenuItem shortcut="mod+c" disabled={!shift} onSelect={onCopy}>
        {t("copy")}
      </MenuItem>
      <MenuItem shortcut="mod+v" disabled={!onPaste} onSelect={() => onPaste?.()}>
        {t("paste")}
      </MenuItem>
      {shift && (
        <>
          <MenuGroup label={t("addActivity")}>
            {overview.activities
              .filter(({ id, category }) => id !== onQueue && category !== "timeOff")
              .map(({ id, name, minutes }) => (
                <MenuItem key={id} onSelect={() => add(shift, id, minutes)}>
                  {name}
                </MenuItem>
              ))}
          </MenuGroup>
          <MenuGroup>
            {block !== undefined && (
              <MenuItem danger onSelect={() => onEdit({ before: [shift], after: [withoutBlock(shift, block)] })}>
                {t("deleteActivity")}
              </MenuItem>
            )}
            <MenuItem danger onSelect={() => onEdit({ before: [shift], after: [] })}>
              {t("deleteShift")}
            </MenuItem>
          </MenuGroup>
        </>
      )}
    </MenuList>
  );
}
