// A text as a QR code, black on white in both themes. A press makes it larger, for weak cameras.
import { useMemo, useState } from "react";
import { encode } from "uqr";
import { useText } from "../../i18n";

/** At least so many pixels for each module, once it was asked for. */
const LARGE_PX = 4;

/** Capitals take half the room, and an invite reads the same in them. A link `keepsCase`. */
export function QrCode({ text, keepsCase = false }: { text: string; keepsCase?: boolean }) {
  const t = useText().private.invite;
  const [isLarge, setLarge] = useState(false);
  const { size, path } = useMemo(
    () => drawn(keepsCase ? text : text.toUpperCase()),
    [text, keepsCase],
  );
  return (
    <button
      type="button"
      className="qr"
      aria-label={isLarge ? t.smaller : t.larger}
      title={isLarge ? t.smaller : t.larger}
      aria-pressed={isLarge}
      onClick={() => {
        setLarge(!isLarge);
      }}
    >
      <svg
        {...(isLarge ? { width: size * LARGE_PX, height: size * LARGE_PX } : {})}
        viewBox={`0 0 ${String(size)} ${String(size)}`}
        shapeRendering="crispEdges"
        role="img"
        aria-label={t.code}
      >
        <path d={path} />
      </svg>
    </button>
  );
}

function drawn(text: string): { size: number; path: string } {
  const { size, data } = encode(text, { ecc: "L", border: 0 });
  const modules = data.flatMap((row, y) =>
    row.flatMap((isDark, x) => (isDark ? [`M${String(x)} ${String(y)}h1v1h-1z`] : [])),
  );
  return { size, path: modules.join("") };
}
