import AppCore
import Database
import JSONDocuments
import PhoneSetup
import Calls

/// A user's own status, forwarding and voicemail settings.
struct OwnSettingsRoutes: Sendable {
    private struct OwnStatus: APIModel {
        enum Status: String, Choice {
            case available, busy, inMeeting, away, offline
        }

        static let rules = [
            "status": FieldRule(
                note: "An agent's presence replaces it, unless that is offline.", standard: "available"),
            "note": FieldRule(.text(1...100)),
        ]

        let status: Status
        let note: String?
    }

    private let services: Services
    private let profiles: ConfigurationStore<StaffProfile>
    private let changes = RateLimiter(30, per: 300, of: "changes of your call settings")

    init(_ services: Services) {
        self.services = services
        profiles = ConfigurationStore(services)
    }

    var routes: [Route] {
        let (directory, phone) = (Access.permission(.readDirectory), Access.permission(.usePhone))
        return [
            Route(
                .post, "/directory/heartbeat", "Stay online for the next two minutes, and read your status",
                access: directory
            ) { _, user in
                let row = try await services.database.query(
                    """
                    INSERT INTO staff_status VALUES (\(user.id), 'available', NULL, \(services.now))
                    ON CONFLICT (user_id) DO UPDATE SET seen_at = excluded.seen_at RETURNING *
                    """)[0]
                return OwnStatus(
                    status: try OwnStatus.Status(rawValue: row.get("status")) ?? .available,
                    note: try row.optional("note"))
            },
            Route(.put, "/directory/status", "Set your status", access: directory) {
                (_: Call, user: Principal, own: OwnStatus) in
                try await services.database.query(
                    """
                    INSERT INTO staff_status VALUES (\(user.id), \(own.status.rawValue), \(own.note), \(services.now))
                    ON CONFLICT (user_id) DO UPDATE SET status = excluded.status, note = excluded.note, seen_at = excluded.seen_at
                    """)
                return own
            },
            Route(.get, "/phone/settings", "Read your forwarding and voicemail settings", access: phone) { _, user in
                try await profile(of: user)?.document.calls ?? CallHandling()
            },
            Route(
                .put, "/phone/settings", "Change your forwarding and voicemail settings", access: phone, handler: save),
        ]
    }

    private func profile(of user: Principal) async throws -> (id: String, document: StaffProfile)? {
        try await profiles.documents(where: "user", in: [user.id], services.database).first
    }

    @Sendable private func save(_ call: Call, _ user: Principal, _ handling: CallHandling) async throws -> CallHandling
    {
        try changes.take(user.id, now: services.now)
        // Calls check this again, because routes can change.
        let plan = try await DialPlans(services).current()
        let problems: [FieldProblem] = handling.numbers.enumerated().compactMap { index, forward in
            switch plan.destination(of: forward.number, from: user.seesAllDivisions ? ["*"] : user.divisions) {
            case .refused(let reason): FieldProblem("/numbers/\(index)/number", "cannot be called. \(reason)")
            case .user(user.id, _): FieldProblem("/numbers/\(index)/number", "is your own number")
            default: nil
            }
        }
        guard problems.isEmpty || handling.forwarding == .off else { throw Problem.invalid(problems) }
        let calls = try handling.json().members ?? []
        let fields: JSONValue = [
            "user": .text(user.id),
            "calls": .object(calls + (handling.greeting == nil ? [.init("greeting", .null)] : [])),
        ]
        let id = try await profile(of: user)?.id ?? "\(user.id.prefix(50))-\(Signer.randomID().prefix(6))"
        try await profiles.set(fields, of: id, by: user.id, named: user.name, services)
        return handling
    }
}
