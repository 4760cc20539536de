internal import PhoneNumbers

/// References to and from service lines and treatments.
extension CentreState {
    /// Whether an interaction can have arrived at a service line, which may have been deleted since.
    public var hasHadServiceLines: Bool {
        !serviceLines.isEmpty || removed.values.contains { if case .serviceLine = $0.document { true } else { false } }
    }

    /// Returns a line as it admits customers: with the organization's holidays after its own, if it observes them.
    public func effectiveLine(_ id: String) -> Versioned<ServiceLine>? {
        guard let stored = serviceLines[id] else { return nil }
        guard stored.document.observesHolidays, let shared = serviceLines[ServiceLine.organizationID]
        else { return stored }
        var line = stored.document
        line.specialDays += shared.document.specialDays.map {
            .init(name: $0.name, span: $0.span, action: stored.document.closedAction)
        }
        return Versioned(version: max(stored.version, shared.version), document: line)
    }

    /// These prevent the deletion of the organization's line, which would lower their effective versions.
    func lines(observing id: String) -> [CentreReply.Reference] {
        id == ServiceLine.organizationID
            ? lines("the service line % observes its holidays") { $0.observesHolidays } : []
    }

    /// Returns a line's references to missing documents, and its addresses that another line already has.
    func missing(in line: ServiceLine, _ id: String) -> [CentreReply.Reference] {
        var missing = missing(table: line.table, from: line.division)
        func queue(_ name: QueueID, _ pointer: String) {
            if queues[name] == nil { missing.append(.init(pointer, "there is no queue \"\(name)\"")) }
        }
        func skills(_ asked: [SkillRequest], _ pointer: String) {
            for (index, asked) in asked.enumerated() where self.skills[asked.skill] == nil {
                missing.append(.init("\(pointer)/\(index)/skill", "there is no skill \"\(asked.skill)\""))
            }
        }
        let isOrganization = id == ServiceLine.organizationID
        if line.hasQueue || !isOrganization { queue(line.queue, "/queue") }
        if line.appliesToClients, !isOrganization {
            missing.append(.init("/appliesToClients", "is only for the line \(ServiceLine.organizationID)"))
        }
        if line.observesHolidays, isOrganization {
            missing.append(.init("/observesHolidays", "is only for the other lines"))
        }
        for (pointer, action) in line.actions {
            if case .queue(let name) = action { queue(name, "\(pointer)/queue") }
        }
        for (pointer, option) in line.allOptions {
            if let name = option.queue { queue(name, "\(pointer)/queue") }
            skills(option.skills, "\(pointer)/skills")
        }
        if let schedule = line.schedule, schedules[schedule] == nil {
            missing.append(.init("/schedule", "there is no schedule \"\(schedule)\""))
        }
        skills(line.skills, "/skills")
        if let language = line.language, self.skills[language]?.document.isLanguage != true {
            missing.append(.init("/language", "there is no skill \"\(language)\" of kind language"))
        }
        let addresses = comparableAddresses(of: line, in: country())
        for (other, versioned) in serviceLines.sorted(by: { $0.key < $1.key }) where other != id && !addresses.isEmpty {
            let taken = Set(comparableAddresses(of: versioned.document, in: country()))
            for (index, address) in addresses.enumerated() where taken.contains(address) {
                missing.append(.init("/addresses/\(index)", "belongs to the service line \(other)"))
            }
        }
        return missing
    }

    /// Reports the lines whose numbers become the same if the organization is in this country.
    func lines(sharingAnAddressIn country: String?) -> [CentreReply.Reference] {
        var owners: [String: String] = [:]
        var shared: [CentreReply.Reference] = []
        for (id, line) in serviceLines.sorted(by: { $0.key < $1.key }) {
            for address in comparableAddresses(of: line.document, in: country) {
                guard let other = owners.updateValue(id, forKey: address), other != id else { continue }
                shared.append(.init("/country", "gives the service lines \(other) and \(id) the number \(address)"))
            }
        }
        return shared
    }

    private func comparableAddresses(of line: ServiceLine, in country: String?) -> [String] {
        line.addresses.map { address in
            // SIP addresses with the same user can differ in their host.
            if address.contains("@") { return address.lowercased() }
            return (try? PhoneNumber(address, country: line.country ?? country))?.e164 ?? address
        }
    }

    func lines(openBy schedule: String) -> [CentreReply.Reference] {
        lines("the service line % is open by it") { $0.schedule == schedule }
    }

    func queues(callingBy schedule: String) -> [CentreReply.Reference] {
        queues.filter { $0.value.document.callback.schedule == schedule }.map(\.key).sorted().prefix(20).map {
            .init("", "the queue \($0) calls customers in its hours")
        }
    }

    func lines(askingFor skill: String) -> [CentreReply.Reference] {
        lines("the service line % asks for this skill") { line in
            let asked = line.skills + line.allOptions.flatMap(\.option.skills)
            return line.language == skill || asked.contains { $0.skill == skill }
        }
    }

    func lines(speaking language: String) -> [CentreReply.Reference] {
        lines("the service line % has it as its language") { $0.language == language }
    }

    func lines(leadingTo queue: QueueID) -> [CentreReply.Reference] {
        lines("the service line % leads to it") { line in
            line.queue == queue || line.actions.contains { $0.action == .queue(queue) }
                || line.allOptions.contains { $0.option.queue == queue }
        }
    }

    private func lines(_ detail: String, where isMeant: (ServiceLine) -> Bool) -> [CentreReply.Reference] {
        serviceLines.filter { isMeant($0.value.document) }.map(\.key).sorted().prefix(20).map {
            .init("", detail.replacing("%", with: $0))
        }
    }

    /// Returns a treatment's references to missing documents.
    func missing(in treatment: Treatment) -> [CentreReply.Reference] {
        var missing = treatment.queues.enumerated().filter { queues[$0.element] == nil }
            .map { CentreReply.Reference("/queues/\($0.offset)", "there is no queue \"\($0.element)\"") }
        missing += treatment.skills.enumerated().filter { skills[$0.element.skill] == nil }
            .map { .init("/skills/\($0.offset)/skill", "there is no skill \"\($0.element.skill)\"") }
        if let agent = treatment.agent, agents[agent] == nil {
            missing.append(.init("/agent", "there is no agent \"\(agent)\""))
        }
        return missing + self.missing(table: treatment.table, from: "")
    }

    func treatments(_ detail: String, where isMeant: (Treatment) -> Bool) -> [CentreReply.Reference] {
        treatments.filter { isMeant($0.value.document) }.map(\.key).sorted().prefix(20).map {
            .init("", detail.replacing("%", with: $0))
        }
    }
}
