import "./engagement.css";

export { ActionMapsPage } from "./editors/ActionMapsPage";
export { OutcomesPage } from "./editors/OutcomesPage";
export { SegmentsPage } from "./editors/SegmentsPage";
export { SitesPage } from "./editors/SitesPage";
export { OffersPage } from "./results/OffersPage";
export { ScoresPage } from "./results/ScoresPage";
export { VisitsPage } from "./visits/VisitsPage";
