import Foundation
import Synchronization

/// The metrics of one instance, in Prometheus' text format.
package final class AppMetrics: Sendable {
    package typealias Source = @Sendable () async throws -> [MetricFamily]

    private static let buckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5, .infinity]

    private struct Requests {
        var byStatus: [Int: Int] = [:]
        var byBucket = [Int](repeating: 0, count: buckets.count)
        var seconds = 0.0
    }

    private let requests = Mutex<[String: Requests]>([:])
    private let sources = Mutex<[Source]>([])
    private let sockets = Mutex<[String: Int]>([:])

    /// Adds metrics that are read at each scrape, and left out if that fails.
    package func register(_ source: @escaping Source) { sources.withLock { $0.append(source) } }

    func recordRequest(route: String, status: Int, duration: Duration) {
        let seconds = duration / .seconds(1)
        requests.withLock { all in
            var entry = all.removeValue(forKey: route) ?? Requests()
            entry.byStatus[status, default: 0] += 1
            entry.seconds += seconds
            for (index, bound) in Self.buckets.enumerated() where seconds <= bound { entry.byBucket[index] += 1 }
            all[route] = entry
        }
    }

    func countSockets(_ change: Int, path: String) { sockets.withLock { $0[path, default: 0] += change } }

    /// - Parameter jobs: the number of jobs by state; nil if the database did not respond.
    func text(jobs: [String: Int]?, isFollowingCluster: Bool) async -> String {
        var text = ""
        func family(_ name: String, _ type: String, _ help: String, _ samples: [String]) {
            text += "# HELP \(name) \(help)\n# TYPE \(name) \(type)\n" + samples.map { "\(name)\($0)\n" }.joined()
        }
        let routes = requests.withLock { $0 }.sorted { $0.key < $1.key }
        family(
            "tandem_apps_http_requests_total", "counter", "Requests by route and status.",
            routes.flatMap { route, entry in
                entry.byStatus.sorted { $0.key < $1.key }.map { "{route=\"\(route)\",status=\"\($0)\"} \($1)" }
            })
        family(
            "tandem_apps_http_request_seconds", "histogram", "Time until the response begins.",
            routes.flatMap { route, entry in
                let counts = zip(Self.buckets, entry.byBucket).map { bound, count in
                    "_bucket{route=\"\(route)\",le=\"\(bound.isFinite ? String(bound) : "+Inf")\"} \(count)"
                }
                let total = entry.byBucket.last ?? 0
                return counts + ["_sum{route=\"\(route)\"} \(entry.seconds)", "_count{route=\"\(route)\"} \(total)"]
            })
        family(
            "tandem_apps_websockets", "gauge", "Open WebSockets by path.",
            sockets.withLock { $0 }.sorted { $0.key < $1.key }.map { "{path=\"\($0)\"} \($1)" })
        family(
            "tandem_apps_jobs", "gauge", "Jobs by state, of all instances.",
            (jobs ?? [:]).sorted { $0.key < $1.key }.map { "{state=\"\($0)\"} \($1)" })
        family("tandem_apps_database_up", "gauge", "Whether PostgreSQL responds.", [jobs == nil ? " 0" : " 1"])
        family(
            "tandem_apps_cluster_up", "gauge", "Whether a node's event stream is open.",
            [isFollowingCluster ? " 1" : " 0"])
        family(
            "process_resident_memory_bytes", "gauge", "Resident memory.", Self.residentBytes.map { [" \($0)"] } ?? [])
        for source in sources.withLock({ $0 }) {
            for metric in (try? await source()) ?? [] { family(metric.name, metric.type, metric.help, metric.samples) }
        }
        return text
    }

    private static var residentBytes: Int? {
        let fields = try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8).split(separator: " ")
        return fields?.dropFirst().first.flatMap { Int($0) }.map { $0 * Int(getpagesize()) }
    }
}
