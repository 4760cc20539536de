import missedIcon from "icons/bell-slash.svg";
import { Button, Icon } from "../../../../shared/ui";
import { t } from "../texts";
import { usePresence } from "./usePresence";

/** Explains why offers have stopped. It takes the place of the offer that was missed. */
export function NotResponding() {
  const { setOnQueue } = usePresence();
  return (
    <div className="offer ui-floating" data-tone="danger" role="alert">
      <div className="offer-kind">
        <Icon icon={missedIcon} />
        {t("notResponding")}
      </div>
      <p>{t("notRespondingReason")}</p>
      <div className="offer-buttons">
        <Button onClick={() => setOnQueue(false)}>{t("goOffQueue")}</Button>
        <Button variant="primary" onClick={() => setOnQueue(true)}>
          {t("backOnQueue")}
        </Button>
      </div>
    </div>
  );
}
