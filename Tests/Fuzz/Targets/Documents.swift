import JSONDocuments
import NodeIO
import OperatorCommands
import Primitives
import Routing
import RuleDocuments

/// Bodies of requests, and files that operators write.
enum Documents {
    static func json(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        try expectStable("JSON", bytes) { try JSONParser.parse($0).encoded }
        guard let value = try? JSONParser.parse(bytes) else { return }
        _ = Schema.utilization.problems(of: value)
        _ = RuleReading.routing(value, over: RoutingRules()) { _, _ in }
        _ = RuleReading.utilization(value)
        _ = RuleReading.preferredAgents(value)
    }

    static func yaml(_ bytes: [UInt8]) {
        let text = String(decoding: bytes, as: UTF8.self)
        _ = try? NodeConfiguration(yaml: text)
        _ = try? CentreFile(yaml: text)
    }
}
