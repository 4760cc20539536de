internal import JSONDocuments
import PhoneNumbers

extension APIAnswer {
    /// Adds to `customerWarnings` each ambiguous number of the request that was read as a national one. Only the
    /// result is stored, so later reads cannot repeat the warning.
    func warningOfAssumedNumbers(in request: APIRequest, country: String?) -> APIAnswer {
        let body = request.body
        let listed = (body["phones"]?.list ?? []).enumerated().map { ("/phones/\($0.offset)", Optional($0.element)) }
        let single = [
            ("/customer/phone", body["customer"]?["phone"]), ("/number", body["number"]),
            ("/external", body["external"]),
        ]
        let warnings = (single + listed).compactMap { pointer, value -> JSONValue? in
            guard let text = value?.text, case .ambiguous(let readings) = PhoneReading(text, country: country),
                readings.count > 1, let taken = PhoneReading(inRequest: text, country: country).number
            else { return nil }
            let others = readings.filter { $0 != taken }.map(\.e164).joined(separator: " or ")
            return [
                "pointer": .text(pointer), "detail": .text("was read as \(taken.e164), but could be \(others)"),
            ]
        }
        guard !warnings.isEmpty, let shown = json else { return self }
        var answer = self
        answer.content = .json(
            shown.setting("customerWarnings", to: .list((shown["customerWarnings"]?.list ?? []) + warnings)))
        return answer
    }
}
