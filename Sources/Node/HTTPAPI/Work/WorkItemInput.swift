import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Validates a request's fields against a worktype and the configuration, and reports all problems at once.
struct WorkItemInput {
    let type: Worktype
    private let body: JSONValue
    private let principal: Principal
    private let centre: CentreState
    private let services: APIServices
    private var problems: [FieldProblem] = []

    init(_ body: JSONValue, of type: Worktype, by principal: Principal, _ centre: CentreState, _ services: APIServices)
    {
        self.body = body
        self.type = type
        self.principal = principal
        self.centre = centre
        self.services = services
    }

    // MARK: creation

    mutating func newItem() throws -> NewWorkItem {
        for name in ["serviceLine", "menuKeys"] where body[name] != nil {
            refuse(name, "cannot be used with a worktype")
        }
        let usesDefaultBin = type.startsInWorkbin && body["queue"] == nil
        let workbin = body["workbin"]?.text ?? (usesDefaultBin ? type.defaults.workbin : nil)
        let binDivision = workbin.flatMap { check(workbin: $0, in: type.division) } ?? ""
        if principal.isOnlyAgent, problems.isEmpty, let workbin, workbin != type.defaults.workbin,
            !centre.mayUse(workbin: workbin, subject: principal.subject, isSupervisor: false)
        {
            refuse("workbin", "must be one of your workbins, or the worktype's")
        }
        var work = routing(in: type.division.isEmpty ? binDivision : type.division, isInBin: workbin != nil)
        work.attributes = type.attributes(from: body["attributes"], over: nil, &problems)
        let status = body["status"]?.text.flatMap { self.status($0, after: $0) } ?? WorkItemStatus(type.initialStatus)
        if status.category == .closed { refuse("status", "must not be a closed status for a new item") }
        var details = WorkItemDetails(worktype: body["worktype"]?.text ?? "", closedStatus: type.lastClosedStatus.name)
        read(into: &details)
        let now = services.now
        let (due, expiration) = type.dates(due: time("dueDate"), expiration: time("expirationDate"), at: now)
        let plan = try checkedPlan(due: due, expiration: expiration) { [type, sla] in
            try type.plan(at: now, sla: sla, due: due, attributes: work.attributes, $0)
        }
        return NewWorkItem(
            work: work, details: details, status: status, workbin: workbin, isPaused: body["paused"]?.flag ?? false,
            plan: plan, by: principal.subject)
    }

    /// Reads the fields that an item shares with conversations, and adds the worktype's defaults.
    private mutating func routing(in division: String, isInBin: Bool) -> NewConversation {
        var work = NewConversation(queue: QueueID(""), media: .workitem)
        let named = body["queue"]?.text.map { QueueID($0) } ?? type.defaults.queue
        guard let queue = named ?? (isInBin ? firstQueue(in: division) : nil) else {
            let reason = isInBin ? "no queue of the division takes work items" : "the worktype has no default queue"
            refuse("queue", "is required, because \(reason)")
            return work
        }
        // The other fields are checked even if the queue is refused.
        let settings = check(queue: queue, in: division) ?? QueueSettings(name: "")
        do {
            let shared = NewConversationBody(body: body, medium: .workitem, now: services.now, zones: services.zones)
            work = try shared.work(queue: settings, centre: centre, by: nil)
        } catch {
            problems += error.fields
        }
        work.queue = queue
        if !division.isEmpty || named == nil { work.division = division }
        if body["priority"] == nil { work.routing.priority = type.defaults.priority }
        let own = work.routing.skills
        work.routing.skills += type.skills.filter { skill in !own.contains { $0.skill == skill.skill } }
        if work.routing.skills.count > RoutingRequest.skillLimit {
            refuse("skills", "must be at most \(RoutingRequest.skillLimit) together with those of the worktype")
        }
        return work
    }

    /// An item in a workbin needs a queue for the ticket with which an agent takes it.
    private func firstQueue(in division: String) -> QueueID? {
        func first(where isWanted: (String) -> Bool) -> QueueID? {
            centre.queues.filter { isWanted($0.value.document.division) && $0.value.document.takes(.workitem) }.keys
                .min()
        }
        if let own = first(where: { $0 == division }) { return own }
        return first { CentreState.mayRefer(from: division, to: $0) && principal.sees(division: $0) }
    }

    // MARK: changes

    /// Adds the body's fields to a change. An `isPaused` that the change already has counts for the new plan.
    mutating func read(into change: inout WorkItemChange, of view: WorkItemView) throws {
        let (work, progress) = (view.conversation.work, view.item.progress)
        var asked = RoutingRequestBody(body, centre)
        change.name = body["name"]?.text
        change.priority = asked.priority
        change.skills = asked.skills()
        change.ageOffset = asked.ageOffset
        problems += asked.problems
        if let values = body["attributes"] {
            change.attributes = type.attributes(from: values, over: work.attributes, &problems)
        }
        if let name = body["status"]?.text { change.status = status(name, after: progress.status.name) }
        if change.end != nil, let status = change.status, status.category != .closed {
            refuse("status", "must be a closed status")
        }
        var details = view.item.details
        details.closedStatus = type.lastClosedStatus.name
        read(into: &details)
        if details != view.item.details { change.details = details }
        readPlace(into: &change, of: work)

        let old = progress.plan
        let leavesWaiting = progress.status.category == .waiting && (change.status?.category ?? .waiting) != .waiting
        let resume = change.isPaused == false || leavesWaiting ? services.now : nil
        guard resume != nil || ["dueDate", "expirationDate", "slaSeconds", "attributes"].contains(where: has) else {
            return try check()
        }
        let due = has("dueDate") ? time("dueDate") : old.dueDate
        let expiration = has("expirationDate") ? time("expirationDate") : old.expirationDate
        let (sla, attributes) = (has("slaSeconds") ? sla : old.sla, change.attributes ?? work.attributes)
        change.plan = try checkedPlan(due: due, expiration: expiration) { [type] in
            try type.replan(old, resumingAt: resume, sla: sla, due: due, attributes: attributes, $0)
        }
    }

