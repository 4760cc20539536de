import AppCore
import Desktop
import TandemSDK

/// A customer whom the cluster has shown to a user, with the divisions of the notes that the user reads and writes.
struct NotedCustomer: Sendable {
    let user: Principal
    let id: String
    /// Includes the merged records.
    let records: [String]
    /// The division of the conversation through which the user sees the customer.
    private let served: String?
    /// Whether the person in that conversation has only claimed to be the customer.
    let isUnverified: Bool
    /// False for an agent whose part in that conversation has not begun, or is wrapped up.
    let isServed: Bool

    var isSupervisor: Bool { user.clusterRoles.contains { [.admin, .supervisor].contains($0) } }
    /// Nil for all.
    var readDivisions: [String]? { user.seesAllDivisions ? nil : user.divisions + [served].compactMap(\.self) }
    /// Empty for all.
    var writtenDivisions: [String] { served.map { [$0] } ?? readDivisions ?? [] }

    init(_ id: String, for user: Principal, _ services: Services) async throws {
        self.init(try await services.cluster.client(for: user).customer(id), user, in: nil)
    }

    init(of reader: ConversationReader, _ services: Services) async throws {
        let cluster = services.cluster.client(for: reader.user)
        let conversation = try await cluster.conversation(reader.conversation)
        self.init(try await cluster.customer(ofConversation: reader.conversation), reader.user, in: conversation)
    }

    private init(_ customer: Customer, _ user: Principal, in conversation: Conversation?) {
        self.user = user
        id = customer.id
        records = [customer.id] + (customer.merged ?? [])
        served = conversation?.division.nonBlank
        isUnverified = conversation?.customerUnverified == true
        let own = conversation?.segments.filter { $0.agent == user.id } ?? []
        isServed = own.contains { ["connected", "wrapUp"].contains($0.state) }
    }
}
