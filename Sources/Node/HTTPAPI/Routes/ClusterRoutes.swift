import Cluster
import ContactCentre
internal import JSONDocuments
import Membership
import Primitives

/// The cluster as this node sees it, its health, and the description of the API.
enum ClusterRoutes {
    static let routes: [Route] = [
        Route(
            method: "GET", template: "\(Route.base)/cluster", summary: "Show the nodes", roles: [.admin],
            answers: [.init(status: 200, note: "The cluster as the responding node sees it.", schema: .cluster)],
            handler: cluster),
        Route(
            method: "GET", template: "/livez", summary: "Check that the process is alive", roles: [],
            answers: [.init(status: 200, note: "The process is alive.", schema: .health)], handler: live),
        Route(
            method: "GET", template: "/readyz", summary: "Check that the node is ready for requests", roles: [],
            answers: [
                .init(
                    status: 200,
                    note:
                        "The node is connected to a majority of nodes, all shards have leaders, and it is not shutting down.",
                    schema: .health)
            ],
            handler: ready),
        Route(
            method: "GET", template: "\(Route.base)/openapi.json", summary: "Describe this API", roles: [],
            answers: [.init(status: 200, note: "OpenAPI 3.1.", schema: .anything)],
            handler: { _, services in APIAnswer(constantJSON: await services.document.body()) }),
        ClusterHealthRoute.route, MetricsRoute.route,
    ]

    private static func cluster(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let node = services.node
        let map = node.map
        let linked = Set(node.connected)
        let members = Dictionary(uniqueKeysWithValues: node.membership.members.map { ($0.id, $0) })
        let nodes = map.nodes.map { id in
            let isThis = id == node.id
            let member = members[id]
            return JSONValue.fields([
                "id": .text(id.name), "state": .text(member.map { "\($0.status)" } ?? "unseen"),
                "linked": .flag(linked.contains(id)), "shardsLed": .integer(Int64(node.shardsLed(by: id))),
                "draining": .flag(map.member(id)?.isDraining ?? false),
                "replicas": .integer(Int64(map.shards.count { map.hosts(id, $0) })),
                "address": known(member.map { bracketed($0.metadata.address) }), "zone": known(member?.metadata.zone),
                "version": isThis ? .text(services.version) : known(member?.metadata.version),
                "incarnation": member.map { .text("\($0.incarnation)") },
                "load": member.map { .number(Double($0.metadata.load) / 1_000) },
                "since": isThis ? nil : member.map { .time($0.since) },
                "uptimeSeconds": isThis ? .number((services.realNow - services.started).seconds) : nil,
            ])
        }
        return APIAnswer(
            200,
            .fields([
                "cluster": .text(node.settings.cluster), "answeredBy": .text(node.id.name),
                "shards": .integer(Int64(map.shardCount)), "mapEpoch": .integer(Int64(clamping: map.epoch)),
                "registryLeader": node.leader(of: map.meta).map { .text($0.name) }, "nodes": .list(nodes),
                "keyStoreLeader": node.leader(of: map.keyStore).map { .text($0.name) },
                "timeZoneRelease": known(node.world.host()?.timeZoneRelease),
            ]))
    }

    /// Returns nil if the member did not report this text.
    private static func known(_ text: String?) -> JSONValue? {
        text.flatMap { $0.isEmpty ? nil : .text($0) }
    }

    private static func live(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        APIAnswer(200, ["status": "live"])
    }

    private static func ready(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let reason = NodeReadiness(services.node, services.configurationCache).reason {
            throw Problem.notExecuted(reason)
        }
        return APIAnswer(200, ["status": "ready"])
    }

    /// Puts the IPv6 address of `host:port` in brackets. Nodes exchange it without them, as format 23 expects.
    private static func bracketed(_ address: String) -> String {
        guard let colon = address.lastIndex(of: ":"), address[..<colon].contains(":") else { return address }
        return "[\(address[..<colon])]\(address[colon...])"
    }
}
