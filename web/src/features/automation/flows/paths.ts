export const flowsPath = "/automation/flows";
export const reportsPath = "/automation/flow-reports";
