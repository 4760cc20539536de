import Cluster
import ContactCentre
import Primitives
import Routing

extension APIServices {
    var auditExpiry: AuditExpiry {
        let periods = RetentionRoutes.periods(of: configurationCache.current.organization.document, self)
        return AuditExpiry(after: periods.journeys, at: now, system)
    }
}
