import HTTPServing
import JSONDocuments

extension Settings {
    package struct API: APIModel {
        package static let rules: [String: FieldRule] = [
            "allowedOrigins": FieldRule(standard: [], count: 0...APIPolicy.originLimit),
            "requestsPerSecond": number(in: APIPolicy.rates, standard: APIPolicy().requestsPerSecond),
            "burst": number(in: APIPolicy.bursts, standard: APIPolicy().burst),
        ]

        let allowedOrigins: [String]
        let requestsPerSecond: Int
        let burst: Int

        var policy: APIPolicy {
            var policy = APIPolicy()
            policy.allowedOrigins = allowedOrigins.compactMap(APIPolicy.origin)
            policy.requestsPerSecond = requestsPerSecond
            policy.burst = burst
            return policy
        }

        private static func number(in range: ClosedRange<Int>, standard: Int) -> FieldRule {
            FieldRule(.integer(Int64(range.lowerBound)...Int64(range.upperBound)), standard: .integer(Int64(standard)))
        }
    }
}
