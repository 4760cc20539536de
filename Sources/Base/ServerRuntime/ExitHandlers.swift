import Glibc

/// The functions that libraries run when the process exits.
///
/// They free state that other threads may still use. For example, a health check's login to PostgreSQL cannot be
/// cancelled, and crashes once OpenSSL has cleaned up.
package enum ExitHandlers {
    /// Makes the exit skip all that are registered so far. It keeps its status, and still writes buffered output.
    package static func skip() {
        on_exit(
            { status, _ in
                fflush(nil)
                _exit(status)
            }, nil)
    }
}
