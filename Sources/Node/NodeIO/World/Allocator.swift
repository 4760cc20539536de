public import Cluster
import Foundation

/// The settings of jemalloc, which only the programs link.
public enum Allocator {
    private typealias Control =
        @convention(c) (
            UnsafePointer<CChar>, UnsafeMutableRawPointer?, UnsafeMutablePointer<Int>?, UnsafeMutableRawPointer?, Int
        ) -> Int32

    private static let flushInterval = Duration.seconds(10)
    private static var control: Control? { dlsym(nil, "mallctl").map { unsafeBitCast($0, to: Control.self) } }

    /// Starts jemalloc's background threads. Otherwise only a thread that keeps allocating returns its freed pages.
    /// - Returns: false if the allocator cannot do that.
    public static func returnFreedMemoryInBackground() -> Bool {
        var isOn = true
        return control?("background_thread", nil, nil, &isOn, MemoryLayout<Bool>.size) == 0
    }

    /// Regularly empties the caches of a node's threads, until the task is cancelled.
    ///
    /// A quiet thread keeps the blocks that it freed last, and each of them can keep several pages in use.
    public static func flushThreadCaches(of world: NodeWorld) async {
        let flush: @Sendable () -> Void = { _ = control?("thread.tcache.flush", nil, nil, nil, 0) }
        while (try? await Task.sleep(for: flushInterval)) != nil {
            for loop in world.loops + [world.control] { loop.execute(flush) }
            world.snapshotStorage?.run { _ in flush() }
            flush()
        }
    }
}
