/// The users whose browser tabs receive a signal: all, one user, or those with a permission in a division.
package struct TabAudience: Hashable, Sendable {
    /// The topic that every tab subscribes to.
    package static let topic = "tabs"
    package static let everybody = TabAudience(user: "*")

    package let user: String?
    package let permission: String?
    /// Nil limits a permission's audience to users who see all divisions.
    package let division: String?

    package init(user: String? = nil, permission: String? = nil, division: String? = nil) {
        self.user = user
        self.permission = permission
        self.division = division
    }

    package init(of signal: Signal) {
        let details = signal.details
        self.init(user: details["user"], permission: details["permission"], division: details["division"])
    }

    /// Returns a signal that reaches the tabs as the frame `{"type": hint}`.
    package func signal(_ hint: TabHint) -> Signal {
        let details = ["user": user, "permission": permission, "division": division]
        return Signal(hint.rawValue, on: Self.topic, details.compactMapValues { $0 })
    }

    /// The topic on which an instance delivers the signals for one user, so that they do not visit every tab.
    package static func topic(of user: String) -> String { "\(topic)/\(user)" }

    var localTopic: String {
        guard let user, permission == nil, self != .everybody else { return Self.topic }
        return Self.topic(of: user)
    }

    package func includes(_ principal: Principal) -> Bool {
        if self == .everybody { return true }
        guard let permission, principal.permissions.contains(permission) else { return principal.id == user }
        return principal.seesAllDivisions || principal.divisions.contains { $0 == division }
    }
}
