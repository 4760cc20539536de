/// A moment on a wall clock, in no zone: whole seconds since 1970-01-01 00:00 in the proleptic Gregorian calendar.
public struct CivilTime: Sendable, Hashable, Comparable {
    public static let dayLength: Int64 = 86_400

    public var seconds: Int64

    public init(seconds: Int64) { self.seconds = seconds }

    public init(day: Int64, second: Int64 = 0) { seconds = day * Self.dayLength + second }

    /// Returns nil for a date that does not exist, such as the 31st of a short month.
    public init?(year: Int64, month: Int64, day: Int64, second: Int64 = 0) {
        // Eras of 400 years that begin in March, so that the leap day ends a year.
        let (shiftedYear, shiftedMonth) = (month <= 2 ? year - 1 : year, (month + 9) % 12)
        let era = (shiftedYear >= 0 ? shiftedYear : shiftedYear - 399) / 400
        let yearOfEra = shiftedYear - era * 400
        let dayOfYear = (153 * shiftedMonth + 2) / 5 + day - 1
        let dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear
        self.init(day: era * 146_097 + dayOfEra - 719_468, second: second)
        guard self.date == (year, month, day), (0..<Self.dayLength).contains(second) else { return nil }
    }

    /// Days since 1970-01-01.
    public var day: Int64 { (seconds - secondOfDay) / Self.dayLength }

    public var secondOfDay: Int64 { ((seconds % Self.dayLength) + Self.dayLength) % Self.dayLength }

    public var date: (year: Int64, month: Int64, day: Int64) {
        let shifted = day + 719_468
        let era = (shifted >= 0 ? shifted : shifted - 146_096) / 146_097
        let dayOfEra = shifted - era * 146_097
        let yearOfEra = (dayOfEra - dayOfEra / 1_460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let month = (5 * dayOfYear + 2) / 153
        return (
            era * 400 + yearOfEra + (month >= 10 ? 1 : 0), month < 10 ? month + 3 : month - 9,
            dayOfYear - (153 * month + 2) / 5 + 1
        )
    }

    public static func < (left: CivilTime, right: CivilTime) -> Bool { left.seconds < right.seconds }
}
