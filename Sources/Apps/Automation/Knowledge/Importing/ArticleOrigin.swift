import Primitives

/// The section of a file or a web page from which an article came, as it was last imported.
package struct ArticleOrigin: Codable, Equatable {
    package enum Update: Equatable {
        case keep
        /// Saves the section's text in the article's present state, which may change nothing.
        case refresh
        case publish, draft
        /// Adds the text as a draft above an author's version, which stays in use.
        case propose
    }

    /// The newest version of an article.
    package struct Version {
        let digest: String
        let isDraft: Bool
        let isWithdrawn: Bool

        package init(digest: String, isDraft: Bool = false, isWithdrawn: Bool = false) {
            self.digest = digest
            self.isDraft = isDraft
            self.isWithdrawn = isWithdrawn
        }
    }

    let section: String
    let article: String
    package var digest: String
    package var wasPublished = false
    /// Whether the last text was only proposed.
    package var isProposed = false
    /// Whether the article was withdrawn because its section had gone.
    package var isGone = false

    package init(section: String, article: String, digest: String) {
        self.section = section
        self.article = article
        self.digest = digest
    }

    static func digest(of text: String...) -> String { String(StableHash.of(text.joined(separator: "\n")), radix: 36) }

    /// Decides what the section's present text does to the article. An author's text and withdrawal both stand.
    /// - Parameter stored: nil for a new section, whose `digest` is empty, or if an author has deleted the article.
    package func update(to new: String, stored: Version?, publishes: Bool) -> Update {
        let isChanged = new != digest
        guard let stored else { return !isChanged ? .keep : !publishes ? .draft : digest.isEmpty ? .publish : .propose }
        let isEdited = stored.digest != new && stored.digest != digest || isProposed && (stored.isDraft || isGone)
        if stored.isWithdrawn, !isGone { return isEdited ? .keep : .refresh }
        if isEdited { return isChanged || stored.isWithdrawn ? .propose : .keep }
        if stored.digest != new || stored.isWithdrawn { return publishes ? .publish : .draft }
        return publishes && !wasPublished ? .publish : .refresh
    }
}
