extension Registry {
    /// How the features work together. Unlike routes and jobs, this is the same on every instance.
    package struct Declarations: Sendable {
        private var providers: [ObjectIdentifier: [any Sendable]] = [:]
        /// The features that erase before the feature with this name.
        private var erasedEarlier: [String: [any Feature.Type]] = [:]

        init(_ features: [any Feature.Type]) {
            for feature in features { feature.declare(in: &self) }
        }

        /// Offers a feature to those that call ``Services/providers(of:)`` with this interface.
        package mutating func provide<Interface: Sendable>(_ interface: Interface.Type, by feature: Interface) {
            providers[ObjectIdentifier(interface), default: []].append(feature)
        }

        /// Orders two features' erasures, because the first finds its rows through data that the second erases.
        package mutating func erase(_ feature: any Feature.Type, before other: any Feature.Type) {
            erasedEarlier[other.name, default: []].append(feature)
        }

        func providers<Interface>(of interface: Interface.Type) -> [Interface] {
            providers[ObjectIdentifier(interface), default: []].compactMap { $0 as? Interface }
        }

        func inErasureOrder(_ features: [any Feature.Type]) -> [any Feature.Type] {
            var ordered: [any Feature.Type] = []
            var visited: Set<String> = []
            func visit(_ feature: any Feature.Type) {
                guard visited.insert(feature.name).inserted else { return }
                for earlier in erasedEarlier[feature.name, default: []] { visit(earlier) }
                ordered.append(feature)
            }
            for feature in features { visit(feature) }
            return ordered
        }
    }
}
