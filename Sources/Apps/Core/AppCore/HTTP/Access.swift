/// Who may use a route, as the OpenAPI document states it.
package enum Security: Sendable {
    case open
    /// Any user or bearer with one of these roles at the cluster.
    case roles([ClusterRole])
    case permission(Permission)
    /// A route for the widget on other sites: it uses CORS and never a cookie.
    case widget(needsToken: Bool)

    var isCrossOrigin: Bool {
        if case .widget = self { true } else { false }
    }

    var needsUser: Bool {
        switch self {
        case .open, .widget: false
        case .roles, .permission: true
        }
    }
}

/// The access rule of a route. Its check returns the identity that the handler receives.
package struct Access<Identity>: Sendable {
    let security: Security
    let check: @Sendable (Call) async throws -> Identity

    package init(_ security: Security, check: @escaping @Sendable (Call) async throws -> Identity) {
        self.security = security
        self.check = check
    }
}

extension Access where Identity == Void {
    /// Needs no credentials. A browser may change state through it only from this server's own pages.
    package static var open: Access {
        Access(.open) { call in
            if call.request.method != .get, call.request.headers[.origin] != nil { try call.requireOwnOrigin() }
        }
    }
}

extension Access where Identity == Principal {
    package static var signedIn: Access { Access(.roles(ClusterRole.allCases)) { try await $0.principal() } }

    /// For a route whose handler gives each of these permissions its own view.
    package static func anyPermission(_ permissions: [Permission]) -> Access {
        Access(.roles(ClusterRole.allCases.filter(permissions.flatMap(\.roles).contains))) { call in
            let principal = try await call.principal()
            if !permissions.contains(where: principal.has) { try principal.require(permissions[0]) }
            return principal
        }
    }

    package static func permission(_ permission: Permission) -> Access {
        Access(.permission(permission)) { call in
            let principal = try await call.principal()
            try principal.require(permission)
            return principal
        }
    }
}
