import { defineTexts } from "../../../../../shared/text";

export const t = defineTexts({
  emoji: "Emoji",
  insertEmoji: "Insert an emoji",
  search: "Search emoji",
  group: "Group",
  frequent: "Frequently used",
  notFound: "No emoji matches. Try another word.",
  skinTone: "Skin tone",
  stickers: "Stickers",
  attachSticker: "Attach a sticker",
  newSticker: "Make a sticker from a picture",
  noStickers: "Any picture can become a sticker. This browser keeps your last {count}.",
  removeSticker: "Remove the sticker {name}",
  notAPicture: "{name} is not a picture that this browser can read.",
  noEncoder: "This browser cannot make stickers. Choose a WebP file of 512 × 512 pixels.",
  tooDetailed: "{name} has too much detail for a sticker of 100 KB. Choose a simpler picture.",
} as const);
