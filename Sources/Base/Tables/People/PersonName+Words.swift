/// The words around a name, in lower case and without periods. `web/src/shared/text/personName.ts` has the same.
extension PersonName {
    static let titles = set(
        """
        mr mrs ms miss mx dr prof sir dame rev herr frau med rer nat ing dipl dipl-ing mag mme mlle monsieur madame \
        sr sra srta dra sig dott dottssa dhr mevr drs ir
        """)
    /// They follow a comma, and belong to the name.
    static let suffixes = set("jr sr ii iii iv phd md mba esq msc bsc cpa rn dds")
    /// They begin a surname.
    static let particles = set("van von de der den del della di da dos du la le ten ter zu al el bin")
    /// A text with one of them names a company, a team or a job.
    static let businessWords = set(
        """
        & inc ltd llc llp plc corp co gmbh ag kg sarl srl bv team support sales service marketing billing accounts \
        ceo cfo cto manager director
        """)

    private static func set(_ words: String) -> Set<String> { Set(words.split(separator: " ").map(String.init)) }
}
