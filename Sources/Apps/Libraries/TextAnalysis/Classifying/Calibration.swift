import Foundation

/// Turns the scores of the classes into probabilities: a softmax with one more, constant score for "none of these".
struct Calibration: Sendable {
    /// The scores of an example that the model was not trained on.
    struct Sample {
        let scores: [Float]
        /// Beyond the scores for "none of these".
        let label: Int
    }

    private var temperature = 0.18
    private var noneScore = -0.3

    /// Maximizes the samples' likelihood on a grid. A prior keeps a few samples from moving it far from the defaults.
    init(fitting samples: [Sample]) {
        let prior = self
        // Low scores hardly change the sum.
        let short: [(top: [Float], own: Float?)] = samples.map {
            (Array($0.scores.sorted(by: >).prefix(6)), $0.label < $0.scores.count ? $0.scores[$0.label] : nil)
        }
        var least = Double.infinity
        for temperature in stride(from: 0.1, through: 0.36, by: 0.02) {
            let sums: [Double] = short.map { $0.top.reduce(0) { $0 + exp(Double($1) / temperature) } }
            for none in stride(from: -0.8, through: 0.1, by: 0.05) {
                var loss = pow((temperature - prior.temperature) / 0.02, 2) + pow((none - prior.noneScore) / 0.05, 2)
                let rest = exp(none / temperature)
                for (sample, sum) in zip(short, sums) {
                    loss += log(sum + rest) - (sample.own.map(Double.init) ?? none) / temperature
                }
                if loss < least {
                    least = loss
                    self.temperature = temperature
                    noneScore = none
                }
            }
        }
    }

    /// The probabilities sum to less than one. The rest is that of "none of these".
    func probabilities(of scores: [Float]) -> [Double] {
        let weights = scores.map { exp(Double($0) / temperature) }
        let sum = weights.reduce(exp(noneScore / temperature), +)
        return weights.map { $0 / sum }
    }
}
