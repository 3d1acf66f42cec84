// The button over a list of posts that leads to those out of sight, above or below.
import type { ReactNode } from "react";
import { ArrowDown, ArrowUp } from "lucide-react";
import { Button } from "./Button";

type BeyondProps = { side: "above" | "below"; onClick: () => void; children: ReactNode };

export function Beyond({ side, onClick, children }: BeyondProps) {
  const Arrow = side === "above" ? ArrowUp : ArrowDown;
  return (
    <div className={`beyond ${side}`}>
      <Button
        size="small"
        icon={<Arrow size={14} strokeWidth={2} aria-hidden="true" />}
        onClick={onClick}
      >
        {children}
      </Button>
    </div>
  );
}
