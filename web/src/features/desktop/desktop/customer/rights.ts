import { useSession } from "../../../../shared/api";
import { servesCustomer, type Work } from "../model/work";

/** Whether the agent may create and edit this conversation's customer, and correct its link. */
export function useMayEditCustomer(work: Work): boolean {
  return useSession().permissions.includes("customers.edit") && servesCustomer(work);
}
