/// The agents to keep from a call, within the number that the cluster takes.
package struct ExclusionList {
    /// In the order in which agents would get an offer.
    package enum Readiness: Comparable {
        case free, busy, offQueue
    }

    package let agents: [String]
    /// The number of agents on queue who did not fit, and so could get the call.
    package let omitted: Int

    package init(_ candidates: [(id: String, readiness: Readiness)], limit: Int) {
        let ordered = candidates.sorted { $0.readiness < $1.readiness }
        agents = ordered.prefix(limit).map(\.id)
        omitted = ordered.dropFirst(limit).count { $0.readiness != .offQueue }
    }
}
