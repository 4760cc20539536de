import AppCore
import Foundation

/// An activity of an account that is failing.
struct ChannelFault: APIModel {
    let activity: ChannelHealth.Activity
    let reason: String
    let since: Date
}
