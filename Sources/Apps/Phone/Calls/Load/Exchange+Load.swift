import Alerts
import AppCore
import Asterisk
import CallControl
import Foundation
import PhoneSetup

/// The refusal of new calls on a busy machine.
extension Exchange {
    struct Load {
        var admission: CallAdmission
        var refusals: [CallAdmission.Reason: Int] = [:]
        /// The last time when the machine was too busy for a call, and why.
        var lastBusy: (time: ContinuousClock.Instant, reason: CallAdmission.Reason)?

        init(_ settings: Settings.Voice) {
            admission = CallAdmission(
                limit: settings.maximumCalls ?? max(Exchange.callLimit, settings.partyLimit),
                followsLoad: settings.refusesWhenBusy)
        }
    }

    static let busyText = "The phone system is too busy for another call. Try again in a moment."
    private static let measuringInterval = Duration.seconds(1)
    /// Without calls, the measurements serve only the metrics and the first burst.
    private static let idleInterval = Duration.seconds(5)
    /// The alert ends this long after the machine was last busy.
    private static let busyAlertTime = Duration.seconds(60)

    func measureLoad() async {
        var meter = ProcessorMeter(pidFile: folder.path(.run, "asterisk.pid"))
        var measuredAt: ContinuousClock.Instant?
        await services.scheduler.loop("voice load", every: Self.measuringInterval).run {
            let isIdle = directory.withLock(\.calls.isEmpty)
            if isIdle, let measuredAt, .now < measuredAt + Self.idleInterval { return }
            measuredAt = .now
            var sample = meter.read(now: .now)
            sample.speechBacklog = speaker.backlog
            directory.withLock { all in load.withLock { $0.admission.take(sample, calls: all.calls.count, now: .now) } }
            updateLoad()
        }
    }

    /// Counts a call that is about to start, or returns false if the machine is too busy for it. The caller holds the
    /// directory's lock, so that each call of a burst sees all earlier ones.
    func admits(_ stored: StoredCall, isExempt: Bool, among all: Directory) -> Bool {
        load.withLock { load in
            // The dialer has asked `acceptsCalls`, and has already spent the contact's attempt.
            if let reason = load.admission.reason, !isExempt, reason == .limit || stored.campaign == nil {
                load.refusals[reason, default: 0] += 1
                return false
            }
            load.admission.update(calls: all.calls.count + 1, started: 1, now: .now)
            return true
        }
    }

    /// Throws if the machine is too busy for a user's call, before a conversation is created for it.
    func requireCapacity() throws {
        try load.withLock { load in
            guard let reason = load.admission.reason else { return }
            load.refusals[reason, default: 0] += 1
            throw Problem.unavailable(Self.busyText)
        }
    }

    /// Tells the user of a desk phone why its call gets 503, unless another machine takes the call.
    func explainRefusal(of call: CallState) {
        guard let user = call.customer.user, call.customer.channel != nil, isBusy, machines.acceptingPeers.isEmpty
        else { return }
        refreshPhone(of: user, notice: Self.busyText)
    }

    var isBusy: Bool { load.withLock { $0.admission.reason != nil } }

    /// Decides anew after a change of the calls, and reports the result to the other machines.
    func updateLoad() {
        directory.withLock { all in
            load.withLock { load in
                load.admission.update(calls: all.calls.count, now: .now)
                if let reason = load.admission.reason { load.lastBusy = (.now, reason) }
            }
        }
        machines.update { $0.status.isBusy = isBusy }
    }

    /// These always pass: an emergency call, the call back to the person at its location, and the second call of a
    /// desk phone, with which its user consults or transfers.
    func isExempt(_ call: CallState) -> Bool {
        if call.guest?.emergency != nil { return true }
        guard let user = call.customer.user else {
            return call.direction == .direct && plans.latest.isEmergencyCallerID(call.ownNumber)
        }
        guard call.customer.channel != nil else { return false }
        return !sessions(ofUser: user).isEmpty || machines.others.withLock { $0.directory.users[user] != nil }
    }

    var loadAlert: Alert? {
        guard let (time, reason) = load.withLock(\.lastBusy), .now < time + Self.busyAlertTime else { return nil }
        let cause =
            switch reason {
            case .limit: "It carries as many calls as voice.maximumCalls or its media ports allow."
            case .lateness: "Asterisk waits too long for a processor."
            case .throttling: "Its programs reach the processor limit of their control group."
            case .speech: "Prompts wait too long to be synthesised."
            case .processor: "Its processors are nearly full."
            }
        return Alert(
            key: "voice/busy", severity: machines.acceptingPeers.isEmpty ? .critical : .warning,
            title: "New calls are refused",
            detail: "The machine was too busy within the last minute. \(cause) Add processors or a voice machine.",
            link: "/admin/telephony", audience: .permission(.readTelephony, division: nil))
    }

    var loadMetrics: [MetricFamily] {
        let load = load.withLock { $0 }
        var busy = MetricFamily("tandem_apps_calls_busy", "Whether new calls are refused, by reason.")
        var refused = MetricFamily("tandem_apps_calls_refused_total", "Calls refused by a busy machine, by reason.")
        for reason in CallAdmission.Reason.allCases {
            busy.add(load.admission.reason == reason ? 1 : 0, ["reason": reason.rawValue])
            refused.add(load.refusals[reason] ?? 0, ["reason": reason.rawValue])
        }
        var use = MetricFamily("tandem_apps_calls_processor_percent", "Use of the processors that carry calls.")
        use.add(Int(100 * load.admission.recent(\.use)), [:])
        var lateness = MetricFamily(
            "tandem_apps_asterisk_lateness_microseconds", "Mean wait of Asterisk's threads for a processor.")
        lateness.add(Int(1e6 * load.admission.recent(\.lateness)), [:])
        var lost = MetricFamily(
            "tandem_apps_recording_lost_seconds_total", "Audio that recordings have lost on an overloaded machine.")
        lost.add(Int(recordings.loss.seconds.rounded()), [:])
        return [busy, refused, use, lateness, lost]
    }
}
