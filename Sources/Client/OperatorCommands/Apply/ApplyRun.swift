package import APIClient
import ConfigurationBatches
import JSONDocuments
import YAMLDocuments

/// Sends the entries of files to the server as one batch, and locates the server's findings in the files.
package struct ApplyRun: Sendable {
    /// Attempts for one request while the server responds with 429, 503 or 504.
    package static let attempts = 6
    /// Longest wait between two attempts, whatever `Retry-After` says.
    package static let longestWait: Duration = .seconds(5)

    let client: ConfigurationClient
    var isDryRun = false
    var replaces = false
    var prunes = false

    func run(_ file: CentreFile) async throws -> ApplyOutcome {
        do {
            return try await send(file)
        } catch let failure as CommandFailure where !file.mistakes.isEmpty {
            throw CommandFailure(.failed, "\(CommandFailure(file.mistakes).text)\n\(failure.text)")
        }
    }

    private func send(_ file: CentreFile) async throws -> ApplyOutcome {
        let catalogue = try await client.catalogue(covering: file.sections.map(\.kind))
        var outcome = ApplyOutcome(file: file, isDryRun: isDryRun)
        var entries: [ApplyRequest.Entry] = []
        var listed: [String: KindDescriptor] = [:]
        for section in file.sections {
            guard let kind = catalogue.all.first(where: { $0.key == section.kind }) else {
                outcome.mistakes.append(
                    Mistake(section.file, section.line, "unknown key “\(section.kind)”; \(catalogue.advice)"))
                continue
            }
            guard section.isList != kind.isSingleton else {
                let expected = section.isList ? "mapping" : "list"
                outcome.mistakes.append(Mistake(section.file, section.line, "\(section.kind) is not a \(expected)"))
                continue
            }
            listed[section.kind] = kind
        }
        for source in file.entries {
            guard let kind = listed[source.kind] else { continue }
            let id = kind.isSingleton ? kind.id : source.id
            let entry = ApplyRequest.Entry(
                kind: kind.id, id: id, document: source.body.json(as: kind.schema), expected: source.expected)
            if let first = outcome.sources[entry.name] {
                // Files that can also be applied alone may share an entry.
                if first.file != source.file, first.body.json(as: kind.schema) == entry.document { continue }
                outcome.mistakes.append(
                    source.mistake("has the id of \(first.place) at \(first.file):\(first.body.line)"))
                continue
            }
            outcome.sources[entry.name] = source
            entries.append(entry)
        }
        for kind in catalogue.all where prunes && listed[kind.key] != nil {
            let stored = try await client.documents(of: kind, in: catalogue).compactMap { $0["id"]?.text }
            let removals = stored.map { ApplyRequest.Entry(kind: kind.id, id: $0, document: nil) }
            entries += removals.filter { outcome.sources[$0.name] == nil }
        }
        // A file with mistakes is still validated, so that one run lists them all.
        let request = ApplyRequest(
            entries: entries, isDryRun: isDryRun || !outcome.mistakes.isEmpty, replaces: replaces)
        outcome.report = try await client.apply(request, in: catalogue)
        return outcome
    }

    /// Percent-encodes all but the unreserved characters of RFC 3986.
    package static func escaped(_ text: String) -> String {
        let digits = Array("0123456789ABCDEF")
        return text.utf8.reduce(into: "") { result, byte in
            let character = Character(UnicodeScalar(byte))
            let isPlain = byte < 0x80 && (character.isLetter || character.isNumber || "-._~".contains(character))
            result += isPlain ? String(character) : "%\(digits[Int(byte >> 4)])\(digits[Int(byte & 15)])"
        }
    }

    /// Returns the reasons of a refusal (RFC 9457): each field with its pointer, or the detail, or only the status.
    package static func reasons(_ response: APIResponse) -> [String] {
        guard let problem = try? JSONValue(json: response.body) else { return ["status \(response.status)"] }
        let fields = (problem["errors"]?.list ?? []).map { error in
            "\(error["pointer"]?.shown ?? ""): \(error["detail"]?.shown ?? "not accepted")"
        }
        if !fields.isEmpty { return fields }
        let title = problem["title"]?.shown ?? "refused"
        let detail = problem["detail"].map { ": \($0.shown)" } ?? ""
        return ["status \(response.status), \(title)\(detail)"]
    }
}
