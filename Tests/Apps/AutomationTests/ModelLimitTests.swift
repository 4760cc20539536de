import AppCore
import JSONDocuments
import LanguageModels
import TandemSDK
import Testing

/// Pure checks: nothing here opens a connection.
struct ModelLimitTests {
    @Test(arguments: [
        ("https://api.openai.com/v1", "tts-1-hd", true), ("https://EU.api.openai.com/v1", "gpt-4o-mini-tts", true),
        ("https://api.openai.com/v1", "gpt-realtime-2.1-mini", true), ("https://speech.example/v1", "tts-1", false),
        ("https://api.openai.com.example/v1", "tts-1", false),
    ])
    func `a speech model that OpenAI has shut down is refused`(url: String, model: String, isRefused: Bool) throws {
        let document: JSONValue = [
            "name": "Speech", "url": .text(url), "speechModel": .text(model), "timeoutSeconds": .integer(5),
        ]
        let provider = try TandemJSON.decode(ModelProvider.self, from: document.encoded)
        #expect(provider.speechProblem?.pointer == (isRefused ? "/speechModel" : nil))
    }

    @Test(arguments: [
        ("Where is my parcel? ", 2_050, true), ("Where is my parcel? ", 5_000, false),
        ("荷物はどこにありますか。", 2_050, true), ("荷物はどこにありますか。", 5_500, false),
        ("--------------------", 1_200, false), ("Where is my parcel? ", 0, false),
    ])
    func `a prompt was cut if no model could read it in so few tokens`(sentence: String, read: Int, isCut: Bool) {
        let size = PromptSize(String(repeating: sentence, count: 1_000))
        let response: JSONValue = ["usage": ["prompt_tokens": .integer(Int64(read))]]
        #expect(((try? size.requireRead(by: response)) == nil) == isCut)
    }

    @Test func `expected words are keywords for a model that takes lists, and else a prompt`() {
        func fields(_ model: String) -> [String] {
            TranscriptionDialect(model: model).fields(model: model, language: "de", expected: ["Zelt", "<Größe>\nM"])
                .dropFirst().map { "\($0)=\($1)" }
        }
        #expect(fields("gpt-transcribe") == ["languages[]=de", "keywords[]=Zelt", "keywords[]=Größe M"])
        #expect(fields("whisper-base") == ["language=de", "prompt=Zelt, <Größe>\nM"])
    }
}
