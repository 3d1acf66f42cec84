// One thing that follows from a step, or does not.
import type { ReactNode } from "react";
import type { LucideIcon } from "lucide-react";

export function Fact({ icon: Icon, children }: { icon: LucideIcon; children: ReactNode }) {
  return (
    <li>
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
      <span>{children}</span>
    </li>
  );
}
