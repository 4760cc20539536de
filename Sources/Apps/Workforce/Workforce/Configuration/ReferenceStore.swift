import AppCore
import Database

/// Finds the data that refers to a configuration document.
struct ReferenceStore {
    let database: any SQLExecutor

    func usesActivityCode(_ id: String) async throws -> Bool {
        try await exists(
            """
            SELECT FROM shifts WHERE strpos(' ' || activities, \(" \(id):")) > 0
            UNION ALL SELECT FROM time_off WHERE code = \(id)
            UNION ALL SELECT FROM configuration WHERE kind IN ('work-plans', 'time-off-plans')
                AND (document::jsonb->'codes' ? \(id) OR jsonb_path_query_array(document::jsonb, '$.**.code') ? \(id))
            """)
    }

    func hasForecastsOrSchedules(unit: String) async throws -> Bool {
        try await exists(
            "SELECT FROM forecasts WHERE unit = \(unit) UNION ALL SELECT FROM schedules WHERE unit = \(unit)")
    }

    func hasDocuments(withParent id: String, in field: String) async throws -> Bool {
        try await exists("SELECT FROM configuration WHERE document->>\(field)::text = \(id)")
    }

    private func exists(_ query: SQL) async throws -> Bool {
        try await !database.query("\(sql: query) LIMIT 1").isEmpty
    }
}
