/** The documents of the widget's routes and sockets, as described in docs/integrator/widget.md. */

import type * as Api from "../../shared/api/generated";

/** The schemas allow null for an optional field, but the server and the widget leave such a field out. */
export type WithoutNull<T> = T extends object ? { [Key in keyof T]: WithoutNull<T[Key]> } : Exclude<T, null>;

export type ServerFrame = WithoutNull<Api.WidgetServerFrame> | Api.CoBrowseServerFrame;
export type ClientFrame = Api.WidgetClientFrame | Api.CoBrowseClientFrame;
export type Settings = Api.WidgetSettings & { isPlaceholder?: true };
export type Visitor = WithoutNull<Pick<Api.VisitorDetails, "name" | "email" | "topic">>;
export type NewSession = WithoutNull<Api.WidgetSession>;
export type Customer = WithoutNull<Api.WidgetCustomer>;
export type Attachment = WithoutNull<Api.WidgetAttachment>;
export type StoredFile = Pick<Api.StoredFile, "id" | "name" | "contentType">;
export type Choice = Api.WidgetChoice;
export type Message = WithoutNull<Api.WidgetMessage>;
export type Card = NonNullable<Message["cards"]>[number];
/** Has either a payload, which is sent back, or an address to open. */
export type MessageButton = Card["buttons"][number];
export type Status = WithoutNull<Omit<Api.WidgetStatus, "token">>;
