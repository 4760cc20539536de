/// The unit in which a gateway counts a currency.
package struct GatewayUnit: Equatable, Sendable {
    private static let isoWhole = codes("BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF")
    private static let isoThousandths = codes("BHD IQD JOD KWD LYD OMR TND")
    private static let stripeWhole = codes("BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF")
    private static let stripeThousandths = codes("BHD JOD KWD OMR TND")

    /// The decimals with which an amount is written.
    package let decimals: Int
    /// The gateway's units for each last digit of a written amount.
    var scale = 1
    /// The gateway charges only multiples of this many units.
    var step = 1

    package static func iso(_ currency: String) -> Self {
        Self(decimals: isoWhole.contains(currency) ? 0 : isoThousandths.contains(currency) ? 3 : 2)
    }

    package static func stripe(_ currency: String) -> Self {
        if stripeWhole.contains(currency) { return Self(decimals: 0) }
        if stripeThousandths.contains(currency) { return Self(decimals: 3, step: 10) }
        return Self(decimals: 2, step: ["ISK", "UGX"].contains(currency) ? 100 : 1)
    }

    static func adyen(_ currency: String) -> Self {
        switch currency {
        case "CVE", "IDR": Self(decimals: 0)
        case "CLP", "ISK": Self(decimals: 0, scale: 100)
        default: iso(currency)
        }
    }

    static func checkout(_ currency: String) -> Self {
        if currency == "CLP" { return Self(decimals: 0, scale: 100) }
        return isoThousandths.contains(currency) ? Self(decimals: 3, step: 10) : iso(currency)
    }

    private static func codes(_ list: String) -> Set<String> { Set(list.split(separator: " ").map(String.init)) }
}
