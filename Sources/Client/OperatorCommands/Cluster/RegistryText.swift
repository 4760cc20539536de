package import JSONDocuments

/// Describes the leaders of the cluster's registry and key store.
package enum RegistryText {
    /// - Parameter cluster: the response to `GET /cluster`.
    package static func line(_ cluster: JSONValue) -> String {
        guard case .text(let leader)? = cluster["registryLeader"] else {
            return "Nobody is known to lead the registry: no shard is moved and no node joins until somebody does."
        }
        return TextTable.printable("The registry is led by \(leader).")
    }

    static func keyStore(_ cluster: JSONValue) -> String {
        guard case .text(let leader)? = cluster["keyStoreLeader"] else {
            return
                "Nobody is known to lead the key store: what is sealed in journeys is neither written nor read until somebody does."
        }
        return TextTable.printable("The key store is led by \(leader).")
    }
}
