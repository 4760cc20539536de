/// Compaction: a segment is reused once nothing in it is needed.
extension WriteAheadLog {
    /// Frees the oldest segments that no group needs, after rewriting the group states that are stored only there.
    /// - Returns: the number of segments freed. ``groupsPinning(oldest:)`` names the groups that hold the rest.
    public func compact() throws(LogError) -> Int {
        guard !isBroken else { throw .broken }
        var freed = 0
        while let oldest = older.first, pinning(oldest).isEmpty {
            let states = groups.filter { $0.value.stateSegment <= oldest.number && $0.value.stateSegment > 0 }
            let needed = states.keys.filter { groups[$0]?.state.isForgotten == false }.sorted()
            for slice in stride(from: 0, to: needed.count, by: 32) {
                try appendStates(of: Array(needed[slice..<min(slice + 32, needed.count)]))
            }
            if needed.isEmpty, older.count == 1, current.offset == LogLimits.page, let any = states.keys.min() {
                // Otherwise the log would end before the durable mark in the votes file.
                try appendStates(of: [any])
            }
            _ = try sync()
            try free(oldest)
            older.removeFirst()
            freed += 1
        }
        return freed
    }

    /// The groups whose entries keep the `count` oldest segments from being used again: those to snapshot next.
    public func groupsPinning(oldest count: Int) -> [UInt32] {
        Set(older.prefix(count).flatMap(pinning)).sorted()
    }

    /// Segments before the current one.
    public var olderSegments: Int { older.count }

    /// The highest entry of a group that is not needed any more.
    public func floor(of group: UInt32) -> UInt64 { groups[group]?.state.floor ?? 0 }

    private func pinning(_ segment: SegmentUse) -> [UInt32] {
        segment.highest.filter { group, index in
            guard let tail = groups[group], !tail.state.isForgotten else { return false }
            // Truncated entries pin nothing.
            return min(index, tail.terms.end.index) > tail.state.floor
        }.keys.sorted()
    }

    /// Switches to the next segment, so that later records share no file with the existing ones.
    /// - Returns: the previous segment, or nil if the next one is not ready.
    public func turnOver() throws(LogError) -> UInt32? {
        guard !isBroken else { throw .broken }
        guard !ready.isEmpty else { return nil }
        _ = try sync()
        let left = current.use.number
        try advance()
        return left
    }

    /// Deletes the unneeded segments instead of retaining them for reuse, and deletes the damaged files.
    /// - Returns: whether this segment and all earlier ones are gone.
    public func purge(through segment: UInt32) throws(LogError) -> Bool {
        _ = try compact()
        try LogError.onDisk { () throws(DiskError) in
            let damaged = try disk.list(LogPath.log).filter { $0.hasSuffix(LogPath.damaged) }
            for path in spares + damaged.map({ "\(LogPath.log)/\($0)" }) { try disk.remove(path) }
            try disk.syncDirectory(LogPath.log)
        }
        spares = []
        // A segment that is being prepared may be one of them, and is not fully zeroed yet.
        return building == nil && older.first.map { $0.number > segment } ?? true
    }

    private func free(_ segment: SegmentUse) throws(LogError) {
        try LogError.onDisk { () throws(DiskError) in
            let path = LogPath.segment(segment.number)
            if segment.isDamaged {
                try disk.rename(path, to: path + LogPath.damaged)
            } else if spares.count < settings.spareSegments {
                let spare = LogPath.spare(segment.number)
                try disk.rename(path, to: spare)
                spares.append(spare)
            } else {
                try disk.remove(path)
            }
            try disk.syncDirectory(LogPath.log)
        }
    }
}

extension WriteAheadLog {
    /// Rewrites the current states of these groups.
    func appendStates(of groups: [UInt32]) throws(LogError) {
        var plan = BatchPlan()
        for group in groups {
            guard let tail = self.groups[group] else { continue }
            plan.add(state: tail, of: group)
        }
        try append(plan)
    }
}
