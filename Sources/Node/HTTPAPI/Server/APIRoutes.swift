import Routing

/// Every route of this version.
package enum APIRoutes {
    static let all: [Route] = {
        let parts: [[Route]] = [
            ConfigurationRoutes.skills.routes, ConfigurationRoutes.queues.routes, MemberRoutes.routes,
            QueueRoutes.routes, ScoreRoutes.routes, StatisticsRoutes.routes, ContinuityRoutes.routes,
            ActivityRoutes.routes,
            ConfigurationRoutes.agents.routes, [AgentRoutes.skills], ConfigurationRoutes.wrapUpCodes.routes,
            ConfigurationRoutes.groups.routes, ServiceLineRoutes.schedules.routes,
            ServiceLineRoutes.lines.routes,
            [ServiceLineRoutes.evaluation, ServiceLineRoutes.openings, ServiceLineRoutes.emergency],
            TreatmentRoutes.treatments.routes, WorktypeRoutes.worktypes.routes, WorktypeRoutes.workbins.routes,
            RuleRoutes(kind: .schema).routes, RuleRoutes(kind: .table).routes, TableRoutes.routes,
            TableFileRoutes.routes,
            EventTypeRoutes.types.routes,
            UtilizationRoutes.routes, OrganizationRoutes.routes,
            AgentRoutes.routes, DirectoryRoutes.routes,
            [ConversationListRoute.route], ConversationRoutes.routes,
            ConversationRoutes.routing + ConversationRoutes.consults + ConversationRoutes.participants,
            ConversationRoutes.explanations, [ConversationRoutes.secondMedium], ConversationRoutes.messages,
            CustomerRoutes.routes + CustomerRoutes.journeys + CustomerRoutes.rights, CallbackRoutes.routes,
            ConversationRoutes.names, CustomerRoutes.ofConversation, CustomerLinkRoutes.routes, [AuditRoutes.route],
            CustomerCardRoutes.routes, [CustomerHistoryRoute.route],
            LeaseRoutes.routes, [DeliveryRoute.route], FollowUpRoutes.routes,
            RedactionRoutes.routes, [CardMasking.route],
            ErasureParticipantRoutes.routes, LegalHoldRoutes.routes, RetentionRoutes.routes, CustomerIndexRoutes.routes,
            [CallbackRoutes.followUp],
            [WorkItemListRoute.route, WorkItemSummaryRoute.route],
            WorkItemRoutes.routes,
            ApplyRoutes.routes.map(\.offLoop),
            EventRoutes.routes, [StreamTicket.route, FeedRoute.route],
            ClusterRoutes.routes, [WhoAmIRoute.route, LockRoute.route], RightsChangeRoutes.routes,
            RevocationRoutes.routes,
            ShardRoutes.routes, PlacementRoutes.routes, JoinRoutes.routes, BackupRoutes.routes,
        ]
        return parts.flatMap(\.self).map(InterventionRoutes.audited).map(CardMasking.masked)
    }()

    /// The route table's summary of one route, for comparison with the OpenAPI document.
    package struct Summary: Sendable, Hashable {
        package let method: String
        package let template: String
        package let roles: [String]

        package init(method: String, template: String, roles: [String]) {
            self.method = method
            self.template = template
            self.roles = roles
        }
    }

    package static var summaries: [Summary] {
        all.map { Summary(method: $0.method, template: $0.template, roles: $0.roles.map(\.rawValue)) }
    }
}
