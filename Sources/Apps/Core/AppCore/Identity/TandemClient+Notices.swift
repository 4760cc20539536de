import TandemSDK

extension TandemClient {
    /// Posts a system message. Does nothing if the conversation has ended, or if the key was used for another text.
    package func postOnce(_ text: String, in conversation: String, key: String) async throws {
        do {
            try await postMessage(NewMessage(text, from: "system"), in: conversation, key: key)
        } catch let error as TandemError where error.status == 409 || error.status == 422 {
            return
        }
    }
}
