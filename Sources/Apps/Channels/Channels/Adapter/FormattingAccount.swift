import TextAnalysis

/// An account whose channel has its own notation for formatting.
package protocol FormattingAccount: ChannelAccount {
    var markup: ChatMarkup { get }
}

extension ChatMarkup {
    init(for account: any ChannelAccount) {
        self = (account as? any FormattingAccount)?.markup ?? (account.mediaType == "email" ? .unchanged : .plain)
    }
}
