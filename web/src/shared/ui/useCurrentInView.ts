import { useEffect, useRef } from "react";

/** Returns a ref for a navigation, whose current link is scrolled into view whenever `key` changes. */
export function useCurrentInView(key: string) {
  const navigation = useRef<HTMLElement>(null);
  useEffect(() => {
    if (key)
      navigation.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [key]);
  return navigation;
}
