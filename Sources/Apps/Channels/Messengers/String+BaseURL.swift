extension String {
    var withoutFinalSlash: String { hasSuffix("/") ? String(dropLast()) : self }
}
