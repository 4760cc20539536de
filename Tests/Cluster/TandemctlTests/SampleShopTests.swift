import Foundation
import OperatorCommands
import Testing
import JSONDocuments
import YAMLDocuments

/// The sample's files fit together, so that a chat from the demo shop reaches the person who signed in.
@Suite struct SampleShopTests {
    private let sample: Sample

    init() throws { sample = try Sample(directory: clusterConfig.path) }

    private func entries(_ kind: String) -> [String: YAMLNode] {
        Dictionary(uniqueKeysWithValues: sample.shop.entries.filter { $0.kind == kind }.map { ($0.id, $0.body) })
    }

    private func list(_ value: YAMLNode?) -> [YAMLNode] {
        value?.list ?? []
    }

    @Test func `every topic can reach each agent who has a login, at any hour`() throws {
        let agents = sample.people.users.filter { entries("agents")[$0.id] != nil }.map(\.id)
        #expect(agents == ["alex", "sam"])
        let topics = entries("webDeployments").values.flatMap { list($0["topics"]) }
        #expect(topics.count == 6)
        for topic in topics {
            let line = try #require(entries("serviceLines")[topic["serviceLine"]?.text ?? ""])
            #expect(line["schedule"] == nil)
            let members = entries("members")[line["queue"]?.text ?? ""]
            #expect(list(members?["items"]).map { $0["agent"]?.text } == agents)
            for required in list(line["skills"]) {
                for agent in agents {
                    let held = list(entries("agents")[agent]?["skills"]).first {
                        $0["skill"]?.text == required["skill"]?.text
                    }
                    let level = try #require(Double(held?["proficiency"]?.text ?? ""))
                    #expect(level >= Double(required["minimumProficiency"]?.text ?? "") ?? 0)
                }
            }
        }
    }

    @Test func `the shop changes nothing of the simulated centre, and its agents are not simulated`() {
        for entry in sample.shop.entries {
            let other = sample.centre.entries.first { $0.kind == entry.kind && $0.id == entry.id }
            #expect(other == nil || other?.body.json() == entry.body.json(), "\(entry.place)")
        }
        let simulated = Set(TokenPlan(development: sample.centre).entries.map(\.name))
        #expect(simulated.isDisjoint(with: entries("agents").keys.map { "agent:" + $0 }))
    }

    @Test func `standard responses use only placeholders that the desktop fills`() {
        let known = ["customer.name", "customer.firstName", "agent.name", "agent.firstName", "queue.name"]
        let used = entries("standardResponses").values.flatMap { response in
            (response["text"]?.text ?? "").matches(of: /\{\{(.*?)\}\}/).map { String($0.1) }
        }
        #expect(!used.isEmpty && Set(used).isSubset(of: known))
    }
}
