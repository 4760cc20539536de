extension CentreState {
    /// Returns the reasons why a document of a backup cannot be added to the present ones.
    ///
    /// A backup's documents were valid together, but no order need exist in which each is valid on arrival: queues can
    /// name each other. So references are not checked, only what a document that is not from the backup can cause.
    func conflicts(withRestored what: CentreChange.What) -> [CentreReply.Reference] {
        switch what {
        case .agent(let id, let agent?): agents(sharing: agent.subject, with: id)
        case .queue(let id, let queue?): overflowCycle(of: queue, id) + tooLarge(with: what)
        case .serviceLine(_, let line?): lines(spellingAnAddressLike: line)
        case .organization, .treatment, .rules, .worktype, .workbin: []
        default: violations(of: what)
        }
    }

    /// Whether other spellings are the same number depends on the organization's country, which can arrive later.
    private func lines(spellingAnAddressLike line: ServiceLine) -> [CentreReply.Reference] {
        serviceLines.filter { _, other in
            other.document.country == line.country && other.document.addresses.contains(where: line.addresses.contains)
        }.keys.sorted().map { .init("/addresses", "has an address of the service line \($0)") }
    }
}
