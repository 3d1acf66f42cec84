// The five words by which two people notice that an invite was exchanged, tied by a thread.
import { Fragment } from "react";

export function SafetyWords({ words }: { words: string }) {
  return (
    <p className="safety-words selectable" lang="en" translate="no">
      {words.split(" ").map((word, index) => (
        <Fragment key={index}>
          {index === 0 ? null : <i className="safety-tie" aria-hidden="true" />}
          <span>{word} </span>
        </Fragment>
      ))}
    </p>
  );
}
