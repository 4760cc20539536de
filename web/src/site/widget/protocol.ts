/** The documents of the widget's HTTP routes, as described in docs/integrator/widget.md. */

export interface Settings {
  mode: "chat" | "messaging";
  title: string;
  welcomeMessage: string;
  color: string;
  position: "left" | "right";
  askName: boolean;
  askEmail: boolean;
  topics: { id: string; label: string }[];
  open: boolean;
  closedMessage: string;
  allowFiles: boolean;
  coBrowse: boolean;
  maxMessageLength: number;
  maxFileBytes: number;
  fileExtensions: string[];
}

export interface Visitor {
  name?: string;
  email?: string;
  topic?: string;
}

export interface SessionRequest extends Visitor {
  page: string;
  attributes: Record<string, string>;
}

export interface Attachment {
  name: string;
  contentType: string;
  /** The id of a file that Tandem stores. */
  file?: string;
  /** A link to a file on another server. */
  url?: string;
}

export interface StoredFile {
  id: string;
  name: string;
  contentType: string;
}

/** Has either a payload, which is sent back, or an address to open. */
export interface MessageButton {
  label: string;
  payload?: string;
  url?: string;
}

export interface Card {
  title: string;
  text?: string;
  imageUrl?: string;
  imageDescription?: string;
  buttons: MessageButton[];
}

export interface Choice {
  /** The id of the message that offered it. */
  message: string;
  payload: string;
}

export interface Message {
  id: string;
  conversation: string;
  number: number;
  from: "customer" | "agent" | "system";
  agentName?: string;
  text: string;
  time: string;
  attachments: Attachment[];
  quickReplies?: MessageButton[];
  cards?: Card[];
  /** Whether a flow wrote this system message. */
  automated?: boolean;
  /** Whether it asks for an answer that stays out of the transcript. */
  sensitive?: boolean;
}

export interface Status {
  state: "new" | "selfService" | "waiting" | "connected" | "held" | "ended";
  conversation?: string;
  position?: number;
  waitSeconds?: number;
  agentName?: string;
  /** The highest message number in `conversation` that the agent has read. */
  agentRead: number;
  customerRead: number;
}
