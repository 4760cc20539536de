export { BulkBar } from "./BulkBar";
export { type BulkSelection, useBulkSelection } from "./useBulkSelection";
