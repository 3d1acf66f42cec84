// A line across a list of posts, with a few words: the day, or how far one had read.
import type { ReactNode } from "react";

type DividerProps = { isNews?: boolean; children: ReactNode };

export function Divider({ isNews = false, children }: DividerProps) {
  return (
    <p className={isNews ? "divider divider-news" : "divider"}>
      <span>{children}</span>
    </p>
  );
}
