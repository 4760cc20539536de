import Foundation
import JSONDocuments
import OperatorCommands
import Testing

@Suite struct BackupFileTests {
    private let path = FileManager.default.temporaryDirectory.appending(path: "backup-\(UUID().uuidString)").path()

    private func written(format: UInt32 = 24) throws -> Data {
        var file = try BackupFile.Writer(path, .records, header: BackupHeader(cluster: "7", format: format))
        for id in ["a", "b"] { try file.write(.object(["kind": .text("customer"), "id": .text(id)])) }
        try file.finish()
        return try #require(FileManager.default.contents(atPath: path))
    }

    private func read(_ kind: BackupFile.Kind = .records) async throws -> [String] {
        var ids: [String] = []
        try await BackupFile.read(path, kind) { ids.append($0["id"]?.shown ?? "") }
        return ids
    }

    @Test(arguments: [(23, 1), (24, 2)] as [(UInt32, Double)])
    func `only a backup of format 23 has the file version that its release reads`(
        format: UInt32, version: Double
    ) async throws {
        defer { try? FileManager.default.removeItem(atPath: path) }
        let line = try written(format: format).prefix { $0 != UInt8(ascii: "\n") }
        #expect(try JSONValue(json: Array(line))["version"]?.number == version)
        #expect(try await BackupFile.read(path, .records) { _ in }.format == format)
    }

    @Test func `a backup is read whole or not at all`() async throws {
        defer { try? FileManager.default.removeItem(atPath: path) }
        let whole = try written()
        #expect(try await read() == ["a", "b"])
        #expect(try BackupFile.cluster(of: path, .records) == "7" && BackupFile.cluster(of: path + "x", .keys) == nil)
        await #expect(throws: CommandFailure.self, "it has no keys") { try await read(.keys) }
        for length in stride(from: 0, to: whole.count, by: 7) {
            try whole.prefix(length).write(to: URL(filePath: path))
            await #expect(throws: CommandFailure.self, "cut off behind \(length) bytes") { try await read() }
        }
        var changed = whole
        changed[whole.count / 2] ^= 1
        try changed.write(to: URL(filePath: path))
        await #expect(throws: CommandFailure.self, "a bit is another one") { try await read() }
        try (whole + whole).write(to: URL(filePath: path))
        await #expect(throws: CommandFailure.self, "there is more behind the end") { try await read() }
    }
}
