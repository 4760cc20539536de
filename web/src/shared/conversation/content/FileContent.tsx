import outsideIcon from "icons/box-arrow-up-right.svg";
import fileIcon from "icons/file-earmark-text.svg";
import { Icon } from "../../ui";
import { t } from "../texts";
import { downloadWithToken } from "./withToken";

interface FileContentProps {
  name: string;
  /** Absent if the address is not safe to open. */
  address: string | undefined;
  isOutside: boolean;
}

/** A file to download. A link to another site names that site. */
export function FileContent({ name, address, isOutside }: FileContentProps) {
  const hint = !address ? t("unsafeLink") : isOutside ? new URL(address).host : t("download");
  return (
    <a
      className="message-file"
      href={address}
      download={isOutside ? undefined : name}
      target={isOutside ? "_blank" : undefined}
      onClick={isOutside ? undefined : downloadWithToken}
      rel="noopener noreferrer"
    >
      <Icon icon={isOutside ? outsideIcon : fileIcon} size={20} />
      <span className="truncate">{name}</span>
      <small className="truncate">{hint}</small>
    </a>
  );
}
