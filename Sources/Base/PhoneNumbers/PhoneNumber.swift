/// A phone number. ``PhoneReading`` reads one from input.
public struct PhoneNumber: Equatable, Sendable {
    /// The reason why a text is no usable number. The description follows the name of a field.
    public enum Failure: Error, Equatable, CustomStringConvertible {
        case withheld
        case notANumber
        case hasExtension
        case notNational
        case unknownCallingCode
        case impossible(callingCode: String)
        /// With the candidates in E.164.
        case ambiguous([String])
        case calculated
        case rounded
        case date
        case severalNumbers

        public var description: String {
            switch self {
            case .withheld: "stands for a withheld number"
            case .notANumber: "must be a phone number, as +4930123456"
            case .hasExtension: "must be a phone number without an extension"
            case .notNational:
                "must be a number in international form, as +4930123456, or a national number of the country that is "
                    + "set for the service line or the organization"
            case .unknownCallingCode: "does not start with a known country calling code"
            case .impossible(let code): "is not a possible number for the calling code +\(code)"
            case .ambiguous(let numbers):
                "is ambiguous without + and a country code: it could be \(numbers.joined(separator: " or "))"
            case .calculated: "is the result of a calculation: format the spreadsheet's column as text"
            case .rounded: "lost digits in a spreadsheet: format the column as text, and enter the number again"
            case .date: "is a date, not a phone number"
            case .severalNumbers: "has more than one phone number"
            }
        }
    }

    /// The number of digits, with the calling code.
    private static let lengths = 6...15
    /// From this length, digits that start with the country's own calling code more likely lack a + than a trunk
    /// prefix.
    private static let likelyInternationalLength = 12
    private static let zero = UInt8(ascii: "0")

    let plan: NumberingPlan
    let national: [UInt8]

    /// Returns whether there is a numbering plan for this ISO 3166-1 alpha-2 code.
    public static func supports(country: String) -> Bool { NumberingPlan.byCountry[country] != nil }

    /// Takes the first possible reading of a stored number. Replicas decide with it, so its results must never change.
    /// - Parameter country: where the number is dialled from. Without it, the number must start with + or 00.
    public init(_ text: String, country: String? = nil) throws(Failure) {
        try self.init(WrittenNumber(text), country: country)
    }

    init(_ written: WrittenNumber, country: String?) throws(Failure) {
        if written.hasPlus {
            self = try Self.international(written.digits)
        } else if let country, let plan = NumberingPlan.byCountry[country],
            let number = Self.dialled(written.digits, in: plan)
        {
            self = number
        } else if written.digits.starts(with: "00".utf8) {
            self = try Self.international(Array(written.digits.dropFirst(2)))
        } else {
            throw .notNational
        }
    }

    public static func == (left: Self, right: Self) -> Bool {
        left.plan.callingCode == right.plan.callingCode && left.national == right.national
    }

    /// The canonical form, as +4930123456.
    public var e164: String { text(national) }

    /// Without the +, as 49.
    public var callingCode: String { String(decoding: plan.callingCode, as: UTF8.self) }

    /// The ISO 3166 code of the country by whose plan it was read. Several countries can share a calling code.
    public var country: String { plan.country }

    /// The E.164 form before the country changed its numbering plan, if that affected this number.
    public var beforeRenumbering: String? { olderNational.map(text) }

    /// Every other string of + and digits that is this number with a trunk prefix, or in its older form.
    public var otherSpellings: [String] {
        var prefixes: [[UInt8]] = [[], [Self.zero]]
        if !prefixes.contains(plan.trunkPrefix) { prefixes.append(plan.trunkPrefix) }
        let forms: [[UInt8]] = [national, olderNational].compactMap(\.self)
        let candidates: [[UInt8]] = forms.flatMap { form in prefixes.map { $0 + form } }
        return candidates.dropFirst().filter { (try? Self.international(plan.callingCode + $0))?.national == national }
            .map(text)
    }

    private var olderNational: [UInt8]? { Renumbering.byCountry[plan.country]?.olderForm(of: national) }

    private func text(_ digits: [UInt8]) -> String { "+" + String(decoding: plan.callingCode + digits, as: UTF8.self) }

    /// Takes the first reading of a national number that passes a test.
    init?(_ plan: NumberingPlan, _ readings: [[UInt8]?], where isAccepted: ([UInt8]) -> Bool) {
        for case let reading? in readings {
            let digits = Renumbering.byCountry[plan.country]?.currentForm(of: reading) ?? reading
            guard Self.lengths.contains(plan.callingCode.count + digits.count), isAccepted(digits) else { continue }
            self.plan = plan
            national = digits
            return
        }
        return nil
    }

    static func international(_ digits: [UInt8]) throws(Failure) -> PhoneNumber {
        for length in 1...3 {
            guard let plan = NumberingPlan.byCallingCode[Array(digits.prefix(length))]?.first else { continue }
            let rest = Array(digits.dropFirst(length))
            // People write "(0)" also for countries that have no trunk prefix, or another one.
            let withoutZero = rest.first == zero ? Array(rest.dropFirst()) : nil
            let readings = [rest, plan.removingNationalPrefix(from: rest), withoutZero]
            if let number = PhoneNumber(plan, readings, where: plan.isInKnownRange) { return number }
            if let number = PhoneNumber(plan, readings, where: plan.isPossible) { return number }
            throw .impossible(callingCode: String(decoding: plan.callingCode, as: UTF8.self))
        }
        throw .unknownCallingCode
    }

    static func dialledAbroad(_ digits: [UInt8], from plan: NumberingPlan) -> PhoneNumber? {
        plan.internationalPrefix.prefixMatch(of: digits).flatMap { try? international(Array(digits[$0.end...])) }
    }

    private static func dialled(_ digits: [UInt8], in plan: NumberingPlan) -> PhoneNumber? {
        if let number = dialledAbroad(digits, from: plan) { return number }
        let isComplete = digits.count >= plan.shortestWithoutTrunkPrefix
        let withoutCode = digits.starts(with: plan.callingCode) ? Array(digits[plan.callingCode.count...]) : nil
        let bare: [[UInt8]?] =
            digits.count < likelyInternationalLength ? [digits, withoutCode] : [withoutCode, digits]
        let readings = [plan.removingNationalPrefix(from: digits)] + (isComplete ? bare : [])
        return PhoneNumber(plan, readings, where: plan.isInKnownRange)
    }
}
