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

    /// Returns the organization's settings, with those of a backup where it has none. A new installation's first run
    /// stores a country and a time zone, which must not cost the backup its retention periods.
    func completed(by saved: OrganizationSettings) -> OrganizationSettings {
        var settings = organization.document
        settings.country = settings.country ?? saved.country
        settings.timeZone = settings.timeZone ?? saved.timeZone
        settings.cardNumbers = settings.cardNumbers ?? saved.cardNumbers
        // Each of the two periods limits the other, so they come as a pair.
        if settings.conversationDays == nil, settings.journeyDays == nil {
            settings.conversationDays = saved.conversationDays
            settings.journeyDays = saved.journeyDays
        }
        return settings
    }

    /// Whether other spellings are the same number depends on the organization's country, which can arrive later.
    private func lines(spellingAnAddressLike line: ServiceLine) -> [CentreReply.Reference] {
        serviceLines.filter { _, other in
            other.document.country == line.country && other.document.addresses.contains(where: line.addresses.contains)
        }.keys.sorted().map { .init("/addresses", "has an address of the service line \($0)") }
    }
}
