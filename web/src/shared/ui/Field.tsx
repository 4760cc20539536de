import alertIcon from "icons/exclamation-circle-fill.svg";
import { createContext, type ReactNode, useContext, useId } from "react";
import { Icon } from "./Icon";
import { t } from "./texts";
import "./Field.css";

export interface FieldProps {
  label: string;
  hint?: string;
  error?: string;
  /** Marks the field as one that may stay empty. */
  optional?: boolean;
  children: ReactNode;
}

interface ControlAttributes {
  id?: string;
  "aria-describedby"?: string;
  "aria-invalid"?: boolean;
}

const FieldContext = createContext<ControlAttributes>({});

/** Returns the attributes that tie a control to the label, hint and error of the `Field` around it. */
export function useFieldControl(): ControlAttributes {
  return useContext(FieldContext);
}

/** One control with its label, hint and error. */
export function Field({ label, hideLabel, hint, error, optional, children }: FieldProps & { hideLabel?: boolean }) {
  const id = useId();
  const control = { id, "aria-describedby": `${id}-notes`, "aria-invalid": error ? true : undefined };
  return (
    <div className="ui-field">
      <div className={hideLabel ? "visually-hidden" : "ui-field-label"}>
        <label htmlFor={id}>{label}</label>
        {optional && <span>{t("optional")}</span>}
      </div>
      <FieldContext.Provider value={control}>{children}</FieldContext.Provider>
      <Notes id={`${id}-notes`} hint={hint} error={error} />
    </div>
  );
}

/** Several controls under one label, such as a set of checkboxes. */
export function FieldGroup({ label, hint, error, optional, children }: FieldProps) {
  const id = useId();
  return (
    <fieldset className="ui-field" aria-labelledby={id} aria-describedby={`${id}-notes`} data-invalid={!!error}>
      <div className="ui-field-label">
        <strong id={id}>{label}</strong>
        {optional && <span>{t("optional")}</span>}
      </div>
      <Notes id={`${id}-notes`} hint={hint} error={error} />
      {children}
    </fieldset>
  );
}

function Notes({ id, hint, error }: { id: string; hint?: string; error?: string }) {
  return (
    <div id={id} className="ui-field-notes">
      {error && (
        <p className="ui-field-error">
          <Icon icon={alertIcon} size={12} /> {error}
        </p>
      )}
      {hint && <p>{hint}</p>}
    </div>
  );
}
