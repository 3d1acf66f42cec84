// The frame of the pages that a browser shows in place of the app.
import type { ReactNode } from "react";
import { Mark } from "../../components/signs/Mark";
import { Switches } from "../start/Switches";

type GateProps = { title: string; note?: string; children: ReactNode };

export function Gate({ title, note, children }: GateProps) {
  return (
    <main className="gate">
      <Switches />
      <div className="gate-card">
        <Mark size={56} />
        <h1 className="display">{title}</h1>
        {children}
      </div>
      {note === undefined ? null : <p className="gate-note">{note}</p>}
    </main>
  );
}
