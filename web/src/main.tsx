// The design system comes first, so that the features' styles follow its styles in the bundle.
import "./ui";
import { createRoot } from "react-dom/client";
import { activityArea } from "./activity";
import { areas } from "./areas";
import { channelExtensions } from "./channelExtensions";
import { installedExtensions } from "./channels";
import { EmbeddedApp, prepareEmbedding, signInPages } from "./desktop/embed";
import { App } from "./shell/App";
import { guardInputMethod, prepareInstallation, restoreTheme } from "./ui";

guardInputMethod(window);
installedExtensions.push(...channelExtensions);
const embedded = prepareEmbedding();
// A browser that blocks third-party cookies also refuses a frame its local storage.
if (!embedded) restoreTheme();
if (!embedded) prepareInstallation();
const root = document.getElementById("root");
if (root)
  createRoot(root).render(
    embedded ? <EmbeddedApp id={embedded} activity={activityArea} /> : <App areas={areas} barePages={signInPages} />,
  );
