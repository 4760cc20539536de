import AppCore
import Foundation

/// A document, picture, sound or video of a module or an appointment.
struct DevelopmentFile: APIModel {
    static let jobName = "performance.discardFile"

    let id: String
    let name: String
    let contentType: String
    let size: Int

    /// Looks at each file weekly, and deletes it once nothing refers to it.
    static func discardJob(_ services: Services) -> JobKind {
        JobKind(jobName, .atLeastOnce(attempts: 100)) { job in
            let store = DevelopmentFileStore(services)
            guard try await !store.isInUse(job.key) else { return .again(at: services.now + 7 * 86_400) }
            try await store.delete(job.key)
            try await services.files.delete(job.key)
            return .done
        }
    }

}
