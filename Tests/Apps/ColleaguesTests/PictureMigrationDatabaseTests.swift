import AppsTestSupport
import Database
import Testing
import Workspaces

@Suite struct PictureMigrationDatabaseTests {
    @Test func `pictures that an earlier release stored as downloads get their type`() async throws {
        let plain = "application/octet-stream"
        let files = [
            (name: "a.AVIF", old: plain, new: "image/avif"), (name: "b.bmp", old: plain, new: "image/bmp"),
            (name: "c.heif", old: plain, new: "image/heic"), (name: "d.tif", old: plain, new: "image/tiff"),
            (name: "e.tiff.zip", old: plain, new: plain), (name: "f.bmp", old: "image/png", new: "image/png"),
            (name: "motif", old: plain, new: plain),
        ]
        try await withPostgres { database in
            let released = Migrations(feature: Workspaces.name, [Workspaces.migrations[0]])
            try await Migrations.apply([released], to: database)
            try await database.query("INSERT INTO workspaces (id, name, quota_megabytes) VALUES ('w', 'Team', 1)")
            for (name, type, _) in files {
                try await database.query(
                    "INSERT INTO workspace_documents VALUES (\(name), 'w', \(name), \(name), \(name), '{}', 1)")
                try await database.query("INSERT INTO workspace_files VALUES (\(name), \(name), 1, \(type), '')")
            }

            try await Migrations.apply([Migrations(feature: Workspaces.name, Workspaces.migrations)], to: database)

            let rows = try await database.query("SELECT content_type FROM workspace_files ORDER BY id")
            let types: [String] = try rows.map { try $0.get("content_type") }
            #expect(types == files.map(\.new))
        }
    }
}
