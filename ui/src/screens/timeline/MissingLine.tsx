// Between the earlier posts and the new ones: that a move may have left some behind.
import { Divider } from "../../components/post/Divider";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { useToday } from "../shell/useToday";

export function MissingLine({ since }: { since: string | undefined }) {
  const p = useText().moves;
  const language = useLanguage();
  const today = useToday();
  if (since === undefined) return null;
  return <Divider>{p.missing(moment(Date.parse(since), today, language).date)}</Divider>;
}
