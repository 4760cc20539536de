import type { Topic } from "../../../../shared/api/generated";

export const dialects = {
  "en-GB": "English (United Kingdom)",
  "en-US": "English (United States)",
  de: "German",
  fr: "French",
  es: "Spanish",
};
export type Dialect = keyof typeof dialects;

export type NewTopic = Pick<Topic, "name" | "phrases" | "speaker" | "strictness">;

/** Phrases are separated by "|". Both English dialects also have those of `en`. */
type Entry = Omit<NewTopic, "phrases"> & Record<"en" | "de" | "fr" | "es", string> & Partial<Record<Dialect, string>>;

const entries: Entry[] = [
  {
    name: "Cancellation",
    speaker: "customer",
    en: "cancel my subscription|cancel my contract|cancel my order|close my account|end my membership",
    "en-GB": "give notice on my contract|stop my direct debit",
    "en-US": "cancel my plan|turn off autopay",
    de: "Vertrag kündigen|Abo kündigen|möchte kündigen|Bestellung stornieren|Konto schließen",
    fr: "résilier mon contrat|résilier mon abonnement|annuler ma commande|fermer mon compte",
    es: "darme de baja|cancelar mi suscripción|cancelar mi pedido|cerrar mi cuenta",
  },
  {
    name: "Billing problem",
    speaker: "customer",
    en: "charged twice|wrong amount|overcharged|unexpected charge|bill is wrong|payment failed",
    "en-GB": "direct debit taken twice|VAT is wrong",
    "en-US": "double billed|sales tax is wrong",
    de: "doppelt abgebucht|falscher Betrag|Rechnung stimmt nicht|zu viel berechnet",
    fr: "débité deux fois|montant incorrect|erreur de facturation|facture trop élevée",
    es: "cobrado dos veces|importe incorrecto|error en la factura|cobrado de más",
  },
  {
    name: "Refund",
    speaker: "customer",
    en: "refund|money back|reimburse|return this item",
    "en-GB": "credit note|returns label",
    "en-US": "store credit|return shipping label",
    de: "Rückerstattung|Geld zurück|Betrag erstatten|Artikel zurückschicken",
    fr: "remboursement|être remboursé|retourner cet article|récupérer mon argent",
    es: "reembolso|devuelvan el dinero|hacer una devolución|devolver el producto",
  },
  {
    name: "Late delivery",
    speaker: "customer",
    en: "has not arrived|hasn't arrived|never arrived|delivery is late|where is my order",
    "en-GB": "parcel is late|parcel is missing|lost in the post",
    "en-US": "package is late|package is missing|lost in the mail",
    de: "nicht angekommen|Lieferung verspätet|wo bleibt mein Paket|wo ist meine Bestellung",
    fr: "pas reçu mon colis|livraison en retard|où est ma commande|jamais arrivé",
    es: "no ha llegado|entrega con retraso|dónde está mi pedido|nunca llegó",
  },
  {
    name: "Sign-in problem",
    speaker: "customer",
    en: "forgot my password|reset my password|cannot log in|can't log in|account is locked",
    de: "Passwort vergessen|Passwort zurücksetzen|nicht anmelden|Konto gesperrt",
    fr: "oublié mon mot de passe|pas à me connecter|compte est bloqué",
    es: "olvidé mi contraseña|no puedo iniciar sesión|cuenta bloqueada",
  },
  {
    name: "Escalation",
    speaker: "customer",
    en: "speak to a manager|talk to a manager|your supervisor|formal complaint|legal action",
    "en-GB": "ombudsman|my solicitor|trading standards",
    "en-US": "my attorney|file a complaint|better business bureau",
    de: "Vorgesetzten sprechen|Beschwerde einreichen|meinen Anwalt|Verbraucherzentrale",
    fr: "parler à un responsable|déposer une réclamation|mon avocat|porter plainte",
    es: "hablar con un supervisor|poner una reclamación|presentar una queja|mi abogado",
  },
  {
    name: "Repeat contact",
    speaker: "customer",
    strictness: "exact",
    en: "already called|third time|contacted you before|nobody called me back|still not fixed",
    "en-GB": "already rang|chasing this up",
    "en-US": "already reached out|keep getting the runaround",
    de: "schon angerufen|zum dritten Mal|niemand hat zurückgerufen|immer noch nicht gelöst",
    fr: "déjà appelé|troisième fois|personne ne m'a rappelé|toujours pas résolu",
    es: "ya he llamado|tercera vez|nadie me ha llamado|sigue sin resolverse",
  },
  {
    name: "Greeting",
    speaker: "agent",
    strictness: "exact",
    en: "thank you for calling|thanks for contacting|my name is|how can I help|how may I help",
    "en-GB": "you're through to",
    "en-US": "thanks for reaching out",
    de: "mein Name ist|wie kann ich Ihnen helfen|was kann ich für Sie tun",
    fr: "je m'appelle|comment puis-je vous aider|que puis-je faire pour vous",
    es: "mi nombre es|en qué puedo ayudarle|gracias por llamar",
  },
  {
    name: "Identity check",
    speaker: "agent",
    en: "date of birth|verify your identity|confirm your address|security question",
    "en-GB": "confirm your postcode",
    "en-US": "confirm your zip code",
    de: "Ihr Geburtsdatum|Identität bestätigen|Ihre Postleitzahl|Sicherheitsfrage",
    fr: "date de naissance|vérifier votre identité|votre code postal",
    es: "fecha de nacimiento|verificar su identidad|su código postal",
  },
  {
    name: "Empathy",
    speaker: "agent",
    strictness: "exact",
    en: "sorry to hear|I understand how|that must be frustrating|sorry about that",
    "en-GB": "I apologise|I do apologise",
    "en-US": "I apologize|I do apologize",
    de: "das tut mir leid|ich verstehe Ihren Ärger|entschuldigen Sie bitte",
    fr: "je suis désolé|je suis désolée|je comprends votre|toutes nos excuses",
    es: "lo siento mucho|lamento lo ocurrido|entiendo su situación|disculpe las molestias",
  },
];

export function readyMadeTopics(dialect: Dialect): NewTopic[] {
  return entries.map((entry) => {
    const { name, speaker, strictness } = entry;
    const lists = [dialect.startsWith("en") ? entry.en : undefined, entry[dialect]];
    return { name, speaker, strictness, phrases: lists.flatMap((list) => list?.split("|") ?? []) };
  });
}
