import AppCore
import Database

extension Calls {
    package static let storedData: [DataKind] = [
        DataKind(
            "call-details", "Call details", "The numbers, times and results of calls.",
            period: .init(730, minimum: 1)
        ).expiring(ExpiryRule("call_details", heldBy: [.conversation(), .identifiers("numbers")]) { "began < \($0)" }),
        .callHistory.expiring(
            ExpiryRule("calls", heldBy: [.identifier("record->>'number'")]) {
                "started_at < \($0) AND conversation = ''"
            }),
        .working.tables("phone_requests", bound: "1 minute").tables("phone_exchange", bound: "One row")
            .tables("set_aside_files", bound: "7 days").tables(
                "voice_machines", bound: "One row for each voice machine"
            ).tables("callback_claims", bound: "1 hour"),
    ]
}
