// The design system comes first, so that the features' styles follow its styles in the bundle.
import "./ui";
import { createRoot } from "react-dom/client";
import { areas } from "./areas";
import { App } from "./shell/App";
import { restoreTheme } from "./ui";

restoreTheme();
const root = document.getElementById("root");
if (root) createRoot(root).render(<App areas={areas} />);
