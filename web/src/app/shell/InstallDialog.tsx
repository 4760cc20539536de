import { Dialog } from "../../shared/ui";
import { t } from "./texts";

/** The steps for browsers that do not let a page start the installation. */
export function InstallDialog({ onClose }: { onClose: () => void }) {
  return (
    <Dialog title={t("install")} description={t("installHint")} onClose={onClose} closeOnOutsideClick>
      <dl className="stack">
        {(["chrome", "iphone", "mac"] as const).map((browser) => (
          <div key={browser}>
            <dt>
              <strong>{t(`installOn.${browser}`)}</strong>
            </dt>
            <dd>{t(`installSteps.${browser}`)}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
