import AppCore
import Database
import Foundation

/// A row that a capture point has received, with its result.
struct CapturedTask: APIModel {
    enum State: String, Choice {
        case pending, created, duplicate, held, failed, discarded
    }

    struct Value: APIModel {
        static let schemaName = "CaptureValue"
        let field: String
        let value: String
    }

    struct Mistake: APIModel, Equatable {
        static let schemaName = "CaptureMistake"
        var field: String?
        let detail: String

        var text: String { field.map { "\($0) \(detail)" } ?? detail }
    }

    let id: String
    let capturePoint: String
    let line: Int
    let state: State
    let name: String?
    let externalTag: String
    /// The work item's id.
    let item: String?
    let receivedAt: Date
    let steps: [CaptureStep]
    let errors: [Mistake]
    let ignoredColumns: [String]
    /// The row as it was received, while the task is pending, held or failed.
    let input: [Value]

    init(_ row: Row) throws {
        id = try row.get("id")
        capturePoint = try row.get("point")
        line = try row.get("line")
        state = State(rawValue: try row.get("state")) ?? .pending
        name = try row.optional("name")
        externalTag = try row.get("tag")
        item = try row.optional("conversation")
        receivedAt = try row.get("received_at")
        steps = try row.json("steps")
        errors = try row.json("errors")
        ignoredColumns = try row.json("ignored")
        input = try row.optional("input", as: String.self) == nil ? [] : try row.document("input").shown
    }
}

extension Principal {
    /// A condition on the column `division`.
    var visibleRows: SQL { "(\(seesAllDivisions) OR division = ANY(\(divisions)))" }

    func visible(_ point: CapturePoint?) throws -> CapturePoint {
        guard let point, seesAllDivisions || point.division.map(divisions.contains) == true else {
            throw Problem.notFound("such capture point")
        }
        return point
    }
}
