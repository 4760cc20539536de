import { showFailure } from "../failures";
import { type Adapter, loadScript } from "../vendor";

type Callback = (result: { success: boolean; errors?: { description?: string }[] | null }) => void;

declare const sforce: {
  opencti: {
    SCREENPOP_TYPE: Record<"SOBJECT" | "NEW_RECORD_MODAL", string>;
    screenPop(args: { type: string; params: object; callback: Callback }): void;
    setSoftphonePanelVisibility(args: { visible: boolean; callback: Callback }): void;
    enableClickToDial(args: { callback: Callback }): void;
    onClickToDial(args: { listener(click: { number: string; recordId?: string; objectType?: string }): void }): void;
  };
};

function call(start: (callback: Callback) => void): Promise<void> {
  return new Promise((resolve, reject) =>
    start(({ success, errors }) => (success ? resolve() : reject(new Error(errors?.[0]?.description)))),
  );
}

/** Open CTI for Lightning Experience, which has no presence. */
export const salesforce: Adapter = async ({ script }, events) => {
  await loadScript(script);
  const cti = sforce.opencti;
  const pop = (type: string, params: object) => call((callback) => cti.screenPop({ type, params, callback }));
  cti.onClickToDial({
    listener: ({ number, recordId: id, objectType: type }) => events.dial(number, id ? { id, type } : undefined),
  });
  call((callback) => cti.enableClickToDial({ callback })).catch(showFailure("noClickToDial"));
  return {
    showPanel: () => call((callback) => cti.setSoftphonePanelVisibility({ visible: true, callback })),
    openRecord: ({ id }) => pop(cti.SCREENPOP_TYPE.SOBJECT, { recordId: id }),
    openNewRecord: ({ phone, email }) =>
      pop(cti.SCREENPOP_TYPE.NEW_RECORD_MODAL, {
        entityName: "Contact",
        defaultFieldValues: { Phone: phone ?? undefined, Email: email ?? undefined },
      }),
  };
};
