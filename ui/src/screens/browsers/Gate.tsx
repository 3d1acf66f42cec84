// The frame of the pages that a browser shows in place of the app.
import type { ReactNode } from "react";
import { Mark } from "../../components/signs/Mark";
import { Switches } from "../start/Switches";

type GateProps = { title: string; remark?: string; children: ReactNode };

export function Gate({ title, remark, children }: GateProps) {
  return (
    <main className="gate">
      <Switches />
      <div className="gate-card">
        <Mark size={56} />
        <h1 className="display">{title}</h1>
        {children}
      </div>
      {remark === undefined ? null : <p className="gate-remark">{remark}</p>}
    </main>
  );
}
