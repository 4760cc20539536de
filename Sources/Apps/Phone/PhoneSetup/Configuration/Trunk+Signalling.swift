import AppCore
import Asterisk
import PhoneNumbers

/// The names, numbers and headers that a trunk uses in Asterisk and in SIP.
extension Trunk {
    /// The parameters of Asterisk's command for an outgoing call.
    package struct Dialing: Equatable, Sendable {
        package let endpoint: String
        package let callerID: String?
        package let variables: [String: String]
    }

    /// The user and the domain of the account with the peer. The domain is the host, unless the user name has one.
    var account: (user: String, domain: String)? {
        guard let parts = username?.split(separator: "@"), let user = parts.first else { return nil }
        return (String(user), parts.count > 1 ? String(parts[1]) : uriHost)
    }

    /// The `user@domain` that is registered, if the trunk registers.
    package var registeredAddress: String? { registers ? account.map { "\($0.user)@\($0.domain)" } : nil }

    var uriHost: String { host.contains(":") ? "[\(host)]" : host }

    /// Nil leaves Tandem's own address in `From`.
    var effectiveFromDomain: String? { fromDomain ?? (fromUser == .username ? account?.domain : nil) }

    /// Asterisk finds the endpoint of a call with credentials by its user name.
    var digestEndpoint: String? { authentication == .digest ? username : nil }

    /// The endpoint of the calls that are not challenged. A carrier does not authenticate to a registered customer.
    func unchallengedEndpoint(_ id: String) -> String? {
        authentication == .address || registers ? "trunk~\(id)" : nil
    }

    /// The endpoint of outgoing calls and health checks. With TLS it is separate, because an endpoint has only one
    /// transport and one rule for encrypted audio.
    package func outgoingEndpoint(_ id: String) -> String {
        transport == .tls ? "trunk~\(id)~out" : digestEndpoint ?? "trunk~\(id)"
    }

    /// The endpoint whose offer has the same encryption as a call in progress. A TLS trunk without `srtp` accepts any.
    package func rescuingEndpoint(_ id: String, for encryption: SIPDialog.Encryption) -> String {
        switch encryption {
        case .off: outgoingEndpoint(id)
        case .opportunistic: digestEndpoint ?? unchallengedEndpoint(id) ?? outgoingEndpoint(id)
        case .required: encryptingEndpoint(id) ?? outgoingEndpoint(id)
        }
    }

    func encryptingEndpoint(_ id: String) -> String? { transport == .tls && !srtp ? "trunk~\(id)~srtp" : nil }

    package func endpoints(_ id: String) -> Set<String> {
        Set(
            [digestEndpoint, unchallengedEndpoint(id), outgoingEndpoint(id), encryptingEndpoint(id)].compactMap(\.self))
    }

    /// Whether a secret `line` parameter in the registered contact identifies calls from any of the carrier's servers.
    /// Only an access list could restrict those to `addresses`, and it cannot hold names.
    var usesLine: Bool { addresses.allSatisfy { IPNetwork($0) != nil } }

    /// Returns the ranges to which an endpoint's calls are restricted; nil if they can come from anywhere.
    func permittedRanges(of endpoint: String) -> [String]? {
        guard !addresses.isEmpty, endpoint == digestEndpoint || (registers && usesLine) else { return nil }
        return addresses.filter { IPNetwork($0) != nil }
    }

    /// The name that the certificates of the peer's servers must have; nil without TLS.
    package var certifiedName: String? { transport == .tls ? proxyHost ?? host : nil }

    /// Whether Asterisk alone may be unable to verify the server of an endpoint's calls; see ``ReturnPaths``.
    /// A registered trunk's calls arrive on a connection that Asterisk has opened, and so has a name for.
    package func needsReturnPath(on endpoint: String, id: String) -> Bool {
        transport == .tls && !registers && endpoint != outgoingEndpoint(id)
    }

    /// - Parameter country: the organization's, whose numbers have a national form.
    package func dialing(
        _ id: String, number: String, callerID: String?, callerName: String? = nil, country: String?
    ) -> Dialing {
        let dialled =
            (dialFormat == .national ? national(number, in: country) : nil) ?? number.replacing("+", with: plusPrefix)
        let shown = callerID.map { own in
            switch callerIdFormat ?? .e164 {
            case .e164: own
            case .digits: own.replacing("+", with: "")
            case .national: national(own, in: country) ?? own
            }
        }
        var variables: [String: String] = [:]
        // Asterisk adds the other identity headers itself.
        if identityHeader == .preferredIdentity, let shown {
            let parameter = marksPhoneNumbers == true ? ";user=phone" : ""
            variables["PJSIP_HEADER(add,P-Preferred-Identity)"] =
                "<sip:\(shown)@\(effectiveFromDomain ?? uriHost)\(parameter)>"
        }
        return Dialing(
            endpoint: "PJSIP/\(dialled)@\(outgoingEndpoint(id))",
            callerID: shown.map { number in callerName.map { "\"\($0)\" <\(number)>" } ?? number }, variables: variables
        )
    }

    /// Returns the address of one of the centre's numbers at this peer.
    package func uri(of number: String) -> String { "sip:\(number)@\(effectiveFromDomain ?? uriHost)" }

    /// Returns nil for a number that cannot be dialled without its calling code in that country.
    private func national(_ number: String, in country: String?) -> String? {
        guard number.hasPrefix("+"), let parsed = try? PhoneNumber(number) else { return nil }
        let digits = String(number.dropFirst(1 + parsed.callingCode.count))
        let isDomestic = ["0" + digits, digits].contains {
            PhoneReading($0, country: country, format: .national).number == parsed
        }
        return isDomestic ? (nationalPrefix ?? "0") + digits : nil
    }

    /// Whether a call to this user of the request URI names the dialled number in a header instead.
    package func isAddressedByAccount(_ user: String) -> Bool {
        (registers && user == account?.user) || !user.fits(pattern: "[+0-9*().-]+")
    }
}
