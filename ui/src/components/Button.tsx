// Buttons and icon buttons as the design has them. One main button per view.
import type { LucideIcon } from "lucide-react";
import type { ButtonHTMLAttributes, ReactNode, Ref } from "react";

type ButtonProps = ButtonHTMLAttributes<HTMLButtonElement> & {
  look?: "main" | "plain" | "danger" | "quiet";
  size?: "small" | "normal" | "large";
  icon?: ReactNode;
  ref?: Ref<HTMLButtonElement>;
};

export function Button({ look = "plain", size = "normal", icon, children, ...rest }: ButtonProps) {
  return (
    <button type="button" {...rest} className={`button button-${look} button-${size}`}>
      {icon}
      <span>{children}</span>
    </button>
  );
}

/** A button that looks like a link. */
export function LinkButton(props: ButtonHTMLAttributes<HTMLButtonElement>) {
  return <button type="button" className="link" {...props} />;
}

type IconButtonProps = ButtonHTMLAttributes<HTMLButtonElement> & {
  /** The icon, in the usual size and weight. Any other sign is given as a child. */
  icon?: LucideIcon;
  isSmall?: boolean;
  label: string;
  isOn?: boolean;
  ref?: Ref<HTMLButtonElement>;
};

export function IconButton(props: IconButtonProps) {
  const { icon: Icon, isSmall, label, isOn, children, className, ...rest } = props;
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      {...(isOn === undefined ? {} : { "aria-pressed": isOn })}
      {...rest}
      className={`icon-button ${className ?? ""}`}
    >
      {Icon === undefined ? (
        children
      ) : (
        <Icon size={isSmall === true ? 16 : 18} strokeWidth={1.75} />
      )}
    </button>
  );
}

type FoldButtonProps = {
  isOpen: boolean;
  onToggle: (isOpen: boolean) => void;
  /** What it says while the rest is hidden, and while it is shown. */
  words: [closed: string, open: string];
  className?: string;
};

/** Shows and hides the rest of something, and says which to those who cannot see it. */
export function FoldButton({ isOpen, onToggle, words, className }: FoldButtonProps) {
  return (
    <button
      type="button"
      className={className === undefined ? "link" : `link ${className}`}
      aria-expanded={isOpen}
      onClick={() => {
        onToggle(!isOpen);
      }}
    >
      {words[isOpen ? 1 : 0]}
    </button>
  );
}

type ScopeProps = { isOn: boolean; onChoose: () => void; children: ReactNode };

/** One of the filters above a list. */
export function Scope({ isOn, onChoose, children }: ScopeProps) {
  return (
    <button type="button" className="scope" aria-pressed={isOn} onClick={onChoose}>
      {children}
    </button>
  );
}
