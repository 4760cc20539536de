import HTTPServing
internal import JSONDocuments
import Primitives

/// Handles an NDJSON request: one document in each line, and one result for each in the response.
struct LineBatch: Sendable {
    typealias Outcome = (status: Int, item: JSONValue?)

    static let standardWidth = 16
    private static let limit = 1_000

    /// Names the content of a line in errors, as "a work item".
    let thing: String
    let schema: Schema
    /// The number of lines in flight.
    var width = standardWidth
    /// The field of a result that holds the outcome's item.
    var resultField = "item"
    let carryOut: @Sendable (APIRequest) async throws -> Outcome

    /// Returns the lines that are not blank, with their numbers from 1.
    /// - Throws: a problem if there is none, or there are too many.
    func lines(of request: APIRequest) throws(Problem) -> [(number: Int, text: String)] {
        let lines = (request.body.list ?? []).enumerated().compactMap { place, line in
            line.text.flatMap { $0.allSatisfy(\.isWhitespace) ? nil : (number: place + 1, text: $0) }
        }
        guard !lines.isEmpty else { throw Problem.malformedJSON("The body has no line with \(thing)") }
        guard lines.count <= Self.limit else {
            throw Problem.invalid("", "has \(lines.count) lines, and \(Self.limit) are taken at a time")
        }
        return lines
    }

    func answer(_ lines: [(number: Int, text: String)], _ request: APIRequest) async -> APIAnswer {
        let results = await Self.results(of: lines, width: width, field: resultField) {
            .init("line", .integer(Int64($0.number)))
        } perform: {
            try await carryOut(self.request(for: $0.text, at: $0.number, request))
        }
        let text = results.map { String(decoding: $0.encoded, as: UTF8.self) + "\n" }.joined()
        return APIAnswer(text: text, type: Route.jsonLines)
    }

    /// Performs the elements in groups of `width`, and skips the rest if the cluster was unavailable for a whole group.
    /// - Parameter label: returns the member that identifies an element in its result.
    static func results<Element: Sendable>(
        of elements: [Element], width: Int, field: String = "item", label: (Element) -> JSONValue.Member,
        perform: @escaping @Sendable (Element) async throws -> Outcome
    ) async -> [JSONValue] {
        let skipped = failure(.notExecuted("The entries before it could not be carried out"))
        var results = Array(repeating: skipped, count: elements.count)
        for start in stride(from: 0, to: elements.count, by: width) {
            let part = start..<min(start + width, elements.count)
            await withTaskGroup(of: (Int, JSONValue).self) { group in
                for index in part {
                    group.addTask {
                        do {
                            let (status, item) = try await perform(elements[index])
                            return (index, .fields(["status": .integer(Int64(status)), field: item]))
                        } catch {
                            return (index, failure(Problem(any: error)))
                        }
                    }
                }
                for await (index, result) in group { results[index] = result }
            }
            if results[part].allSatisfy({ $0["status"]?.integer ?? 0 > 500 }) { break }
        }
        return zip(elements, results).map { .object([label($0)] + ($1.members ?? [])) }
    }

    /// Derives the line's idempotency key from the request's key, so that a retry finds what the first attempt made.
    private func request(for line: String, at number: Int, _ request: APIRequest) throws(Problem) -> APIRequest {
        let bytes = Array(line.utf8)
        var one = request
        do { one.body = try JSONParser.parse(bytes, firstLine: number) } catch {
            throw Problem.malformedJSON("In this line \(error)")
        }
        let problems = schema.problems(of: one.body)
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        one.bodyHash = StableHash.of(bytes)
        one.idempotencyKey = request.idempotencyKey.map { "\($0) \(number)" }
        return one
    }

    private static func failure(_ problem: Problem) -> JSONValue {
        .fields([
            "status": .integer(Int64(problem.status)), "detail": .text(problem.detail),
            "errors": problem.fields.isEmpty ? nil : .problems(problem.fields),
        ])
    }
}
