/// The words with which shops, newsletter services, CRMs, help desks and directories mark rows. They are in lower case,
/// without accents and spaces.
enum MarkWords {
    // The words of headings.

    static let marketing = set(
        "marketing newsletter newsletters werbung promotions promotional subscription nieuwsbrief メルマガ")
    static let statuses = set("status statut estado stato situacao ステータス 状態 الحالة")
    /// These leave a heading's meaning as it is.
    static let fillers = marketing.union(statuses).union(
        set(
            """
            is has was be of from for to all any e flag bulk global hard account user member subscriber contact \
            customer lead record employee employment sign signin login credential de du del di do konto
            """))
    /// A column with one of these is filled only for the rows that it marks.
    static let details = set("time timestamp date datetime at on since reason utc am datum grund fecha le data op")
    /// Headings about channels that Tandem lacks, and about the time at which a row was compared with a registry.
    static let unrelated = set("fax faxes post postal letter track tracking check checked scrub scrubbed")
    private static let wordsOfChannels: [(words: String, channels: [WithdrawalMarks.Channel])] = [
        ("email emails mail mails mailing newsletter newsletters courriel correo nieuwsbrief", [.email]),
        ("sms text texts texting", [.sms, .whatsapp]), ("whatsapp", [.whatsapp]),
        ("call calls calling voice anruf anrufe", [.voice]), ("phone mobile telefon", [.voice, .sms, .whatsapp]),
    ]
    static let channels: [String: [WithdrawalMarks.Channel]] = wordsOfChannels.reduce(into: [:]) { all, row in
        for word in set(row.words) { all[word] = row.channels }
    }
    static let refusalStems = set(
        """
        unsub optout optedout revoked revocation withdrawn donot dnc blacklist blocklist denylist suppress abgemeldet \
        abmeld widerruf werbesperre werbeverbot desabonn desinscri disiscri descadastr afmeld uitschrijv 配信停止 \
        メール配信停止 メルマガ配信停止 購読解除 إلغاءالاشتراك
        """)
    static let refusals = refusalStems.union(
        set(
            """
            unsubscribe unsubscribed unsubscription donotallow donotcall donotemail donotcontact \
            blacklisted blocklisted suppressed suppression suppressions complained spam spamcomplaint \
            abmeldung abmeldedatum widerrufen widerspruch desabonne desinscrit baja afgemeld uitgeschreven \
            disiscritto disiscrizione descadastrado descadastro
            """))
    static let endings = set(
        """
        inactive disabled deactivated deactivation suspended suspension blocked banned deleted deletion archived \
        terminated deceased inaktiv deaktiviert gesperrt geloscht verstorben inactif desactive bloque \
        inactivo inactiva bloqueado bloqueada desactivado suspendido eliminado fallecido inattivo inattiva disattivato \
        disabilitato bloccato sospeso eliminato deceduto inativo inativa desativado suspenso excluido falecido \
        inactief gedeactiveerd uitgeschakeld geblokkeerd verwijderd overleden 無効 退会 退会済み 削除済み 利用停止 \
        غيرنشط محظور معطل محذوف
        """)
    /// “Block credential” is the heading of Microsoft 365.
    static let leaving = set("block termination leaving leaver left exit lastworkingday austritt austrittsdatum sortie")
    static let consents = set(
        """
        accepts accept consent consented consentgiven optin optedin subscribed permission allow allowed ok callable \
        contactable einwilligung zustimmung abonniert consentement abonne consentimiento suscrito consenso iscritto \
        consentimento inscrito toestemming aangemeld geabonneerd 同意 配信許可 الموافقة مشترك
        """)
    static let activity = set("active enabled aktiv aktiviert actif activo attivo abilitato ativo actief 有効 نشط")

    // The values of cells.

    static let active = set(
        """
        active enabled employed subscribed subscriber optin optedin granted given valid confirmed accepted allow \
        allowed aktiv angemeldet abonniert bestatigt erteilt actif abonne inscrit activo activa suscrito attivo attiva \
        abilitato iscritto ativo ativa inscrito actief aangemeld geabonneerd 有効 購読中 نشط مشترك
        """)
    static let nothing = set("never notset notblocked notsuppressed notunsubscribed")
    static let bounced = set("bounce bounced hardbounce hardbounced cleaned undeliverable")
    static let refused = bounced.union(
        set(
            """
            unsub unsubscribe unsubscribed optout optedout revoked withdrawn notsubscribed nonsubscribed \
            neversubscribed donotallow donotcontact donotcall donotemail dnc blacklisted blocklisted suppressed \
            complained spam junk abgemeldet widerrufen desabonne desinscrit baja afgemeld uitgeschreven ingetrokken \
            revocado disiscritto disiscritta revocato descadastrado descadastrada revogado 配信停止 購読解除 غيرمشترك
            """))
    static let ended = endings.union(
        set(
            """
            notactive left former offboarded deprovisioned removed cancelled canceled ausgetreten ausgeschieden \
            cancelado cancellato nonattivo uitdienst opgezegd 退職
            """))

    static func key(of cell: String) -> String { Folding.fold(cell).filter { $0.isLetter || $0.isNumber } }

    private static func set(_ list: String) -> Set<String> { Set(list.split(separator: " ").map(String.init)) }
}
