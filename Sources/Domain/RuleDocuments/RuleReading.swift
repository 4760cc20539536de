package import JSONDocuments
package import Primitives
package import Routing

/// Reads routing rules from the JSON of the API and of scenario files. The value must have passed its schema. An absent
/// member keeps its previous value.
package enum RuleReading {
    package static func media(_ value: JSONValue?) -> MediaType? { value?.text.flatMap { MediaType(name: $0) } }

    /// Seconds, to the microsecond.
    package static func span(_ value: JSONValue) -> TimeSpan? {
        value.number.map { TimeSpan(microseconds: Int64(($0 * 1_000_000).rounded())) }
    }

    /// Proficiency in tenths.
    static func level(_ value: JSONValue?) -> UInt8? {
        (value?.number).map { UInt8(clamping: Int(($0 * 10).rounded())) }
    }

    package static func held(_ value: JSONValue?) -> [HeldSkill] {
        (value?.list ?? []).map { item in
            HeldSkill(skill: item["skill"]?.text ?? "", level: level(item["proficiency"]) ?? 10)
        }
    }

    /// Reads a required skill.
    package static func request(_ item: JSONValue) -> SkillRequest {
        SkillRequest(
            skill: item["skill"]?.text ?? "", minimum: level(item["minimumProficiency"]),
            maximum: level(item["maximumProficiency"]), isSupplementary: item["supplementary"]?.flag ?? false)
    }

    package static func names(_ value: JSONValue?) -> [String] { (value?.list ?? []).compactMap(\.text) }

    /// Reads one value for each medium that the object names.
    package static func perMedia<Value>(_ value: JSONValue?, _ read: (JSONValue) -> Value?) -> [MediaType: Value] {
        var values: [MediaType: Value] = [:]
        for member in value?.members ?? [] where member.value != .null {
            if let media = MediaType(name: member.name), let read = read(member.value) { values[media] = read }
        }
        return values
    }

    package static func `case`<Case: RawRepresentable<String>>(_ value: JSONValue?) -> Case? {
        value?.text.flatMap { Case(rawValue: $0) }
    }

    // MARK: whole rules

    package static func utilization(_ value: JSONValue?) -> UtilizationRules {
        guard let value else { return UtilizationRules() }
        var rules = UtilizationRules(mode: `case`(value["mode"]), capacity: value["capacity"]?.integer.map { Int($0) })
        rules.media = perMedia(value["media"]) { item in
            UtilizationRules.Medium(
                maximum: item["maximum"]?.integer.map { Int($0) },
                mayBeInterruptedBy: item["mayBeInterruptedBy"].map {
                    MediaSet(names($0).compactMap { MediaType(name: $0) })
                }, weight: item["weight"]?.integer.map { Int($0) },
                reserveAfter: item["reserveAfterSeconds"].flatMap(span),
                afterContactWorkBlocksAll: item["afterContactWorkBlocks"]?.text.map { $0 == "all" })
        }
        for member in value["labels"]?.members ?? [] {
            rules.labels[member.name] = .init(
                maximum: member.value["maximum"]?.integer.map { Int($0) },
                weight: member.value["weight"]?.integer.map { Int($0) })
        }
        rules.countsDirectCalls = value["countsDirectCalls"]?.flag
        return rules
    }
}
