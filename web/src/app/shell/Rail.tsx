import commandIcon from "icons/command.svg";
import { PhoneButton } from "../../shared/phone";
import { Link, usePath } from "../../shared/router";
import { type Area, Logo, owns, RailButton } from "../../shared/shell";
import { Icon, openCommandPalette, paletteShortcut, Tooltip, useCurrentInView } from "../../shared/ui";
import { t } from "./texts";
import { UserMenu } from "./UserMenu";
import "./Rail.css";

/** The navigation at the left edge, which becomes a bottom bar at phone width. */
export function Rail({ areas }: { areas: readonly Area[] }) {
  const path = usePath();
  const rail = useCurrentInView(path);
  const link = (area: Area) => (
    <Link
      key={area.path}
      to={area.path}
      className="shell-rail-item"
      aria-current={owns(area, path) ? "page" : undefined}
    >
      <span className="shell-rail-icon">
        <Icon icon={area.icon} />
      </span>
      <span className="shell-rail-label truncate">{area.shortLabel ?? area.label}</span>
      <span className="shell-rail-badge">{area.RailBadge && <area.RailBadge />}</span>
    </Link>
  );
  return (
    <nav ref={rail} className="shell-rail" aria-label={t("mainNavigation")}>
      <Logo size={28} />
      <div className="shell-rail-areas">{areas.filter(({ isAtFoot }) => !isAtFoot).map(link)}</div>
      {areas.filter(({ isAtFoot }) => isAtFoot).map(link)}
      <Tooltip text={t("commands")} shortcut={paletteShortcut} side="right">
        <RailButton label={t("commands")} onClick={openCommandPalette}>
          <Icon icon={commandIcon} />
        </RailButton>
      </Tooltip>
      <PhoneButton />
      {areas.map(({ path, RailControl }) => RailControl && <RailControl key={path} />)}
      <UserMenu />
    </nav>
  );
}
