/** The counters of a connection at one moment. */
export interface Sample {
  received: number;
  lost: number;
  jitterMs: number;
  roundTripMs: number;
}

export interface Quality {
  grade: "good" | "fair" | "poor";
  lossPercent: number;
  jitterMs: number;
  roundTripMs: number;
}

/** The values from which a call is fair or poor. ITU-T G.114 recommends at most 150 ms for each direction. */
const limits = {
  fair: { lossPercent: 1, jitterMs: 30, roundTripMs: 300 },
  poor: { lossPercent: 5, jitterMs: 60, roundTripMs: 600 },
};

type Statistic = Partial<RTCInboundRtpStreamStats & RTCIceCandidatePairStats>;

/** Reads the result of `RTCPeerConnection.getStats`, whose times are in seconds. */
export function sampleOf(report: Pick<RTCStatsReport, "forEach">): Sample {
  const sample = { received: 0, lost: 0, jitterMs: 0, roundTripMs: 0 };
  report.forEach((each: Statistic) => {
    if (each.type === "inbound-rtp") {
      sample.received = each.packetsReceived ?? 0;
      sample.lost = each.packetsLost ?? 0;
      sample.jitterMs = (each.jitter ?? 0) * 1000;
    } else if (each.type === "candidate-pair" && each.nominated) {
      sample.roundTripMs = (each.currentRoundTripTime ?? 0) * 1000;
    }
  });
  return sample;
}

/** Grades the time between two samples by its worst measure. */
export function qualityBetween(before: Sample, now: Sample): Quality {
  // Late packets lower the count of lost ones, and a new connection starts both counts again.
  const lost = Math.max(0, now.lost - before.lost);
  const received = Math.max(0, now.received - before.received);
  const lossPercent = lost > 0 ? (100 * lost) / (lost + received) : 0;
  const { jitterMs, roundTripMs } = now;
  const reaches = (limit: typeof limits.fair) =>
    lossPercent >= limit.lossPercent || jitterMs >= limit.jitterMs || roundTripMs >= limit.roundTripMs;
  return {
    grade: reaches(limits.poor) ? "poor" : reaches(limits.fair) ? "fair" : "good",
    lossPercent,
    jitterMs,
    roundTripMs,
  };
}
