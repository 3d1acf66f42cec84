// The photo of a person or a topic, or its stand-in if there is none or it does not load.
import { useState, type ReactNode } from "react";

type PhotoProps = { url: string | undefined; size: number; children: ReactNode };

export function Photo({ url, size, children }: PhotoProps) {
  const [broken, setBroken] = useState<string | null>(null);
  if (url === undefined || url === broken) return children;
  return (
    <img
      className="avatar photo"
      src={url}
      alt=""
      width={size}
      height={size}
      draggable={false}
      onError={() => {
        setBroken(url);
      }}
    />
  );
}
