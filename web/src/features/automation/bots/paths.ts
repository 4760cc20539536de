export const botsPath = "/automation/bots";
export const reportsPath = "/automation/bot-reports";
