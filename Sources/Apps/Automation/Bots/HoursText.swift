import AppCore
import BusinessHours
import Foundation
import Languages
import Localization

/// Puts the organization's opening hours of the next seven days into words, with its holidays.
struct HoursText {
    /// The variable of a bot's templates.
    static let variable = "openingHours"
    private static let dayCount = 7

    private let catalogue: TextCatalogue
    private let language: LanguageTag
    private var calendar = Calendar(identifier: .gregorian)

    init(zone: TimeZone, language: LanguageTag, _ catalogue: TextCatalogue) {
        self.catalogue = catalogue
        self.language = language
        calendar.timeZone = zone
        calendar.locale = Locale(identifier: language.text)
    }

    /// Returns nil if none of the bot's texts uses the variable.
    static func read(for bot: Bot, now: Date, customerZone: TimeZone, _ services: Services) async throws -> String? {
        guard try bot.intents.jsonText().contains(variable) else { return nil }
        let zone = try await services.timeZone()
        let words = HoursText(zone: zone, language: bot.tag ?? .english, services.catalogue)
        let days = words.days(from: now)
        let window = (days.first?.lowerBound ?? now)..<(days.last?.upperBound ?? now)
        let open = try await BusinessHours(services.cluster.client(forChannel: Bots.name)).openPeriods(in: window)
        let isElsewhere = zone.secondsFromGMT(for: now) != customerZone.secondsFromGMT(for: now)
        return words.text(of: open ?? [window], on: days, namesZone: isElsewhere)
    }

    private func days(from now: Date) -> [Range<Date>] {
        let starts = (0...Self.dayCount).compactMap { calendar.date(byAdding: .day, value: $0, to: now) }
            .map(calendar.startOfDay)
        return zip(starts, starts.dropFirst()).map { $0..<$1 }
    }

    private func text(of open: [Range<Date>], on days: [Range<Date>], namesZone: Bool) -> String {
        let parts = days.map { day in open.filter(day.overlaps).map { $0.clamped(to: day) } }
        guard parts != days.map({ [$0] }) else { return say(CustomerText("We are open around the clock.")) }
        var runs: [(first: String, last: String, hours: String)] = []
        for (day, periods) in zip(days, parts) {
            let name = calendar.standaloneWeekdaySymbols[calendar.component(.weekday, from: day.lowerBound) - 1]
            let times = periods.map { span(clock($0.lowerBound, on: day), clock($0.upperBound, on: day)) }
            let hours = times.isEmpty ? say(CustomerText("closed")) : times.joined(separator: ", ")
            if runs.last?.hours == hours { runs[runs.count - 1].last = name } else { runs.append((name, name, hours)) }
        }
        let lines = runs.map { "\($0.first == $0.last ? $0.first : span($0.first, $0.last)): \($0.hours)." }
        let zone = namesZone ? calendar.timeZone.localizedName(for: .generic, locale: calendar.locale) : nil
        let heading = say(CustomerText("Our opening hours in the next seven days:"))
        return ([heading] + lines + [zone.map { "(\($0))" }].compactMap(\.self)).joined(separator: "\n")
    }

    private func clock(_ time: Date, on day: Range<Date>) -> String {
        let hour = time == day.upperBound ? 24 : calendar.component(.hour, from: time)
        return String(format: "%02d:%02d", hour, time == day.upperBound ? 0 : calendar.component(.minute, from: time))
    }

    private func span(_ first: String, _ last: String) -> String {
        say(CustomerText("{first} to {last}", ["first": first, "last": last]))
    }

    private func say(_ text: CustomerText) -> String { catalogue.text(text, in: language) }
}
