import AppCore
import JSONDocuments

struct WidgetDevice: APIModel {
    static let rules = [
        "app": FieldRule(.identifier, note: "The id of a mobile app of this deployment."),
        "token": FieldRule(
            .text(1...4_096),
            note:
                "The device token of APNs in hexadecimal, or FCM's installation ID or token."
        ),
    ]

    let app: String
    let platform: MobileApp.Platform
    let token: String

    func problems() -> [FieldProblem] {
        // An APNs token becomes part of a URL.
        let isValid = platform != .apns || token.wholeMatch(of: /([0-9A-Fa-f]{2}){1,200}/) != nil
        return isValid ? [] : [FieldProblem("/token", "must be the device token's bytes in hexadecimal")]
    }
}

/// Registers the devices of customers' apps. The app chooses a registration's random id, which is also the right to
/// delete it, so that signing out works after the session's token has expired.
struct DeviceRoutes: Sendable {
    let apps: ConfigurationStore<MobileApp>
    let visitors: Visitors

    var routes: [Route] {
        [
            Route(
                .put, "/widget/devices/{device}", "Notify this device of replies", access: visitors.visitor,
                handler: register),
            Route(
                .delete, "/widget/deployments/{id}/devices/{device}", "Stop notifying a device", access: visitors.site
            ) { call, _ in
                try await DeviceStore(database: call.services.database).delete(id: Self.id(in: call))
                return NoContent()
            },
        ]
    }

    @Sendable private func register(_ call: Call, _ visitor: Visitor, _ device: WidgetDevice) async throws -> NoContent
    {
        let id = try Self.id(in: call)
        let services = call.services
        guard let app = try await apps.document(device.app), app.deployment == visitor.session.deployment else {
            throw Problem.invalid("/app", "names no mobile app of this deployment")
        }
        guard app.service(for: device.platform) != nil else {
            throw Problem.invalid("/platform", "has no credentials in the mobile app '\(device.app)'")
        }
        try await services.database.transaction {
            try await DeviceStore(database: $0).save(id, device, in: visitor.session, now: services.now)
        }
        return NoContent()
    }

    private static func id(in call: Call) throws -> String {
        guard call["device"].wholeMatch(of: /[A-Za-z0-9_\-]{22,64}/) != nil else {
            throw Problem.malformed("A device's id must be 22 to 64 random letters, digits, '-' or '_'.")
        }
        return call["device"]
    }
}
