package import HTTPServing
import YAMLDocuments

extension NodeConfiguration {
    /// The `api` section.
    package struct API: Sendable, Equatable {
        package var policy = APIPolicy()
        package var logsSampledTraces = false
    }

    /// A value that is wrong is noted as a problem of the section.
    static func api(_ root: ConfigurationSection) -> API {
        var api = API()
        let known = ["allowedOrigins", "requestsPerSecond", "burst", "concurrentRequests", "logSampledTraces"]
        guard let section = root.optionalSection("api", known: known) else { return api }
        func number(_ key: String, in range: ClosedRange<Int>) -> Int? {
            section.field(key) == nil ? nil : section.number(key, in: range, "the rate limit of each client")
        }
        if let rate = number("requestsPerSecond", in: APIPolicy.rates) { api.policy.requestsPerSecond = rate }
        if let burst = number("burst", in: APIPolicy.bursts) { api.policy.burst = burst }
        if section.field("concurrentRequests") != nil,
            let capacity = section.number(
                "concurrentRequests", in: APIPolicy.capacities, "the load at which new work waits")
        {
            api.policy.concurrentRequests = capacity
        }
        api.logsSampledTraces = section.optionalFlag("logSampledTraces") ?? false
        guard let origins = section.field("allowedOrigins") else { return api }
        guard let list = origins.list, list.count <= APIPolicy.originLimit else {
            section.problem("allowedOrigins", "must be a list of at most \(APIPolicy.originLimit) origins")
            return api
        }
        for (index, item) in list.enumerated() {
            if let origin = item.text.flatMap(APIPolicy.origin) {
                api.policy.allowedOrigins.append(origin)
            } else {
                section.problem("allowedOrigins", "entry \(index + 1) \(APIPolicy.originRule)")
            }
        }
        return api
    }
}
