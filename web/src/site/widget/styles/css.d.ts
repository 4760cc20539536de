/** The widget's bundle loads stylesheets as text, for a constructed stylesheet. */
declare module "*.css" {
  const text: string;
  export default text;
}
