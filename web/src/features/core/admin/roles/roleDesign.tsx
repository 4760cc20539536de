import { useContext } from "react";
import type { PermissionInfo } from "../../../../shared/api/generated";
import { Checkbox, FieldGroup, LinkButton, Select, WhenLoaded } from "../../../../shared/ui";
import { listOf } from "../documents";
import type { Design } from "../kinds/design";
import type { DocumentForm } from "../kinds/documentForm";
import { FormContext } from "../kinds/formContext";
import { toggled } from "../lists";
import { adminPath } from "../paths";
import { t as adminText } from "../texts";
import { builtIn } from "../users/roles";
import { BuiltInRoles, isGranted, usePermissions } from "./BuiltInRoles";
import { permissionNames, t } from "./texts";

interface RightsProps {
  form: DocumentForm;
  field: "clusterRoles" | "permissions";
  options: { id: string; label: string; hint: string }[];
}

function RightsField({ form, field, options }: RightsProps) {
  const { errors } = useContext(FormContext);
  const chosen = form.draft[field] as string[];
  const refused = chosen.flatMap((id, index) =>
    errors[`/${field}/${index}`] ? `${id}: ${errors[`/${field}/${index}`]}` : [],
  );
  return (
    <FieldGroup label={t(field)} hint={t(`${field}About`)} error={errors[`/${field}`] ?? refused[0]}>
      <div className="admin-choices">
        {options.map(({ id, ...texts }) => (
          <Checkbox
            key={id}
            {...texts}
            checked={chosen.includes(id)}
            onChange={(checked) => form.setDraft({ ...form.draft, [field]: toggled(chosen, id, checked) })}
          />
        ))}
      </div>
    </FieldGroup>
  );
}

function Rights({ form }: { form: DocumentForm }) {
  const roles = builtIn
    .filter((id) => form.schema.properties?.clusterRoles?.items?.enum?.includes(id))
    .map((id) => ({ id, label: adminText(`role.${id}`), hint: adminText(`role.${id}.hint`) }));
  const copy = (role: string, all: PermissionInfo[]) => {
    const permissions = all.filter((permission) => isGranted(permission, role)).map(({ id }) => id);
    form.setDraft({ ...form.draft, clusterRoles: [role], permissions });
  };
  return (
    <WhenLoaded result={usePermissions()}>
      {(permissions) => (
        <>
          <div className="admin-fields">
            <Select aria-label={t("copy")} value="" onChange={(event) => copy(event.target.value, permissions)}>
              <option value="">{t("copy")}</option>
              {roles.map(({ id, label }) => (
                <option key={id} value={id}>
                  {label}
                </option>
              ))}
            </Select>
          </div>
          <RightsField form={form} field="clusterRoles" options={roles} />
          <RightsField
            form={form}
            field="permissions"
            options={permissions.map(({ id }) => ({ id, label: permissionNames[id] ?? id, hint: id }))}
          />
        </>
      )}
    </WhenLoaded>
  );
}

function Holders({ form }: { form: DocumentForm }) {
  const users = listOf(form.snapshot, "users").filter(({ roles }) => form.stored && roles?.includes(form.id));
  if (users.length === 0) return <p className="muted">{t("noHolders")}</p>;
  return (
    <div className="admin-chips">
      {users.map(({ id, name }) => (
        <LinkButton key={id} size="small" to={adminPath("users", id)}>
          {name}
        </LinkButton>
      ))}
    </div>
  );
}

export const roleDesign: Design = {
  needs: ["users"],
  ListFooter: BuiltInRoles,
  sections: [
    { title: adminText("general"), fields: ["name"] },
    { title: t("rights"), fields: ["clusterRoles", "permissions"], Content: Rights },
    { title: t("holders"), description: t("holdersAbout"), Content: Holders },
  ],
  deleteDescription: t("deleteDescription"),
};
