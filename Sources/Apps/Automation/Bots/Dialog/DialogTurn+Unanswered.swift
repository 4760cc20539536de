import FlowEngine
import SaidValues
import TextAnalysis

/// Refusals to give a slot's value.
extension DialogTurn {
    /// Whether the message is one such as "I'd rather not say". A list can have that as a value.
    func isWithheld(_ slot: BotSlot, _ found: SlotReader.Readings) -> Bool {
        let hasValue = found[slot.name] != nil && slot.type != .text && slot.type != .yesNo
        return !hasValue && !request.isEarly && phrases.withholds(text)
    }

    /// Whether the message is a plain no that cannot be the answer.
    func isDeclined(_ slot: BotSlot, _ found: SlotReader.Readings) -> Bool {
        guard !request.isEarly, offered.isEmpty, phrases.declines(text) else { return false }
        return slot.type == .text ? !phrases.isPolar(slot.prompt) : found[slot.name] == nil
    }

    /// Asks the next question if the slot is optional, and otherwise hands over.
    mutating func goOn(without slot: BotSlot, _ cause: HandOverCause) {
        guard slot.optional == true, var task = dialog.open.popLast() else { return handOver(.notUnderstood, cause) }
        task.apply([slot.name: .nothing])
        task.skipped = (task.skipped ?? []) + [slot.name]
        dialog.open.append(task)
        dialog.misses = 0
        advance()
    }
}
