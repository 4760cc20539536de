import Foundation

/// A day's total as a product of factors, spread over the day by its weekday's profile.
///
/// The factors are the weekday and the recent level, and optionally the day of the month and a preceding closure.
struct SeasonalModel {
    /// In days. The level follows the last weeks, and fades towards the long-term mean.
    private static let levelHalfLife = 10.0
    private static let fadeHalfLife = 60.0
    private static let profileHalfLife = 42.0
    /// An effect counts as if this many further days had shown none.
    private static let caution = 1.0
    private static let rounds = 4

    private let history: [DemandDay]
    /// The dates that usually have contacts, but are known to have none or have no data.
    private let closures: Set<LocalDate>
    private let usesCalendar: Bool
    private var weekdays = [Double](repeating: 0, count: 7)
    /// By ``monthPosition(of:)``.
    private var positions = [Double](repeating: 0, count: 31)
    private var afterClosure = 0.0
    private var level = 0.0
    private var profiles: [[Double]] = []

    /// - Parameter history: ordinary days, oldest first.
    init(_ all: [DemandDay], closures: Set<LocalDate>, usesCalendar: Bool) {
        let open = Set(
            (0..<7).filter { weekday in all.filter { $0.date.weekday == weekday }.map(\.total).median ?? 0 > 0 })
        history = all.filter { open.contains($0.date.weekday) && $0.total > 0 }
        self.closures = closures.filter { open.contains($0.weekday) }
        self.usesCalendar = usesCalendar
        profiles = (0..<7).map { open.contains($0) ? profile(of: $0) : [] }
        let logs = history.map { log($0.total) }
        let places = history.map { Self.monthPosition(of: $0.date) }
        let follows = history.map { followsClosure($0.date) }
        var drift = [Double](repeating: 0, count: history.count)
        func rest(_ day: Int) -> Double {
            logs[day] - weekdays[history[day].date.weekday] - positions[places[day]] - (follows[day] ? afterClosure : 0)
        }
        func mean(caution: Double, _ weight: (Int) -> Double, _ value: (Int) -> Double) -> Double {
            var sum = 0.0
            var total = caution
            for day in history.indices {
                let weight = weight(day)
                guard weight > 0 else { continue }
                sum += weight * value(day)
                total += weight
            }
            return total > 0 ? sum / total : 0
        }
        for _ in 0..<Self.rounds {
            weekdays = (0..<7).map { weekday in
                mean(
                    caution: 0, { history[$0].date.weekday == weekday ? 1 : 0 },
                    { rest($0) - drift[$0] + weekdays[weekday] })
            }
            guard usesCalendar else { break }
            // The slow drift is taken out, so that a busy month does not pass for an effect of its dates.
            drift = history.map { day in mean(caution: 0, { abs(history[$0].date - day.date) <= 15 ? 1 : 0 }, rest) }
            afterClosure = mean(caution: Self.caution, { follows[$0] ? 1 : 0 }, { rest($0) - drift[$0] + afterClosure })
            positions = positions.indices.map { position in
                mean(
                    caution: Self.caution, { max(0, 1 - 0.5 * Double(abs(places[$0] - position))) },
                    { rest($0) - drift[$0] + positions[places[$0]] })
            }
        }
        level = mean(caution: Self.caution, { weight(of: history[$0], halfLife: Self.levelHalfLife) }, rest)
    }

    func offered(on date: LocalDate) -> [Double] {
        guard let last = history.last, !profiles[date.weekday].isEmpty else { return DemandDay(date).offered }
        let effects = positions[Self.monthPosition(of: date)] + (followsClosure(date) ? afterClosure : 0)
        let total = exp(
            weekdays[date.weekday] + effects + level * pow(0.5, Double(date - last.date) / Self.fadeHalfLife))
        return profiles[date.weekday].map { $0 * total }
    }

    /// The first of a month is 15, and the last day of the previous month is 14.
    private static func monthPosition(of date: LocalDate) -> Int {
        let day = date.dayOfMonth
        return day <= 16 ? 14 + day : max(0, 15 - ((1...15).first { (date + $0).dayOfMonth == 1 } ?? 15))
    }

    private func followsClosure(_ date: LocalDate) -> Bool {
        let previous = (1...7).lazy.map { date - $0 }.first { !profiles[$0.weekday].isEmpty }
        return usesCalendar && previous.map(closures.contains) == true
    }

    private func weight(of day: DemandDay, halfLife: Double) -> Double {
        pow(0.5, Double((history.last?.date ?? day.date) - day.date) / halfLife)
    }

    /// All days give the fine shape, and the weekday's own days the broad differences from it.
    private func profile(of weekday: Int) -> [Double] {
        func mean(_ days: [DemandDay]) -> [Double] {
            days.map { (weight(of: $0, halfLife: Self.profileHalfLife), $0.offered) }.weightedMean
        }
        let all = mean(history)
        let own = mean(history.filter { $0.date.weekday == weekday })
        let shape = all.indices.map { quarter in
            let near = max(0, quarter - 2)...min(all.count - 1, quarter + 2)
            return own[quarter] > 0 ? all[quarter] * own[near].sum / all[near].filter { $0 > 0 }.sum : 0
        }
        let total = shape.sum
        return shape.map { total > 0 ? $0 / total : 0 }
    }
}
