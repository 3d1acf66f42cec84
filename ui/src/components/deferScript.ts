// Stand-ins for the components of a script that is read later. React's `lazy` would show each of
// them a moment late, and keys typed meanwhile would act elsewhere.
import { createElement, useEffect, type ComponentType } from "react";
import { create } from "zustand";

/** Returns `deferred`, which makes a stand-in, and `load`, after which stand-ins show at once. */
export function deferScript<Script extends object>(importScript: () => Promise<Script>) {
  const useScript = create<{ script: Script | Error | null }>(() => ({ script: null }));

  async function load(): Promise<void> {
    const script = await importScript().catch((thrown: unknown) => new Error(String(thrown)));
    useScript.setState({ script });
  }

  function deferred<Props extends object>(
    pick: (script: Script) => ComponentType<Props>,
  ): ComponentType<Props> {
    return function Deferred(props: Props) {
      const script = useScript((store) => store.script);
      useEffect(() => {
        if (script === null) void load();
      }, [script]);
      if (script instanceof Error) throw script;
      return script === null ? null : createElement(pick(script), props);
    };
  }

  return { load, deferred };
}
