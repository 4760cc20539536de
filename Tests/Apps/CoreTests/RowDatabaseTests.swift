import AppCore
import AppsTestSupport
import Database
import Foundation
import JSONDocuments
import Testing

/// Rows decoded into models, lists and pages.
@Suite(.applications) struct RowDatabaseTests {
    private enum State: String, Choice {
        case open, closed
    }

    private struct Ticket: APIModel, Equatable {
        let id: Int
        let state: State
        let closedBy: String?
    }

    private struct Address: Decodable, Equatable {
        let postCode: String
    }

    private struct Parcel: Decodable {
        let externalID: String
        let weightInGrams: Double
        let isFragile: Bool
        let sentAt: Date
        let address: Address
        let tags: [String]
        let extras: JSONValue
        let earlierState: State?
    }

    /// The second and the fourth have a state that this release does not know.
    private static let tickets: SQL = """
        SELECT id, state, NULL AS closed_by, id * 10 AS position
        FROM (VALUES (1, 'open'), (2, 'lost'), (3, 'closed'), (4, 'lost'), (5, 'open')) AS tickets (id, state)
        """

    private let services: Services

    init() throws { services = try Centre().services }

    private func rows(_ query: SQL) async throws -> [Row] { try await services.database.query(query) }

    private func failure(_ query: SQL) async throws -> String? {
        let row = try await rows(query)[0]
        return #expect(throws: UnreadableData.self) { try row.decode(Ticket.self) }?.description
    }

    @Test(arguments: ["UTC", "Europe/Oslo", "America/St_Johns", "Asia/Kathmandu", "Africa/Monrovia"])
    func `a time reads the same in every zone of the transaction`(zone: String) async throws {
        // Until 1972, Monrovia's offset had seconds.
        let times = [Date(timeIntervalSince1970: 1_800_000_000.25), Date(timeIntervalSince1970: 1_000)]
        let read: [Date] = try await Centre().services.database.transaction { transaction in
            try await transaction.query("SELECT set_config('TimeZone', \(zone), true)")
            return try await transaction.query("SELECT unnest(\(times.map(\.sqlText))::timestamptz[]) AS time")
                .map { try $0.get("time") }
        }
        #expect(read == times)
    }

    @Test func `properties read the columns with their names in snake case`() async throws {
        let parcel: Parcel = try await rows(
            """
            SELECT '007' AS external_id, 2.5::float8 AS weight_in_grams, true AS is_fragile,
                to_timestamp(1800000000.25) AS sent_at, '{"postCode": "01067"}'::jsonb AS address,
                to_json(ARRAY['a', 'b,c']) AS tags, '{"z": 1, "a": [null]}'::json AS extras,
                'closed' AS earlier_state, 1 AS unused
            """)[0].decode()
        #expect(parcel.externalID == "007" && parcel.weightInGrams == 2.5 && parcel.isFragile)
        #expect(parcel.sentAt == Date(timeIntervalSince1970: 1_800_000_000.25))
        #expect(parcel.address == Address(postCode: "01067") && parcel.tags == ["a", "b,c"])
        #expect(parcel.extras == ["z": 1, "a": [.null]])
        #expect(parcel.earlierState == .closed)
    }

    @Test func `NULL is nil for an optional property, and fails any other`() async throws {
        let ticket: Ticket = try await rows(Self.tickets)[0].decode()
        #expect(ticket == Ticket(id: 1, state: .open, closedBy: nil))
        let reason = try await failure("SELECT 1 AS id, NULL AS state, NULL AS closed_by")
        #expect(reason == "The column state of Ticket is NULL.")
    }

    @Test func `a missing column fails even an optional property`() async throws {
        #expect(try await failure("SELECT 1 AS id, 'open' AS state") == "The query for Ticket has no column closed_by.")
    }

    @Test func `an unknown value names its column and is not quoted`() async throws {
        let reason = try #require(try await failure("SELECT 1 AS id, 'secret' AS state, NULL AS closed_by"))
        #expect(reason.contains("column state of Ticket") && !reason.contains("secret"))
        let row = try await rows(#"SELECT 'secret' AS state, '{"postCode": 1}'::jsonb AS address"#)[0]
        #expect(throws: UnreadableData.self) { try row.decode("state", as: State?.self) }
        let error = #expect(throws: UnreadableData.self) { try row.decode("address", as: Address.self) }
        #expect(error?.description.contains("postCode") == true)
    }

    @Test func `an optional model is nil only without a row`() async throws {
        func ticket(_ id: Int) async throws -> Ticket? {
            try await rows("\(sql: Self.tickets) WHERE id = \(id)").first?.decode()
        }
        #expect(try await ticket(3)?.state == .closed)
        #expect(try await ticket(9) == nil)
        await #expect(throws: UnreadableData.self) { try await ticket(2) }
    }

    @Test func `an unknown value fails a strict list, and only its record in a readable one`() async throws {
        let all = try await rows(Self.tickets)
        #expect(throws: UnreadableData.self) { try all.decode(Ticket.self) }
        #expect(try all.decodeReadable(Ticket.self, services).map(\.id) == [1, 3, 5])
    }

    @Test(
        arguments: [
            (0, 2, [1], 2), (1, 1, [], 2), (2, 2, [3], 4), (3, 2, [5], nil), (5, 2, [], nil),
        ] as [(Int, Int, [Int], Int?)])
    func `a page keeps its cursor when a row is unreadable`(after: Int, limit: Int, ids: [Int], last: Int?) async throws
    {
        let found = try await rows("\(sql: Self.tickets) WHERE id > \(after) ORDER BY id LIMIT \(limit + 1)")
        let byID = try ItemList<Ticket>(rows: found, limit: limit, services)
        #expect(byID.items.map(\.id) == ids && byID.nextCursor == last.map { "\($0)" })
        let byPosition = try ItemList<Ticket>(rows: found, limit: limit, key: "position", services)
        #expect(byPosition.items == byID.items && byPosition.nextCursor == last.map { "\($0 * 10)" })
    }
}
