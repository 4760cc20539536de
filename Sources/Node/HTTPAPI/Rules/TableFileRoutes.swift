import ContactCentre
import DecisionDocuments
import DecisionTables
import HTTPServing
internal import JSONDocuments
import Routing

/// Import and export of decision tables as CSV and DMN XML.
enum TableFileRoutes {
    /// The size of an import request. DMN takes several times the space of JSON.
    static let byteLimit = 16 << 20

    static var routes: [Route] {
        let tables = RuleRoutes(kind: .table)
        var upload = tables.route(
            "POST", "/import", "Replace the columns and rows of a table's draft from a file",
            roles: tables.kind.authors,
            body: .json(.tableImportInput), returns: .tableImport, read)
        upload.bodyLimit = byteLimit
        let query: [Route.QueryParameter] = [
            .init(name: "format", schema: .tableFormat, note: "Default: csv."),
            .init(name: "version", schema: .ruleVersionName, note: "A number, latest or draft. Default: draft."),
        ]
        var download = tables.route(
            "GET", "/export", "Export a table as a file", query: query, isConditional: false, returns: nil, write)
        download.answers = ["text/csv", "application/xml"].map {
            Route.Answer(status: 200, note: "The file.", schema: nil, contentType: $0)
        }
        return [upload, download]
    }

    private static func write(_ call: inout RuleCall) async throws -> APIAnswer {
        let (name, format) = (call.versionName(or: "draft"), call.request.query["format"] ?? "csv")
        let text =
            format == "csv"
            ? TableCSV.write(DecisionTable(json: try await call.document(name).json))
            : TableDMN.write(try await call.table(name).table, id: call.id.key, name: try call.record().name)
        return APIAnswer(text: text, type: "\(format == "csv" ? "text/csv" : "application/xml"); charset=utf-8")
            .with("Content-Disposition", "attachment; filename=\"\(call.id.key).\(format)\"")
    }

    private static func read(_ call: inout RuleCall) async throws -> APIAnswer {
        let (draft, division) = try await call.workingCopy()
        let bytes = Array((call.body["text"]?.text ?? "").utf8)
        var table = DecisionTable(json: draft)
        var inferred: JSONValue?
        do {
            if call.body["format"] == "csv" {
                let schema = RuleSchema(json: try await call.editor.schema(of: draft, in: division).document.json)
                table = try TableCSV.read(bytes, into: table, schema: schema)
            } else {
                let (file, tests) = (try TableDMN.read(bytes, decision: call.body["decision"]?.text), table.testCases)
                table = file.table
                table.testCases = tests
                inferred = file.schema.json.setting("name", to: draft["name"]).in(division: division)
            }
        } catch let error as RuleError {
            throw Problem.invalid(error.problems.map { FieldProblem("/text", $0.detail) })
        }
        let document = ["name", "description", "schema"].reduce(table.json) { $0.setting($1, to: draft[$1]) }.in(
            division: division)
        var problems = Schema.tableDocument.problems(of: document)
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        let isDryRun = call.body["dryRun"] == true
        if isDryRun {
            do {
                _ = try await call.editor.drafting(RuleDocument(.table, document), as: call.id, in: division)
            } catch RuleRefusal.invalid(let found) {
                problems = found
            }
        } else {
            _ = try await call.save(document)
        }
        let answer = APIAnswer(
            200,
            .fields([
                "document": document, "problems": .problems(problems), "saved": .flag(!isDryRun),
                "inferredSchema": inferred,
            ]))
        return isDryRun ? answer : call.tagged(answer)
    }
}
