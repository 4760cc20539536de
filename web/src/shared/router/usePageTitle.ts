import { useEffect } from "react";

/** Names the browser tab after the present view. */
export function usePageTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Tandem`;
    return () => {
      document.title = "Tandem";
    };
  }, [title]);
}
