import Foundation

/// One queue in its steady state: Erlang C, or Erlang A where callers give up.
package struct QueueModel {
    package struct Service: Sendable {
        /// The share of all contacts that are answered within the target time.
        package var level: Double
        package var averageWait: Double
        package var abandonRate: Double

        package init(level: Double, averageWait: Double, abandonRate: Double) {
            self.level = level
            self.averageWait = averageWait
            self.abandonRate = abandonRate
        }
    }

    private let rate: Double
    private let handleSeconds: Double
    private let patienceSeconds: Double?

    package init(perSecond rate: Double, handleSeconds: Double, patienceSeconds: Double? = nil) {
        self.rate = rate
        self.handleSeconds = max(1, handleSeconds)
        self.patienceSeconds = patienceSeconds
    }

    /// In erlangs.
    package var load: Double { rate * handleSeconds }

    /// Interpolates between whole numbers of servers.
    package func service(servers: Double, within seconds: Double) -> Service {
        let whole = max(0, Int(servers))
        let part = max(0, servers) - Double(max(0, Int(servers)))
        let low = service(whole, seconds)
        guard part > 0 else { return low }
        let high = service(whole + 1, seconds)
        func mix(_ path: KeyPath<Service, Double>) -> Double {
            (1 - part) * low[keyPath: path] + part * high[keyPath: path]
        }
        return Service(level: mix(\.level), averageWait: mix(\.averageWait), abandonRate: mix(\.abandonRate))
    }

    private func service(_ servers: Int, _ target: Double) -> Service {
        let count = Double(servers)
        let overloaded = Service(level: 0, averageWait: 1e6, abandonRate: 1)
        guard servers > 0 else { return overloaded }
        // The chance that all are busy if nobody could wait (Erlang B). Terms far below the load have no effect.
        var blocked = 1.0
        for server in min(servers, max(1, Int(min(load, count) - 10 * load.squareRoot() - 50)))...servers {
            blocked = load * blocked / (Double(server) + load * blocked)
        }
        let capacity = count / handleSeconds
        guard let patience = patienceSeconds else {
            guard count > load else { return overloaded }
            let waits = blocked / (1 - load / count * (1 - blocked))
            return Service(
                level: 1 - waits * exp((rate - capacity) * target), averageWait: waits / (capacity - rate),
                abandonRate: 0)
        }
        // The wait of a caller who would never give up has a density proportional to exp(exponent(wait)).
        func exponent(_ wait: Double) -> Double { rate * patience * (1 - exp(-wait / patience)) - capacity * wait }
        let peak = max(0, patience * log(rate / capacity))
        var end = peak + 1 / capacity
        while exponent(end) > exponent(peak) - 20 { end = peak + 2 * (end - peak) }
        let steps = 400
        let atOnce = (1 - blocked) * exp(-exponent(peak))
        var total = atOnce
        var answered = atOnce
        var inTime = atOnce
        var waited = 0.0
        for index in 0..<steps {
            let step = end / Double(steps)
            let wait = (Double(index) + 0.5) * step
            let share = blocked * capacity * exp(exponent(wait) - exponent(peak)) * step
            let stays = share * exp(-wait / patience)
            total = total + share
            answered = answered + stays
            waited = waited + stays * wait
            inTime += stays * min(1, max(0, (target - wait) / step + 0.5))
        }
        return Service(
            level: inTime / total, averageWait: answered > 0 ? waited / answered : 1e6,
            abandonRate: 1 - answered / total)
    }
}