    private mutating func readPlace(into change: inout WorkItemChange, of work: NewConversation) {
        let queue = body["queue"]?.text.map { QueueID($0) }
        if let queue { _ = check(queue: queue, in: work.division) }
        if let workbin = body["workbin"]?.text {
            _ = check(workbin: workbin, in: work.division)
            change.place = .workbin(workbin)
            change.homeQueue = queue
        } else if queue != nil || has("workbin") {
            change.place = .queue(queue ?? work.queue)
        }
    }

    // MARK: fields

    /// True also for a null, which clears the field.
    private func has(_ name: String) -> Bool { body.members?.contains { $0.name == name } ?? false }

    private mutating func refuse(_ field: String, _ detail: String) {
        problems.append(FieldProblem("/\(field)", detail))
    }

    private func check() throws { if !problems.isEmpty { throw Problem.invalid(problems) } }

    private var sla: TimeSpan? { span("slaSeconds") }

    private func span(_ name: String) -> TimeSpan? {
        body[name]?.number.map { TimeSpan(microseconds: Int64($0 * 1e6)) }
    }

    private mutating func time(_ name: String) -> Instant? {
        guard let text = body[name]?.text else { return nil }
        let time = Timestamp.instant(text)
        if time == nil { refuse(name, Timestamp.expectation) }
        return time
    }

    private mutating func status(_ name: String, after current: String) -> WorkItemStatus? {
        guard let obstacle = type.obstacle(from: current, to: name) else {
            return type.status(named: name).map { WorkItemStatus($0) }
        }
        refuse("status", obstacle)
        return nil
    }

    private mutating func read(into details: inout WorkItemDetails) {
        if has("description") { details.description = body["description"]?.text }
        if has("businessValue") { details.businessValue = body["businessValue"]?.number }
        if has("category") { details.category = body["category"]?.text }
        if has("segment") { details.segment = body["segment"]?.text }
        if has("source") { details.source = body["source"]?.text }
        guard has("links") else { return }
        details.links = (body["links"]?.list ?? []).map { Attribute($0["name"]?.text ?? "", $0["url"]?.text ?? "") }
        for (index, link) in details.links.enumerated() where link.value.webAuthority == nil {
            refuse("links/\(index)/url", "must be a URL that starts with http:// or https://")
        }
    }

    /// Returns the workbin's division.
    private mutating func check(workbin id: String, in division: String) -> String? {
        let own = centre.workbins[id]?.document.division
        return isUsable("workbin", id, of: own, in: division) ? own : nil
    }

    private mutating func check(queue id: QueueID, in division: String) -> QueueSettings? {
        let settings = centre.queues[id]?.document
        guard isUsable("queue", id.key, of: settings?.division, in: division) else { return nil }
        if settings?.takes(.workitem) == true { return settings }
        refuse("queue", "the queue \"\(id)\" does not take work items")
        return nil
    }

    private mutating func isUsable(_ kind: String, _ id: String, of own: String?, in division: String) -> Bool {
        guard let own, principal.sees(division: own) else {
            refuse(kind, "there is no \(kind) \"\(id)\"")
            return false
        }
        if CentreState.mayRefer(from: division, to: own) { return true }
        refuse(kind, "the \(kind) \"\(id)\" belongs to another division, \(own)")
        return false
    }

    /// Builds the plan as the last step of the validation.
    /// - Throws: a 422 problem with all problems so far.
    private mutating func checkedPlan(
        due: Instant?, expiration: Instant?, _ build: (BusinessCalendar) throws -> WorkPlan
    ) throws -> WorkPlan {
        if let due, let expiration, due > expiration {
            if has("dueDate") {
                refuse("dueDate", "must not be after the expiration date")
            } else {
                refuse("expirationDate", "must not be before the due date")
            }
        }
        do {
            var plan = try build(centre.calendar(of: type, zones: services.zones))
            plan.expirationDate = expiration
            try check()
            return plan
        } catch let error as BusinessCalendar.Exhausted {
            refuse(has("slaSeconds") ? "slaSeconds" : "worktype", error.description)
            throw Problem.invalid(problems)
        }
    }
}

extension Worktype {
    fileprivate var lastClosedStatus: Status { statuses.last { $0.category == .closed } ?? initialStatus }
}

extension WorkItemStatus {
    init(_ status: Worktype.Status) { self.init(status.name, category: status.category) }
}
