// The field for `web.app_url`. Only the window has it: a browser must not choose where the app comes from.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Field } from "../../components/Field";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { useSettings } from "../../stores/app/settings";
import { Restart, useIsFixed } from "../settings/fields";

export function AppAddress() {
  const t = useText();
  const stored = useSettings((store) => store.settings.app_url);
  const isFixed = useIsFixed("web.app_url");
  const [typed, setTyped] = useState<string | null>(null);
  const { isBusy, error, ask } = useAsking();
  const save = async (app_url: string) => {
    useSettings.setState({ settings: await ipc.changeSettings({ app_url }) });
    setTyped(null);
  };
  const help = (
    <>
      {t.reach.address.help} <code className="selectable">kukuri web site --help</code>
    </>
  );
  return (
    <Form
      className="setting"
      onSubmit={() => {
        if (typed !== null) void ask(() => save(typed));
      }}
    >
      <Field
        label={t.reach.address.label}
        placeholder="https://"
        value={typed ?? stored}
        readOnly={isFixed}
        help={isFixed ? t.fixedByEnvironment : help}
        onText={setTyped}
      />
      {typed === null || typed === stored ? null : (
        <Button size="small" type="submit" aria-busy={isBusy}>
          {t.save}
        </Button>
      )}
      {error === null ? null : <ErrorNotice error={error} title={t.notSaved} />}
      <Restart />
    </Form>
  );
}
