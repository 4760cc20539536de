export { defineTexts } from "./catalogue";
export * from "./format";
