import AppCore
import Database

extension PhoneSetup {
    package static let storedData: [DataKind] = [
        .configured("prompt_audio").files("SELECT samples * 2 AS bytes FROM prompt_audio"),
        .configured("call_limit_defaults"),
    ]
}
