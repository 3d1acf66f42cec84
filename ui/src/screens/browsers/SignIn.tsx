// Signing in: the field for the code, and then the three words. It shows no name and no post.
import { useState } from "react";
import { useStore } from "zustand";
import { Button } from "../../components/Button";
import { Field } from "../../components/Field";
import { Form } from "../../components/Form";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { useLanguage, useText, type Text } from "../../i18n";
import { reasonOf } from "../../i18n/errors";
import type { AppError } from "../../ipc/bindings";
import { otherNode } from "../../ipc/browser/reach";
import { signInWith, useSignIn } from "../../stores/browser/sign-in";
import { SafetyWords } from "../private/SafetyWords";
import { Gate } from "./Gate";

export function Words({ words }: { words: string }) {
  const t = useText().browsers.signIn;
  return (
    <Gate title={t.look} remark={t.onlyShows}>
      <p>{t.compare}</p>
      <SafetyWords words={words} />
      <p className="gate-waits" role="status">
        <StatusIcon kind="waiting" />
        {t.waits}
      </p>
    </Gate>
  );
}

function wordsFor({ problem }: AppError, t: Text["browsers"]["signIn"]): string | undefined {
  const known: Readonly<Record<string, string>> = {
    wrong_code: t.wrong,
    sign_in_refused: t.refused,
    too_many_tries: t.tooMany,
    node_unreachable: t.unreachable,
  };
  return known[problem.kind];
}

/** Why the last sign-in failed, if it did. */
export function useSignInError(): string | null {
  const t = useText().browsers.signIn;
  const language = useLanguage();
  const error = useSignIn((store) => store.error);
  return error === null ? null : (wordsFor(error, t) ?? reasonOf(error, language));
}

/** A pasted link counts as its code. */
const codeIn = (typed: string) => typed.replace(/^.*#code=/i, "").trim();

export function CodeForm() {
  const t = useText().browsers.signIn;
  const { stillListed } = useText().anywhere;
  const { wasSignedOut, isStillListed, isBusy } = useSignIn();
  const error = useSignInError();
  const [typed, setTyped] = useState("");
  const isOtherNode = useStore(otherNode);
  const [title, text] = wasSignedOut
    ? [t.signedOut, t.scanAgain]
    : isOtherNode
      ? [t.otherNode, t.waitsForOwn]
      : [t.title, t.how];
  return (
    <Gate title={title} remark={t.onlyShows}>
      {isStillListed ? <p>{stillListed}</p> : null}
      <p>{text}</p>
      <Form className="gate-form" onSubmit={() => void signInWith(codeIn(typed))}>
        <Field
          label={t.code}
          value={typed}
          placeholder="ABCD-EFGH"
          required
          autoCapitalize="characters"
          autoCorrect="off"
          enterKeyHint="go"
          isWrong={error !== null}
          help={error}
          onText={(text) => {
            setTyped(text);
            useSignIn.setState({ error: null });
          }}
        />
        <Button look="main" size="large" type="submit" aria-busy={isBusy}>
          {isBusy ? t.checking : t.do}
        </Button>
      </Form>
      <p className="gate-remark">
        {t.onServer} <code>kukuri web add</code>
      </p>
    </Gate>
  );
}
