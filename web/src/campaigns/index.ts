import campaignIcon from "icons/telephone-outbound.svg";
import { lazy } from "react";
import type { AreaSection } from "../shell";
import { t } from "./texts";

export const campaignsSection: AreaSection = {
  path: "/outbound",
  title: t("campaigns"),
  icon: campaignIcon,
  allows: ({ permissions }) => permissions.includes("campaigns.read"),
  Page: lazy(async () => ({ default: (await import("./CampaignPages")).CampaignPages })),
};
