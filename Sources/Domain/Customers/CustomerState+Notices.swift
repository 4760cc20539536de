internal import Primitives

/// The events that a customer publishes. They hold ids and names of fields, never values, because erasure does not
/// reach them.
extension CustomerState {
    /// Returns what to publish when `events` are applied to this state.
    func notices(of events: [CustomerEvent], at now: Instant) -> [Notice] {
        func notice(_ name: String, _ fields: Notice.Pair...) -> Notice { Notice(name, of: id.entity, at: now, fields) }
        func updated(_ parts: [String]) -> Notice? {
            parts.isEmpty ? nil : notice("customer.updated", .init("changed", .list(parts)))
        }
        guard created != nil else { return events.isEmpty ? [] : [notice("customer.created")] }
        return events.compactMap { event -> Notice? in
            switch event {
            case .met: updated(["identifiers"])
            case .changed(let profile, let identifiers): updated(changedParts(profile, identifiers))
            case .joined(let primary?): notice("customer.merged", .init("primary", .text(primary.key)))
            case .joined(nil): primary.map { notice("customer.unmerged", .init("primary", .text($0.key))) }
            case .erased: notice("customer.erased")
            // The other customer can still refuse a merge that the primary has logged, so that one publishes it.
            case .merged, .unmerged, .told, .timePassed, .restored: nil
            }
        }
    }

    /// Returns the names of the parts that a change would alter.
    func changedParts(_ next: CustomerProfile, _ known: [CustomerIdentifier]) -> [String] {
        let parts: [(String, Bool)] = [
            ("name", next.name != profile.name), ("segment", next.segment != profile.segment),
            ("attributes", next.attributes != profile.attributes), ("consents", next.consents != profile.consents),
            ("identifiers", Set(known) != Set(identifiers)), ("divisions", next.divisions != profile.divisions),
        ]
        return parts.filter(\.1).map(\.0)
    }
}
