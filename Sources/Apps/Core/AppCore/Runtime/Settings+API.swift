import HTTPServing
import JSONDocuments

extension Settings {
    package struct API: APIModel {
        package static let rules: [String: FieldRule] = [
            "allowedOrigins": FieldRule(standard: [], count: 0...APIPolicy.originLimit),
            "requestsPerSecond": number(in: APIPolicy.rates, standard: APIPolicy().requestsPerSecond),
            "burst": number(in: APIPolicy.bursts, standard: APIPolicy().burst),
            // Lower than a node's, because these requests cost more.
            "concurrentRequests": number(in: APIPolicy.capacities, standard: 256),
        ]

        let allowedOrigins: [String]
        let requestsPerSecond: Int
        let burst: Int
        let concurrentRequests: Int

        var policy: APIPolicy {
            var policy = APIPolicy()
            policy.allowedOrigins = allowedOrigins.compactMap(APIPolicy.origin)
            policy.requestsPerSecond = requestsPerSecond
            policy.burst = burst
            policy.concurrentRequests = concurrentRequests
            return policy
        }

        private static func number(in range: ClosedRange<Int>, standard: Int) -> FieldRule {
            FieldRule(.integer(Int64(range.lowerBound)...Int64(range.upperBound)), standard: .integer(Int64(standard)))
        }
    }
}
