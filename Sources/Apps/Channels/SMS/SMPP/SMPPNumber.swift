import AppCore
import Channels
import Database
import JSONDocuments
import PhoneNumbers

/// A number at a carrier's or aggregator's SMS centre.
struct SMPPNumber: SMSAccount {
    struct CarrierOptions: APIModel {
        static let schemaName = "SMPPCarrierOptions"
        static let rules: [String: FieldRule] = [
            "systemType": FieldRule(.text(0...12), note: "Only if the carrier has given you one.", standard: ""),
            "country": FieldRule(.text(2...2), note: "As DE. For numbers that arrive without a country code."),
            "alphabet": FieldRule(title: "Default alphabet", note: "The meaning of data_coding 0.", standard: "gsm"),
            "longMessages": FieldRule(note: "How long replies are sent. Most carriers take UDH.", standard: "udh"),
            "receiptIds": FieldRule(
                title: "IDs in receipts", note: "Choose their notation if it differs from that in submit_sm_resp.",
                standard: "unchanged"),
            "window": FieldRule(.integer(1...100), note: "The parts that may await a response at once.", standard: 10),
            "partsPerSecond": FieldRule(.integer(1...1_000), note: "The rate that the carrier allows.", standard: 20),
            "keepAliveSeconds": FieldRule(
                .integer(1...300), title: "Keep-alive (seconds)", note: "The interval of enquire_link.", standard: 30),
            "blockingStatuses": FieldRule(
                .text(1...200), title: "Statuses that block the account",
                note: "The carrier's own codes for no credit or a suspension, as 0xFF, 0x401."),
            "passingErrors": FieldRule(
                .text(1...200), title: "Receipt errors that are retried",
                note: "The carrier's values of err for congestion or an outage, as 100, 101."),
            "blockingErrors": FieldRule(
                .text(1...200), title: "Receipt errors that block the account",
                note: "The carrier's values of err for no credit or a suspension."),
        ]

        let systemType: String
        let country: String?
        let alphabet: DefaultAlphabet
        let longMessages: Concatenation
        let receiptIds: ReceiptNotation
        let window: Int
        let partsPerSecond: Int
        let keepAliveSeconds: Int
        let blockingStatuses: String?
        let passingErrors: String?
        let blockingErrors: String?

        /// Nil if one is invalid.
        var blockingCodes: [UInt32]? {
            let words = Self.words(in: blockingStatuses)
            let codes = words.compactMap { $0.hasPrefix("0x") ? UInt32($0.dropFirst(2), radix: 16) : nil }
            return codes.count == words.count ? codes : nil
        }

        func state(of receipt: DeliveryReceipt) -> ReceiptState {
            guard let reason = receipt.failure else { return .delivered }
            func isListed(in list: String?) -> Bool {
                Self.words(in: list).contains { DeliveryReceipt.canonical($0) == receipt.error }
            }
            if isListed(in: blockingErrors) { return .blocked(reason) }
            return isListed(in: passingErrors) ? .dropped(reason) : .failed(reason)
        }

        static func words(in list: String?) -> [String] {
            (list ?? "").lowercased().split { $0 == "," || $0.isWhitespace }.map(String.init)
        }
    }

    static let info = KindInfo(
        channelPath: "smpp-numbers", title: "SMPP numbers", singular: "SMPP number",
        description: "Text messages over a direct connection to a carrier or aggregator.")
    static let encryptionFlag: EncryptionFlag? = EncryptionFlag("tls")
    static let rules = numberRules([
        "host": FieldRule(.text(1...253), note: "The SMS centre. Numbers with the same account share a connection."),
        "port": FieldRule(.integer(1...65_535), standard: 2_775),
        "tls": FieldRule(title: "Use TLS", note: "Without it, password and messages are unencrypted.", standard: true),
        "systemId": FieldRule(.text(1...64), title: "System ID"), "password": FieldRule(.text(1...64), isSecret: true),
        "paused": FieldRule(note: "Texts wait at the carrier, and replies in Tandem.", standard: false),
        "carrier": FieldRule(title: "Carrier options", standard: [:]),
    ])

    let name: String
    let number: String
    let host: String
    let port: Int
    let tls: Bool
    let systemId: String
    let password: String?
    let paused: Bool
    let carrier: CarrierOptions
    let consentKeywords: ConsentKeywords
    let routing: ChannelRouting
    let division: String?

