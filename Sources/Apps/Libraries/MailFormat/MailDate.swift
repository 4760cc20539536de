import CGMime
import Foundation

/// Dates as RFC 5322 writes them.
package enum MailDate {
    /// Also accepts the obsolete and broken forms that GMime knows.
    package static func parse(_ text: String) -> Date? {
        guard let time = g_mime_utils_header_decode_date(text) else { return nil }
        defer { g_date_time_unref(time) }
        return Date(timeIntervalSince1970: TimeInterval(g_date_time_to_unix(time)))
    }

    package static func text(of date: Date) -> String {
        guard let time = g_date_time_new_from_unix_utc(gint64(date.timeIntervalSince1970)) else { return "" }
        defer { g_date_time_unref(time) }
        return GMimeLibrary.take(g_mime_utils_header_format_date(time)) ?? ""
    }
}
