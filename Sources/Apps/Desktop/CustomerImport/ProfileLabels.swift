import Imports
import JSONDocuments
import Tables
import TandemSDK

/// Gives segments and attributes the spelling that treatments compare them with.
struct ProfileLabels: Sendable {
    private static let pageLimit = 20
    /// The spellings that one file can add. Further ones are stored without being compared with each other.
    private static let newSegmentLimit = 1_000

    private var segments: Set<String> = []
    private var attributes: [String: Set<String>] = [:]
    /// The first spelling of each segment that no treatment names, by its keys.
    private var newSegments: [String: String] = [:]

    init(treatmentsIn cluster: TandemClient) async throws {
        var cursor: String?
        for _ in 0..<Self.pageLimit {
            let page = try await cluster.exportedDocuments(kind: DocumentKind.treatments.rawValue, after: cursor)
            for condition in page.items.flatMap({ $0["conditions"]?.list ?? [] }) {
                let values = condition["isOneOf"]?.list?.compactMap(\.text) ?? []
                if condition["fact"]?.text == "segment" { segments.formUnion(values.filter(\.isIdentifier)) }
                if let name = condition["name"]?.text { attributes[name, default: []].formUnion(values) }
            }
            cursor = page.nextCursor
            if cursor == nil { break }
        }
    }

    mutating func segment(in row: inout ImportRow) throws -> String? {
        guard let written = try row.value("segment") else { return nil }
        let keys = CellLabel.keys(of: written).sorted()
        var segment = written.isIdentifier ? written : CellLabel.slug(of: written)
        if let known = CellLabel.match(written, among: segments) {
            segment = known
        } else {
            segment = keys.compactMap { newSegments[$0] }.first ?? segment
            guard segment.isIdentifier else {
                throw row.refusal("segment", "must have 1 to 64 Latin letters, digits or hyphens")
            }
            for key in keys where newSegments.count < Self.newSegmentLimit { newSegments[key] = segment }
        }
        if segment != written {
            row.warn(
                "segmentSpelling", "Segments get the spelling of a treatment, or else become ids such as key-account.",
                column: row.column("segment"))
        }
        return segment
    }

    func attribute(named written: String) -> String { CellLabel.match(written, among: attributes.keys) ?? written }

    func value(_ written: String, ofAttribute name: String, at column: Int, in row: inout ImportRow) -> String {
        guard let known = attributes[name].flatMap({ CellLabel.match(written, among: $0) }) else {
            return name == "language" ? row.language(written, at: column) : written
        }
        if known != written { row.warn("valueSpelling", "Values get the spelling of a treatment.", column: column) }
        return known
    }
}
