extension Registry {
    /// How the features work together. Unlike routes and jobs, this is the same on every instance.
    package struct Declarations: Sendable {
        private var providers: [ObjectIdentifier: [any Sendable]] = [:]

        init(_ features: [any Feature.Type]) {
            for feature in features { feature.declare(in: &self) }
        }

        /// Offers a feature to those that call ``Services/providers(of:)`` with this interface.
        package mutating func provide<Interface: Sendable>(_ interface: Interface.Type, by feature: Interface) {
            providers[ObjectIdentifier(interface), default: []].append(feature)
        }

        func providers<Interface>(of interface: Interface.Type) -> [Interface] {
            providers[ObjectIdentifier(interface), default: []].compactMap { $0 as? Interface }
        }
    }
}
