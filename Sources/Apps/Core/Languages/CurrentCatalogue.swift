import AppCore
import Foundation
import Localization
import Synchronization

/// The shipped translations with the overrides that this instance has last read.
final class CurrentCatalogue: Sendable {
    private struct Snapshot {
        var catalogue = TextCatalogue.shipped
        var skills: [LanguageTag: CustomerLanguage.Preference] = [:]
        /// The start of the read, so that a slow one cannot replace a later one.
        var readAt = ContinuousClock.now
    }

    /// Bounds staleness if a signal is lost.
    private static let interval = Duration.seconds(60)

    private let snapshot = Mutex(Snapshot())

    var catalogue: TextCatalogue { snapshot.withLock(\.catalogue) }
    var skills: [LanguageTag: CustomerLanguage.Preference] { snapshot.withLock(\.skills) }

    func follow(_ store: ConfigurationStore<CustomerLanguage>, _ services: Services) async {
        await services.scheduler.loop("customer texts", every: Self.interval)
            .woken(by: ConfigurationStore<CustomerLanguage>.topic, on: services.hub)
            .run { await refresh(from: store, services) }
    }

    /// Keeps the earlier overrides if the database is unavailable.
    func refresh(from store: ConfigurationStore<CustomerLanguage>, _ services: Services) async {
        var read = Snapshot()
        do {
            for (id, language) in try await store.readableDocuments(in: services.database) {
                guard let tag = LanguageTag(id) else { continue }
                read.catalogue.overrides[tag] = language.phrasings
                read.skills[tag] = language.preference
            }
            snapshot.withLock { [read] in if $0.readAt <= read.readAt { $0 = read } }
        } catch {
            if !Task.isCancelled { services.failures.report("the overrides of customers' texts cannot be read", error) }
        }
    }
}

extension Services {
    /// The texts for customers, with the administrators' overrides. It does not use the database.
    package var catalogue: TextCatalogue { providers(of: CurrentCatalogue.self).first?.catalogue ?? .shipped }

    var languageSkills: [LanguageTag: CustomerLanguage.Preference] {
        providers(of: CurrentCatalogue.self).first?.skills ?? [:]
    }
}
