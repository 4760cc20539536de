import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import MessageStore

enum DevelopmentFileRoutes {
    private static let sizeLimit = 50 << 20
    private static let transfers = TransferBudget(total: 400 << 20, perClient: 150 << 20)

    static let routes = [
        Route(
            .post, "/development-files", "Upload a file for a learning module or a coaching appointment",
            access: .anyPermission([.manageLearning, .scheduleCoaching]),
            query: Attachments.uploadQuery, input: .bytes, statuses: [201]
        ) { call, user in
            let reservation = try transfers.reserve(sizeLimit, for: user.id)
            defer { withExtendedLifetime(reservation) {} }
            let services = call.services
            let name = try await services.masked(FileType.safeName(call.query["name"] ?? "")) { $0.fileName($1) }
            let content = try await call.bytes(limit: sizeLimit)
            let file = DevelopmentFile(
                id: Signer.randomID(), name: name,
                contentType: try FileType.of(name: name, content: content).contentType,
                size: content.count)
            try await VirusScanner.admit(content, services)
            try await services.database.transaction { transaction in
                try await DevelopmentFileStore(services, in: transaction).add(file, owner: user.id)
                try await services.jobs.schedule(
                    DevelopmentFile.jobName, key: file.id, at: services.now + 86_400, in: transaction)
            }
            try await services.files.put(content, key: file.id)
            return file
        },
        Route(
            .get, "/development-files/{id}", "Read a file of a module or an appointment that you may see",
            access: .permission(.viewActivity), output: .bytes, statuses: [200, 206]
        ) { call, user in
            let id = call["id"]
            let services = call.services
            guard let file = try await DevelopmentFileStore(services).find(id, for: user)
            else { throw Problem.notFound("such file") }
            let reservation = try transfers.reserve(file.size, for: user.id)
            guard let content = try await services.files.get(id) else { throw Problem.notFound("such file") }
            let part = range(in: call.request.headers[.range] ?? "", of: content.count)
            var response = Response(
                file: file.name, type: file.contentType,
                body: ResponseBody(part.map { Array(content[$0]) } ?? content, holding: reservation))
            response.headers[.acceptRanges] = "bytes"
            if let part {
                response.status = .partialContent
                response.headers[.contentRange] = "bytes \(part.lowerBound)-\(part.upperBound)/\(content.count)"
            }
            return response
        },
    ]

    /// Reads the one range with a start that media players ask for. Any other is ignored, as RFC 9110 allows.
    private static func range(in header: String, of size: Int) -> ClosedRange<Int>? {
        guard let match = header.wholeMatch(of: #/bytes=([0-9]{1,12})-([0-9]{0,12})/#), let first = Int(match.1),
            case let last = min(Int(match.2) ?? size, size - 1), first <= last
        else { return nil }
        return first...last
    }
}
