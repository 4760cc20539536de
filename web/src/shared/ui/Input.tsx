import chevronIcon from "icons/chevron-expand.svg";
import searchIcon from "icons/search.svg";
import { forwardRef, type InputHTMLAttributes, type SelectHTMLAttributes, type TextareaHTMLAttributes } from "react";
import { useFieldControl } from "./Field";
import { Icon } from "./Icon";
import "./Input.css";

type InputProps = InputHTMLAttributes<HTMLInputElement>;

export const Input = forwardRef<HTMLInputElement, InputProps>(({ className = "", ...rest }, ref) => (
  <input ref={ref} className={`ui-input ${className}`} {...useFieldControl()} {...rest} />
));

export const TextArea = forwardRef<HTMLTextAreaElement, TextareaHTMLAttributes<HTMLTextAreaElement>>(
  ({ className = "", ...rest }, ref) => (
    <textarea ref={ref} className={`ui-input ${className}`} rows={3} {...useFieldControl()} {...rest} />
  ),
);

/** The browser's own select. Its children are `<option>` elements. */
export function Select(props: SelectHTMLAttributes<HTMLSelectElement>) {
  return (
    <span className="ui-select">
      <select className="ui-input" {...useFieldControl()} {...props} />
      <Icon icon={chevronIcon} />
    </span>
  );
}

/** A search box. `label` is its accessible name and its placeholder. */
export function SearchInput({ label, ...rest }: InputProps & { label: string }) {
  return (
    <span className="ui-search">
      <Icon icon={searchIcon} size={12} />
      <Input type="search" aria-label={label} placeholder={label} autoComplete="off" maxLength={200} {...rest} />
    </span>
  );
}
