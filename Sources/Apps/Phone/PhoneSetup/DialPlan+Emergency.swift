import CallControl
import Foundation

extension DialPlan {
    /// Returns whether emergency services see this number, and so call it back.
    package func isEmergencyCallerID(_ number: String?) -> Bool { locations.values.contains { $0.callerId == number } }

    /// Whether a number is an emergency number of the organization's country, or of a location.
    func isEmergencyNumber(_ number: String) -> Bool {
        EmergencyNumbers.of(country: country).contains(number) || numbersOfLocations.contains(number)
    }

    /// Returns the party for a user's call to an emergency number; nil for any other number.
    ///
    /// A user whom no location covers still gets through: by the first location that lists the number, or by any trunk.
    /// - Parameter divisions: replace the user's.
    package func emergencyCall(to text: String, by user: String, in divisions: [String]? = nil, now: Date) -> Party? {
        let number = Self.removingPunctuation(from: text)
        guard isEmergencyNumber(number) else { return nil }
        let divisions = divisions ?? staff[user]?.divisions ?? []
        let all = locations.sorted { $0.key < $1.key }
        let listing = all.filter { $0.value.numbers.contains(number) }
        let serving = listing.isEmpty ? all : listing
        let own =
            serving.first { $0.value.users.contains(user) }
            ?? serving.first { $0.value.divisions.contains(where: divisions.contains) }
            ?? serving.first { $0.value.users.isEmpty && $0.value.divisions.isEmpty }
        let location = own ?? listing.first
        let named = location?.value.trunks.filter { trunks[$0]?.enabled == true } ?? []
        let ownNumber = own == nil ? self.number(of: user, isOutside: true) : nil
        var party = Party(number: number, now: now)
        party.trunks = named.isEmpty ? enabledTrunks(for: number, from: divisions) : named
        party.emergency = Party.Emergency(
            user: user, location: location?.key ?? "", isLocated: own != nil,
            callerID: ownNumber ?? location?.value.callerId ?? "")
        return party
    }

    /// Returns all enabled trunks, starting with those that most likely reach the caller's public network: the trunks
    /// of a route for this number, of the caller's divisions' routes, and of the general routes.
    private func enabledTrunks(for number: String, from divisions: [String]) -> [String] {
        func rank(_ route: OutboundRoute) -> Int {
            let isOwn = route.divisions.contains(where: divisions.contains)
            guard isOwn || route.divisions.isEmpty else { return 4 }
            let isForNumber = route.plans.contains { (try? plans[$0]?.matches(number)) == true }
            return (isForNumber ? 0 : 2) + (isOwn ? 0 : 1)
        }
        let routed = routes.map { (rank: rank($1), id: $0, trunks: $1.trunks) }
            .sorted { ($0.rank, $0.id) < ($1.rank, $1.id) }.flatMap(\.trunks)
        var seen: Set<String> = []
        return (routed + trunks.keys.sorted()).filter { trunks[$0]?.enabled == true && seen.insert($0).inserted }
    }
}
