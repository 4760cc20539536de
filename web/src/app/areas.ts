import { automationArea } from "../features/automation/automation";
import { listeningArea } from "../features/channels/listening";
import { mailReviewArea } from "../features/channels/mail";
import { filteredMailArea } from "../features/channels/mailfolder";
import { colleaguesArea } from "../features/colleagues/colleagues";
import { teamArea } from "../features/colleagues/team";
import { adminArea } from "../features/core/admin";
import { alertsArea } from "../features/core/alerts";
import { customersArea } from "../features/desktop/customers";
import { desktopArea } from "../features/desktop/desktop";
import { recordsArea } from "../features/desktop/records";
import { searchArea } from "../features/desktop/search";
import { journeysArea } from "../features/insights/journeys";
import { reportsArea } from "../features/insights/reports";
import { liveArea } from "../features/insights/supervision";
import { whatIfArea } from "../features/insights/whatif";
import { outboundArea } from "../features/outbound/outbound";
import { tasksArea } from "../features/tasks/work";
import { engagementArea } from "../features/website/engagement";
import { activityArea } from "../features/workforce/activity";
import { qualityArea } from "../features/workforce/quality";
import { workforceArea } from "../features/workforce/workforce";
import type { Area } from "../shared/shell";

/** Every feature's area, in the order of the rail. */
export const areas: readonly Area[] = [
  desktopArea,
  liveArea,
  searchArea,
  mailReviewArea,
  tasksArea,
  filteredMailArea,
  customersArea,
  outboundArea,
  workforceArea,
  reportsArea,
  qualityArea,
  activityArea,
  journeysArea,
  engagementArea,
  listeningArea,
  whatIfArea,
  automationArea,
  adminArea,
  colleaguesArea,
  teamArea,
  alertsArea,
  recordsArea,
];
