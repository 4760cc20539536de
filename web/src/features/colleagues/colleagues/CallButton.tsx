import callIcon from "icons/telephone.svg";
import { useDial, usePhone } from "../../../shared/phone";
import { IconButton } from "../../../shared/ui";

/** Calls a number as the user. It is absent without a number, and in a centre that carries no calls. */
export function CallButton({ number, label }: { number?: string | null; label: string }) {
  const dial = useDial();
  if (!usePhone().isAvailable || !number) return null;
  return <IconButton icon={callIcon} label={label} busy={dial.busy} onClick={() => dial.run(number)} />;
}
