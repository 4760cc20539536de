import icon from "icons/person-vcard.svg";
import type { Area } from "../../../shared/shell";
import { CustomersPage } from "./CustomersPage";
import { t } from "./texts";

export const customersArea: Area = {
  path: "/customers",
  label: t("area"),
  icon,
  allows: ({ permissions }) => permissions.includes("customers.search"),
  startsFor: "compliance",
  Page: CustomersPage,
};
