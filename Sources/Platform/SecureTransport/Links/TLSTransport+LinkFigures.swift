public import Cluster

extension TLSTransport {
    /// The counters since the start, in the form that the node reports.
    public var linkFigures: LinkFigures {
        let counted = self.figures.snapshot
        var metrics = LinkFigures()
        for (reason, count) in counted.refusals { metrics.refusals[reason.rawValue] = UInt64(clamping: count) }
        metrics.ups = UInt64(clamping: counted.linksUp)
        metrics.downs = UInt64(clamping: counted.linksDown)
        metrics.sendsRefused = UInt64(clamping: counted.sendsRefused)
        metrics.framesReceived = UInt64(clamping: counted.framesReceived)
        metrics.bytesSent = UInt64(clamping: counted.bytesSent)
        metrics.bytesReceived = UInt64(clamping: counted.bytesReceived)
        return metrics
    }
}
