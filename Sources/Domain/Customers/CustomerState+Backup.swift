internal import Primitives

/// Exports a customer for a backup, and restores it.
extension CustomerState {
    var copy: CustomerReply {
        guard created != nil else { return .unknown }
        var bare = self
        // Omit events with a limited retention. The archived journey has them, sealed with keys that expire.
        bare.history.removeExpiringEvents()
        var writer = ByteWriter()
        bare.encodeState(into: &writer)
        return .copy(writer.bytes)
    }

    func restore(_ state: [UInt8]) -> Decision<CustomerState> {
        guard created == nil else { return Decision(.view(CustomerView(self))) }
        guard let after = restored(from: state) else { return Decision(.unknown) }
        return Decision(
            .done, events: [.restored(state)], after: after,
            outgoing: after.identifiers.map { .logged(IdentifierCommand.hold(id), to: $0.description) })
    }

    /// Returns nil if the bytes are not a valid customer.
    func restored(from bytes: [UInt8]) -> CustomerState? {
        var reader = ByteReader(bytes)
        guard var state = try? CustomerState(key: id.key, decodingState: &reader), (try? reader.finish()) != nil,
            state.created != nil, state.revision < .max / 2
        else { return nil }
        // Restored conversations that are open register themselves again.
        state.history.clearOpen()
        return state
    }

    func restoreJourney(_ items: [Archived]) -> Decision<CustomerState> {
        let areEvents = items.allSatisfy { (try? JourneyEvent(archived: $0.content)) != nil }
        guard created != nil, areEvents else { return Decision(.unknown) }
        return Decision(.done, archived: items)
    }
}
