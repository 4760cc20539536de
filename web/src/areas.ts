import { activityArea } from "./activity";
import { adminArea } from "./admin";
import { alertsArea } from "./alerts";
import { automationArea } from "./automation";
import { colleaguesArea } from "./colleagues";
import { customersArea } from "./customers";
import { desktopArea } from "./desktop";
import { engagementArea } from "./engagement";
import { journeysArea } from "./journeys";
import { listeningArea } from "./listening";
import { mailReviewArea } from "./mail";
import { filteredMailArea } from "./mailfolder";
import { outboundArea } from "./outbound";
import { qualityArea } from "./quality";
import { reportsArea } from "./reports";
import type { Area } from "./shell";
import { liveArea } from "./supervision";
import { teamArea } from "./team";
import { whatIfArea } from "./whatif";
import { tasksArea } from "./work";
import { workforceArea } from "./workforce";

/** Every feature's area, in the order of the rail. */
export const areas: readonly Area[] = [
  desktopArea,
  liveArea,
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
];
