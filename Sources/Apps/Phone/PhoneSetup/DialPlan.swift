import Accounts
import AppCore
import Flows
import PhoneNumbers

/// A snapshot of the configuration of calls.
package struct DialPlan: Sendable {
    package enum Destination: Sendable {
        /// A number that the centre answers itself: that of a queue, a service line or an attendant, or one with a
        /// message.
        case routed(AssignedNumber)
        case user(String, number: String)
        case group(String, number: String)
        /// The trunks are in the order in which to try them.
        case outside(String, plan: String, trunks: [String])
        /// With a sentence for the user.
        case refused(String)
    }

    /// The country of numbers without a calling code.
    package var country: String?
    package var trunks: [String: Trunk] = [:]
    package var phones: [String: DeskPhone] = [:] {
        didSet { phonesByUser = Dictionary(phones.map { ($1.user, $0) }) { min($0, $1) } }
    }
    /// By number.
    package var numbers: [String: AssignedNumber] = [:] {
        didSet {
            numbersByUser = Dictionary(grouping: numbers.values, by: \.user).mapValues { $0.map(\.number) }
            ownAreas = Set(Set(numbers.keys.map { String($0.prefix(5)) }).compactMap(CallingArea.init(number:)))
        }
    }
    package var plans: [String: NumberPlan] = [:]
    package var routes: [String: OutboundRoute] = [:]
    /// By queue.
    package var queues: [String: VoiceQueue] = [:]
    /// By queue.
    package var flows: [String: QueueFlows] = [:]
    package var prompts: [RecordedPrompt] = []
    var fragmentSets: [RecordedSet] = []
    package var groups: [String: RingGroup] = [:]
    package var attendants: [String: Attendant] = [:]
    /// The enabled users, and their profiles.
    package var staff: [String: StaffMember] = [:]
    package var profiles: [String: StaffProfile] = [:]
    package var locations: [String: EmergencyLocation] = [:] {
        didSet { numbersOfLocations = Set(locations.values.flatMap(\.numbers)) }
    }
    package var limits: [String: CallLimit] = [:]
    package var relays: [String: RelayServer] = [:]
    private(set) var ownAreas: Set<CallingArea> = []
    private(set) var numbersOfLocations: Set<String> = []
    private var phonesByUser: [String?: String] = [:]
    private var numbersByUser: [String?: [String]] = [:]

    package init() {}

    /// Returns a dialled number in international form, or else its digits; nil if it is no number.
    ///
    /// A call abroad needs + or the international prefix: other digits can be a code of another phone system.
    package func normalized(_ text: String) -> String? {
        let reading = PhoneReading(inRequest: text, country: country)
        if let own = ownNumber(text) ?? reading.candidates.lazy.compactMap({ numbers[$0.e164]?.number }).first {
            return own
        }
        if reading == .refused(.severalNumbers) { return nil }
        guard let number = reading.number, reading == PhoneReading(text, country: country, format: .national) else {
            return Self.digits(of: text)
        }
        return number.e164
    }

    /// Does the same for the number of a caller who has dialled `called`.
    package func callerNumber(_ text: String, calling called: String, on trunk: String?) -> String? {
        if let own = ownNumber(text) { return own }
        let format = trunk.flatMap { trunks[$0]?.numberFormat } ?? .automatic
        // Only a carrier that drops the + of the called number makes +1 512… likelier than the German 01512….
        if format == .automatic, numbers["+" + called] == nil,
            let likeliest = PhoneReading(text, country: country).candidates.first
        {
            return likeliest.e164
        }
        return PhoneReading(fromCarrier: text, country: country, format: format).number?.e164 ?? Self.digits(of: text)
    }

    /// Returns the number of a call to a trunk's account, given the users that its headers name.
    package func dialledNumber(among named: [String], addressedTo user: String, on trunk: Trunk) -> String {
        let own = (named + [user]).first { normalized($0).flatMap { numbers[$0] } != nil }
        return own ?? named.first { !trunk.isAddressedByAccount($0) } ?? trunk.callerId ?? user
    }

    private func ownNumber(_ text: String) -> String? {
        let plain = Self.removingPunctuation(from: text)
        return (numbers[plain] ?? numbers["+" + plain])?.number
    }

    private static func digits(of text: String) -> String? {
        let plain = removingPunctuation(from: text)
        return plain.fits(pattern: "\\+?[0-9*]{2,20}") ? plain : nil
    }

    static func removingPunctuation(from text: String) -> String {
        text.filter { !$0.isWhitespace && !"-./()".contains($0) }
    }

    /// - Parameter divisions: those of the caller, or `*`; nil for a call from outside, which cannot go out again.
    package func destination(
        of text: String, from divisions: [String]?, using generator: inout some RandomNumberGenerator
    ) -> Destination {
        guard let number = normalized(text) else { return .refused("\"\(text.prefix(40))\" is not a phone number.") }
        if let own = numbers[number] {
            if let assigned = assignment(of: own) ?? own.unassignedForward.flatMap({ numbers[$0] }).flatMap(assignment)
            {
                return assigned
            }
            return own.unassignedMessage != nil ? .routed(own) : .refused("The number \(number) is not assigned.")
        }
        let ordered = plans.sorted { ($0.value.order, $0.key) < ($1.value.order, $1.key) }
        let matching = ordered.first { (try? $0.value.matches(number)) == true }
        let readings = number.hasPrefix("+") ? [] : PhoneReading(text, country: country).candidates.map(\.e164)
        // Digits that could be a national number must not pass the plans that block it.
        if !readings.isEmpty, matching == nil || PhoneReading(text, country: country, format: .national).number != nil {
            return .refused("\(number) is ambiguous. Dial \(readings.joined(separator: " or ")).")
        }
        guard let divisions, let plan = matching else {
            return .refused("No number plan allows calls to \(number).")
        }
        let usable = routes.filter { _, route in
            route.plans.contains(plan.key)
                && (route.divisions.isEmpty || divisions.contains { $0 == "*" || route.divisions.contains($0) })
        }
        // A route for the caller's division precedes a general one.
        let first = usable.min {
            ($0.value.divisions.isEmpty ? 1 : 0, $0.key) < ($1.value.divisions.isEmpty ? 1 : 0, $1.key)
        }
        guard let route = first?.value else {
            return .refused("No outbound route allows calls to \(number) (\(plan.value.name)).")
        }
        if let reason = limitRefusal(of: number, from: divisions) { return .refused(reason) }
        let order = route.distribution == .random ? route.trunks.shuffled(using: &generator) : route.trunks
        return .outside(number, plan: plan.key, trunks: order.filter { trunks[$0]?.enabled == true })
    }

    package func destination(of text: String, from divisions: [String]?) -> Destination {
        var generator = SystemRandomNumberGenerator()
        return destination(of: text, from: divisions, using: &generator)
    }

    private func assignment(of own: AssignedNumber) -> Destination? {
        if let user = own.user, staff[user] != nil { return .user(user, number: own.number) }
        if let group = own.ringGroup { return .group(group, number: own.number) }
        return own.isRouted || own.attendant != nil ? .routed(own) : nil
    }

    /// By user.
    package var shortestNumbers: [String: String] {
        Dictionary(
            uniqueKeysWithValues: numbersByUser.keys.compactMap(\.self).compactMap { user in
                number(of: user).map { (user, $0) }
            })
    }

    package func trunk(ofEndpoint name: String) -> (id: String, trunk: Trunk)? {
        trunks.first { $0.value.enabled && $0.value.endpoints($0.key).contains(name) }.map { ($0.key, $0.value) }
    }

    package func isAddressOfTrunk(_ address: String) -> Bool {
        guard let address = IPNetwork(address) else { return false }
        return trunks.values.filter(\.enabled).flatMap { $0.addresses + [$0.host] }.contains {
            IPNetwork($0)?.contains(address) == true
        }
    }

    package func phone(of user: String) -> String? { phonesByUser[user] }

    package func phoneName(of user: String) -> String? { phone(of: user).flatMap { phones[$0]?.name } }

    /// Returns the users whose desk phone's name or whose number differs.
    package func usersWithOtherPhones(than old: DialPlan) -> [String] {
        let users = [self, old].flatMap { Array($0.phonesByUser.keys) + $0.numbersByUser.keys }
        return Set(users).compactMap(\.self).filter {
            phoneName(of: $0) != old.phoneName(of: $0) || number(of: $0) != old.number(of: $0)
        }
    }

    /// Returns a user's number: for outside calls an international one, and otherwise the shortest.
    /// An extension with the digits of an emergency number does not count, because dialling it calls for help.
    package func number(of user: String, isOutside: Bool = false) -> String? {
        numbersByUser[user]?.filter { isOutside ? $0.hasPrefix("+") : !isEmergencyNumber($0) }
            .min { ($0.count, $0) < ($1.count, $1) }
    }
}
