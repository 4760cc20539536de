internal import Primitives

/// A customer leaves for a backup, and comes back from one.
extension CustomerState {
    var copy: CustomerReply {
        guard created != nil else { return .unknown }
        var bare = self
        // What is kept only for some time is in the journey, sealed with a key that goes.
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

    /// Nil where the bytes are no customer.
    func restored(from bytes: [UInt8]) -> CustomerState? {
        var reader = ByteReader(bytes)
        guard var state = try? CustomerState(key: id.key, decodingState: &reader), (try? reader.finish()) != nil,
            state.created != nil, state.revision < .max / 2
        else { return nil }
        // Conversations that come back tell of themselves.
        state.history.clearOpen()
        return state
    }

    func restoreJourney(_ items: [Archived]) -> Decision<CustomerState> {
        let areEvents = items.allSatisfy { (try? JourneyEvent(archived: $0.content)) != nil }
        guard created != nil, areEvents else { return Decision(.unknown) }
        return Decision(.done, archived: items)
    }
}
