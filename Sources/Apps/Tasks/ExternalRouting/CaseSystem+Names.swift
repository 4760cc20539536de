import AppCore

/// Translates between the case system's names and Tandem's.
extension CaseSystem {
    func covers(division other: String) -> Bool { division == nil || division == other }

    func queue(named name: String, at pointer: String = "/queue") throws -> String {
        guard let row = queues.first(where: { $0.external == name }) else {
            throw Problem.invalid(pointer, "\"\(name)\" is not in the case system's queue map")
        }
        guard row.enabled else { throw Problem.invalid(pointer, "\"\(name)\" has external routing turned off") }
        return row.queue
    }

    func agent(named name: String, at pointer: String = "/agent") throws -> String {
        guard let row = agents.first(where: { $0.external == name }) else {
            throw Problem.invalid(pointer, "\"\(name)\" is not in the case system's agent map")
        }
        return row.agent
    }

    func status(named name: String) -> AgentStatus? { presences.first { $0.external == name }?.status }

    func name(ofAgent id: String?) -> String? { agents.first { $0.agent == id }?.external }

    func name(ofQueue id: String, preferring current: String?) -> String? {
        let names = queues.filter { $0.queue == id }.map(\.external)
        return names.first { $0 == current } ?? names.first
    }

    /// An off-queue status without a row of its own takes the name of `away`.
    func name(of status: AgentStatus, preferring current: String?) -> String? {
        let names = presences.filter { $0.status == status }.map(\.external)
        if names.isEmpty, status != .onQueue, status != .away { return name(of: .away, preferring: nil) }
        return names.first { $0 == current } ?? names.first
    }
}
