import AppCore
import Database
import Foundation
import JSONDocuments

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

    private struct Stored: Decodable {
        let id: String
        let point: String
        let line: Int
        let state: State
        let name: String?
        let tag: String
        let conversation: String?
        let receivedAt: Date
        let steps: [CaptureStep]
        let errors: [Mistake]
        let ignored: [String]
        let input: JSONValue?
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
        let stored = try row.decode(Stored.self)
        id = stored.id
        capturePoint = stored.point
        line = stored.line
        state = stored.state
        name = stored.name
        externalTag = stored.tag
        item = stored.conversation
        receivedAt = stored.receivedAt
        steps = stored.steps
        errors = stored.errors
        ignoredColumns = stored.ignored
        input = stored.input?.shown ?? []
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
