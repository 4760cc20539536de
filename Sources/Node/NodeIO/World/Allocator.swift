import Foundation

/// The settings of jemalloc, which only the programs link.
public enum Allocator {
    private typealias Control =
        @convention(c) (
            UnsafePointer<CChar>, UnsafeMutableRawPointer?, UnsafeMutablePointer<Int>?, UnsafeMutableRawPointer?, Int
        ) -> Int32

    /// Starts jemalloc's background threads. Otherwise only a thread that keeps allocating returns its freed pages.
    /// - Returns: false if the allocator cannot do that.
    public static func returnFreedMemoryInBackground() -> Bool {
        guard let symbol = dlsym(nil, "mallctl") else { return false }
        var isOn = true
        return unsafeBitCast(symbol, to: Control.self)("background_thread", nil, nil, &isOn, MemoryLayout<Bool>.size)
            == 0
    }
}