    var capabilities: ChannelCapabilities { ChannelCapabilities(messages: ContentLimits(textLength: Self.textLimit)) }
    var requiredSecrets: [String: String?] { ["password": password] }
    var refusesInReceipts: Bool { carrier.passingErrors != nil || carrier.blockingErrors != nil }
    var secretDestination: [String] { [host.lowercased(), "\(port)", "\(tls)"] }

    /// The body of `bind_transceiver`: the login, the protocol version, and no address range.
    var bindRequest: [UInt8] {
        let login: [String] = [systemId, password ?? "", carrier.systemType]
        return login.flatMap { [UInt8](terminated: $0) } + [0x34, 0, 0, 0]
    }

    /// Includes the password, so that only those who know it can add a number to a bind.
    func bindID(_ services: Services) throws -> String {
        try services.fingerprint(secretDestination + [systemId, password ?? "", carrier.systemType])
    }

    func sharesLogin(with other: SMPPNumber) -> Bool {
        host.lowercased() == other.host.lowercased() && systemId == other.systemId
    }

    func has(_ address: SMSAddress) -> Bool {
        let own = ownAddress
        return address.text.trimmingPrefix("+") == own.trimmingPrefix("+")
            || address.normalized(country: carrier.country) == own
    }

    func problems() -> [FieldProblem] {
        var problems = numberProblems
        let isName = host.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || ".-_".contains($0)) }
        if !isName, IPNetwork(host) == nil || host.contains("/") {
            problems.append(FieldProblem("/host", "must be a host name or an IP address, without scheme or port"))
        }
        if let country = carrier.country, !PhoneNumber.supports(country: country) {
            problems.append(FieldProblem("/carrier/country", "must be a country's ISO code, as DE"))
        }
        if carrier.blockingCodes == nil {
            problems.append(FieldProblem("/carrier/blockingStatuses", "must be hexadecimal numbers, as 0xFF, 0x401"))
        }
        for (field, list) in [("passingErrors", carrier.passingErrors), ("blockingErrors", carrier.blockingErrors)]
        where CarrierOptions.words(in: list).contains(where: { UInt32($0, radix: 16) == nil }) {
            problems.append(FieldProblem("/carrier/\(field)", "must be codes as the receipts have them, as 100, 0B"))
        }
        return problems
    }

    func willSave(as id: String, _ services: Services, in transaction: Transaction) async throws {
        guard IPNetwork(host) == nil || services.outbound.policy.allows(host) else {
            throw Problem.invalid("/host", "is refused: \(AddressPolicy.refusal(of: host))")
        }
        try await transaction.lock(Self.info.path)
        for (otherID, other) in try await ConfigurationStore<Self>(services).documents(in: transaction)
        where otherID != id && other.sharesLogin(with: self) && other.ownAddress == ownAddress {
            throw Problem.invalid("/number", "is already set up for this server and system ID")
        }
    }

    func testConnection(_ context: ChannelContext) async throws -> String {
        _ = try await send(nil, key: Signer.randomID(), context)
        return "Connected to \(host) as \(systemId)."
    }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        try requireNumber(message.to)
        // Consecutive messages get different references, so that a phone cannot mix their parts.
        let start = Int((message.conversation ?? message.id).digest.prefix(4), radix: 16) ?? 0
        let parts = carrier.longMessages.messages(
            message.text, in: ShortMessage(from: SMSAddress(ownAddress), to: SMSAddress(message.to)),
            standard: carrier.alphabet, reference: UInt16(truncatingIfNeeded: start + (message.number ?? 0)))
        return parts.map { part in OutgoingPart { try await send(part, key: $0, context) } }
    }

    private func send(_ message: ShortMessage?, key: String, _ context: ChannelContext) async throws -> String? {
        guard !paused else { throw ChannelFailure.deferred("The number is paused.") }
        return try await RequestRelay(self, context.services).send(message, key: key).nonBlank
    }
}

extension Services {
    /// Returns a keyed hash, against which a reader of the database cannot test guesses.
    func fingerprint(_ values: [String]) throws -> String { try signer.sign(values, for: "sms").digest }
}
