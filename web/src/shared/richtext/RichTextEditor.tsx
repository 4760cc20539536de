import type { ComponentType, ReactNode } from "react";
import { useLoad } from "../api";
import { ErrorState, Skeleton } from "../ui";
import type { EditorProps } from "./types";
import "./RichText.css";

let Editor: ComponentType<EditorProps> | undefined;

/** An editor of formatted text. `fallback` takes its place until its code has loaded, and if that fails. */
export function RichTextEditor({ fallback, ...props }: EditorProps & { fallback?: ReactNode }) {
  const { error, reload } = useLoad(async () => {
    Editor ??= (await import("./Editor")).Editor;
    return true;
  }, []);
  if (Editor) return <Editor {...props} />;
  if (fallback !== undefined) return <>{fallback}</>;
  return error === undefined ? <Skeleton lines={3} /> : <ErrorState error={error} onRetry={reload} />;
}
