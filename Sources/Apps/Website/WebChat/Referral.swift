import AppCore
import Database

/// The routing and attributes that a tracked visit adds to a new web conversation.
package struct Referral: Sendable {
    /// The routing of an accepted offer. It replaces that of the topic, and the deployment's flow.
    package struct Target: Sendable {
        let queue: String
        let skills: [String]
        let flow: String?

        package init(queue: String, skills: [String], flow: String?) {
            self.queue = queue
            self.skills = skills
            self.flow = flow
        }
    }

    /// The attributes that only a referral sets.
    package enum Attribute: String, Sendable {
        case visitSegments, visitScore, visitActionMap
    }

    package var target: Target?
    package var attributes: [Attribute: String] = [:]
    /// Runs in the transaction that adds the conversation to its session.
    let didOpen: @Sendable (_ conversation: String, Transaction) async throws -> Void

    package init(didOpen: @escaping @Sendable (_ conversation: String, Transaction) async throws -> Void) {
        self.didOpen = didOpen
    }
}

/// A feature that issues the `visit` token of a widget's session.
package protocol ReferralSource: Feature {
    /// Returns nil if the token is not valid for this deployment, or its visit is gone.
    static func referral(
        of token: String, deployment: String, name: String?, email: String?, _ services: Services
    ) async throws -> Referral?
}

extension Visitor {
    func referral(_ services: Services) async throws -> Referral? {
        let details = session.details
        guard let token = details.visit,
            let source = services.providers(of: (any ReferralSource.Type).self).first
        else { return nil }
        return try await source.referral(
            of: token, deployment: session.deployment, name: details.name?.trimmed, email: details.email?.trimmed,
            services)
    }
}
