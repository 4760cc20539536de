import AppCore
import Database
import Foundation

/// One monitor's video without a pause, in WebM.
struct ScreenPart: APIModel {
    let id: String
    let agent: String
    let monitor: Int
    let startedAt: Date
    let seconds: Double
    let chunks: Int
    let bytes: Int
}

/// Stores each chunk as an encrypted file when it arrives, so that a broken upload keeps what came before.
struct ScreenParts {
    let services: Services

    func all(where condition: SQL, in transaction: Transaction? = nil) async throws -> [ScreenPart] {
        try await (transaction ?? services.database as any SQLExecutor).query(
            "SELECT * FROM screen_parts WHERE \(sql: condition) ORDER BY started_at, monitor"
        ).map {
            try ScreenPart(
                id: $0.get("id"), agent: $0.get("agent"), monitor: $0.get("monitor"), startedAt: $0.get("started_at"),
                seconds: $0.get("seconds"), chunks: $0.get("chunks"), bytes: $0.get("bytes"))
        }
    }

    func append(_ content: [UInt8], to part: ScreenPart, seconds: Double, in transaction: Transaction) async throws {
        let key = "\(part.id)-\(part.chunks)"
        try await transaction.query("INSERT INTO screen_chunks VALUES (\(key), \(part.id), \(part.chunks))")
        try await transaction.query(
            "UPDATE screen_parts SET chunks = chunks + 1, bytes = bytes + \(content.count), seconds = greatest(seconds, \("\(seconds)")) WHERE id = \(part.id)"
        )
        try await services.files.put(services.secrets.seal(bytes: content, for: Self.owner(key)), key: key)
    }

    func read(_ part: ScreenPart, _ receive: ([UInt8]) async throws -> Void) async throws {
        for key in (0..<part.chunks).map({ "\(part.id)-\($0)" }) {
            guard
                let content = try await services.files.get(key).flatMap({
                    services.secrets.open(bytes: $0, for: Self.owner(key))
                })
            else {
                throw Problem.conflict(
                    "The screen recording cannot be read: it was deleted or damaged, or keys.secret has changed.")
            }
            try await receive(content)
        }
    }

    func delete(where condition: SQL, in transaction: Transaction) async throws {
        for row in try await transaction.query("SELECT id, chunks FROM screen_parts WHERE \(sql: condition) FOR UPDATE")
        {
            let id: String = try row.get("id")
            // One more, in case a chunk was written and never committed.
            for number in 0...(try row.get("chunks", as: Int.self)) {
                try await services.files.delete("\(id)-\(number)")
            }
            try await transaction.query(
                "WITH gone AS (DELETE FROM screen_chunks WHERE part = \(id)) DELETE FROM screen_parts WHERE id = \(id)")
        }
    }

    private static func owner(_ key: String) -> String { "screens/\(key)" }
}
