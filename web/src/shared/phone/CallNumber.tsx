import callIcon from "icons/telephone-outbound.svg";
import { IconButton } from "../ui";
import { t } from "./texts";
import { useDial } from "./useDial";
import "./CallNumber.css";

/** A phone number with a button that calls it, on behalf of a queue if one is given. */
export function CallNumber({ number, queue }: { number: string; queue?: string }) {
  const dial = useDial();
  return (
    <span className="phone-number">
      {number}
      <IconButton
        size="small"
        icon={callIcon}
        label={t("callNumber", { number })}
        busy={dial.busy}
        onClick={() => dial.run(number, queue)}
      />
    </span>
  );
}
