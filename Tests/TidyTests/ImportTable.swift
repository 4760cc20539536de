/// Which target may import what (docs/ARCHITECTURE.md, "One picture").
///
/// A target imports only rows below its own; inside a row only the imports in `edgesInARow` are
/// allowed. A new target, or a new import, is entered here first: that is the moment to ask whether it belongs.
enum ImportTable {
    struct Row {
        /// 0 base, 1 pure, 2 application, 3 transport, 4 adapters and clients of the API, 5 the whole node, 6 executables;
        /// 7 the core of the applications, 8 to 17 their features, 18 the list of those, 19 their executable.
        let height: Int
        let imports: Set<String>

        init(_ height: Int, _ imports: String) {
            self.height = height
            self.imports = Set(imports.split(separator: " ").map(String.init))
        }
    }

    private static let feature =
        "AppCore CardNumbers Database JSONDocuments Languages Localization TandemSDK Foundation Synchronization"
    private static let adapter = feature + " Channels Cryptography Hummingbird MessageStore"

    static let rows: [String: Row] = [
        "Primitives": Row(0, ""),
        "COpenSSL": Row(0, ""),
        "CLZ4": Row(0, ""),
        "CZlib": Row(0, ""),
        "HTTPServing": Row(1, "Primitives JSONDocuments CZlib HTTPTypes NIOCore NIOHTTP1 Glibc Synchronization"),
        "CShims": Row(0, ""),
        "CIDN": Row(0, ""),
        "PhoneNumbers": Row(0, ""),
        "CardNumbers": Row(1, "JSONDocuments"),
        "PhoneZones": Row(1, "PhoneNumbers"),
        "MailAddresses": Row(1, "CIDN"),
        "TextFiles": Row(0, ""),
        "Tables": Row(1, "TextFiles Synchronization"),
        "CTableFormats": Row(0, ""),
        "TableFiles": Row(2, "CTableFormats Tables TextFiles Glibc"),
        "YAMLDocuments": Row(1, "TextFiles JSONDocuments CYaml"),
        "ConfigurationBatches": Row(1, "JSONDocuments"),
        "Cryptography": Row(1, "Primitives JSONDocuments COpenSSL NIOCore Foundation Glibc Synchronization"),
        "ServerRuntime": Row(2, "Primitives Cryptography Logging UnixSignals Glibc Synchronization"),
        "DecisionTables": Row(1, "Primitives"),
        "DecisionDocuments": Row(1, "DecisionTables JSONDocuments Tables TextFiles"),
        "RoutingModel": Row(1, "Primitives PhoneNumbers"),
        "RoutingProtocol": Row(1, "Primitives RoutingModel"),
        "Queues": Row(1, "Primitives PhoneNumbers RoutingProtocol"),
        "Agents": Row(1, "Primitives RoutingProtocol"),
        "Customers": Row(1, "Primitives RoutingProtocol"),
        "Conversations": Row(1, "Primitives PhoneNumbers Customers"),
        "CentreConfiguration": Row(1, "Primitives PhoneNumbers Customers Tables"),
        "WorkItems": Row(1, "Primitives Conversations"),
        "Routing": Row(1, "Agents CentreConfiguration Conversations Queues WorkItems"),
        "Consensus": Row(1, "Primitives"),
        "NodeLog": Row(1, "CLZ4 CShims"),
        "Membership": Row(1, "Primitives"),
        "Linearizability": Row(1, ""),
        "JSONDocuments": Row(0, ""),
        "RuleDocuments": Row(2, "Primitives Routing JSONDocuments"),
        "Scenarios": Row(2, "Primitives Routing JSONDocuments RuleDocuments"),
        "Cluster": Row(2, "Primitives Consensus Membership NodeLog Synchronization Distributed"),
        "ContactCentre": Row(
            2,
            "Primitives PhoneNumbers MailAddresses NodeLog Routing Cluster Synchronization Distributed "
                + "JSONDocuments DecisionTables DecisionDocuments"),
        "SecureTransport": Row(
            3, "Primitives Cluster Cryptography COpenSSL NIOCore NIOPosix Logging Foundation Glibc Synchronization"),
        "NodeIO": Row(
            4,
            "Primitives NodeLog Cluster Cryptography HTTPServing NIOCore TextFiles YAMLDocuments "
                + "Dispatch Foundation Glibc Synchronization"
        ),
        "HTTPAPI": Row(
            4,
            "Primitives PhoneNumbers JSONDocuments RuleDocuments Membership NodeLog Routing Cluster ContactCentre Cryptography SecureTransport HTTPTypes "
                + "HTTPServing NIOHTTPTypesHTTP1 HummingbirdCore ServiceLifecycle NIOCore NIOPosix NIOHTTP1 Logging Synchronization ConfigurationBatches "
                + "DecisionTables DecisionDocuments CardNumbers"
        ),
        "Simulation": Row(
            4,
            "Primitives Consensus Membership NodeLog Routing Linearizability Cluster ContactCentre JSONDocuments Synchronization Glibc"
        ),
        "APIClient": Row(4, "Cryptography NIOCore NIOPosix NIOHTTP1 Synchronization Glibc"),
        "History": Row(4, "Primitives Routing Linearizability TableFiles Tables TextFiles Foundation"),
        "NodeAssembly": Row(
            5,
            "Primitives Membership NodeLog Routing Cluster ContactCentre Cryptography SecureTransport NodeIO HTTPAPI NIOCore NIOPosix Logging "
                + "APIClient JSONDocuments ServerRuntime ServiceLifecycle UnixSignals Foundation Glibc Synchronization"),
        "tandem-node": Row(6, "Primitives NodeIO NodeAssembly ServerRuntime Logging ArgumentParser Foundation Glibc"),
        "OperatorCommands": Row(
            5,
            "Primitives NodeLog NodeIO Cryptography APIClient NIOCore NIOPosix ArgumentParser Yams Foundation Glibc "
                + "Synchronization JSONDocuments TextFiles YAMLDocuments ConfigurationBatches ChildProcesses "
                + "ServerRuntime TableFiles Tables"),
        "tandemctl": Row(6, "OperatorCommands"),
        "TandemSDK": Row(5, "APIClient JSONDocuments NIOCore NIOPosix Foundation Synchronization"),
        "TandemMessenger": Row(0, "Foundation FoundationNetworking"),
        "CPostgres": Row(0, ""),
        "CArgon2": Row(0, ""),
        "CFido": Row(0, ""),
        "CQRCode": Row(0, ""),
        "CSAML": Row(0, ""),
        "Authenticators": Row(4, "CFido CQRCode Cryptography Foundation"),
        "SAML": Row(4, "Cryptography CSAML Foundation"),
        "CCurl": Row(0, ""),
        "CSpawn": Row(0, ""),
        "ChildProcesses": Row(1, "CSpawn Foundation Synchronization"),
        "CPDFCanvas": Row(0, ""),
        "CXlsxWriter": Row(0, ""),
        "Database": Row(4, "CPostgres ChildProcesses Logging Foundation Synchronization"),
        "FileStorage": Row(5, "CCurl Cryptography Database NIOPosix Foundation Synchronization"),
        "Expressions": Row(4, "JSONDocuments PhoneNumbers Foundation Synchronization"),
        "AppCore": Row(
            7,
            "Primitives JSONDocuments Cryptography APIClient TandemSDK Database FileStorage HTTPTypes Hummingbird NIOPosix "
                + "HummingbirdCore NIOCore NIOHTTP1 NIOHTTPTypes NIOHTTPTypesHTTP1 NIOWebSocket ServiceLifecycle Logging "
                + "HTTPServing ServerRuntime CCurl Foundation Synchronization ConfigurationBatches ChildProcesses "
                + "CardNumbers CZlib"
        ),
        "FlowEngine": Row(
            8, "Expressions JSONDocuments Localization PhoneNumbers SaidValues TextAnalysis Foundation Synchronization"),
        "SaidValues": Row(5, "MailAddresses PhoneNumbers TextAnalysis Foundation Synchronization"),
        "TextAnalysis": Row(4, "CardNumbers Primitives Foundation"),
        "CICU": Row(0, ""),
        "Localization": Row(4, "CICU JSONDocuments Foundation"),
        "Languages": Row(
            7, "AppCore Database Hummingbird JSONDocuments Localization TandemSDK Foundation Synchronization"),
        "PhoneAudio": Row(4, "Foundation"),
        "LanguageModels": Row(8, feature + " Alerts Cryptography PhoneAudio Sentiment TextAnalysis"),
        "Knowledge": Row(
            9,
            feature + " HTMLText Imports LanguageModels Primitives TableFiles Tables TermSearch TextAnalysis TextFiles"
                + " Alerts ConfigurationBatches DocumentText JourneyEvents CMD4C Cryptography Hummingbird"),
        "Bots": Row(
            10,
            feature + " ConfigurationBatches Dispatch Expressions FlowEngine Hummingbird Imports Knowledge"
                + " Drafts LanguageModels Reporting SaidValues Primitives Tables TextAnalysis JourneyEvents"
                + " Alerts BusinessHours Cryptography GoogleAccounts"),
        "Assist": Row(
            11, feature + " AgentScripts Bots Desktop Knowledge LanguageModels MessageStore Tables TextAnalysis"),
        "SCIM": Row(8, "JSONDocuments TandemSDK Foundation"),
        "Accounts": Row(
            9,
            feature + " CArgon2 ConfigurationBatches Cryptography Hummingbird Imports MailAddresses NIOPosix"
                + " Alerts Authenticators MailFormat Primitives SAML SCIM Tables"),
        "Retention": Row(9, feature + " Alerts ConfigurationBatches"),
        "CustomerImport": Row(9, feature + " Imports MailAddresses PhoneNumbers Primitives Tables"),
        "CustomerSearch": Row(9, feature + " Alerts Cryptography TermSearch"),
        "Alerts": Row(8, feature + " MailFormat"),
        "Drafts": Row(8, feature + " ConfigurationBatches Cryptography Hummingbird Primitives"),
        "Imports": Row(
            8, feature + " ChildProcesses Cryptography Hummingbird PhoneNumbers TableFiles Tables TextFiles"),
        "MessageStore": Row(8, feature + " ChildProcesses Cryptography Hummingbird NIOCore NIOPosix"),
        "DataActions": Row(9, feature + " Alerts CPostgres Expressions Hummingbird"),
        "Dashboards": Row(9, feature + " ConfigurationBatches Reporting Hummingbird"),
        "JourneyAnalysis": Row(9, feature + " Alerts JourneyEvents"),
        "Flows": Row(
            11,
            feature
                + " Bots ConfigurationBatches DataActions FlowEngine Hummingbird Knowledge TextFiles YAMLDocuments BusinessHours"
                + " Accounts JourneyEvents Reporting"
        ),
        "WorkTriggers": Row(
            12, feature + " Alerts ConfigurationBatches DataActions Expressions FlowEngine Flows Webhooks"),
        "CustomerNotes": Row(10, feature + " Desktop"),
        "Desktop": Row(9, feature + " Alerts MessageStore"),
        "TermSearch": Row(8, "AppCore Database TextAnalysis"),
        "Labels": Row(10, feature + " Desktop MessageStore Reporting"),
        "Macros": Row(10, feature + " Desktop"),
        "CRMConnectors": Row(
            12, feature + " Accounts AgentScripts Alerts Assist Cryptography DataActions Desktop Hummingbird"),
        "BulkActions": Row(11, feature + " Labels"),
        "ConversationSearch": Row(
            11,
            feature + " Accounts Bots Cryptography CustomerSearch Labels MessageStore Reporting TermSearch TextAnalysis"
        ),
        "AgentScripts": Row(10, feature + " DataActions Desktop Drafts Expressions Tables"),
        "WorkCapture": Row(
            10,
            feature + " Alerts Cryptography DataActions Expressions Hummingbird Imports PhoneNumbers TableFiles"
                + " Tables TextFiles"),
        "Reporting": Row(8, feature + " BusinessHours Expressions Hummingbird"),
        "ReportExports": Row(
            12,
            feature + " Accounts Alerts CPDFCanvas Cryptography CXlsxWriter Hummingbird MailFormat Reporting SystemMail"
                + " TextFiles"),
        "FlowRuns": Row(
            12,
            feature + " Alerts Bots FlowEngine Flows PhoneZones Reporting SaidValues Tables TextAnalysis JourneyEvents"),
        "WebChat": Row(
            13,
            feature
                + " Cryptography Desktop FlowEngine FlowRuns Hummingbird MessageStore Primitives Reporting BusinessHours JourneyEvents"
                + " Knowledge Alerts Flows Push TextAnalysis"
        ),
        "CoBrowse": Row(14, feature + " Hummingbird Reporting WebChat JourneyEvents"),
        "Engagement": Row(
            14,
            feature
                + " Alerts Cryptography DataActions Desktop FlowEngine FlowRuns Flows NIOPosix Reporting TextAnalysis WebChat JourneyEvents"
                + " CMaxMind PhoneNumbers"
        ),
        "ExternalRouting": Row(10, feature + " Alerts PhoneNumbers Webhooks"),
        "Supervision": Row(9, feature + " Alerts Reporting"),
        "ChangeHistory": Row(10, feature + " Accounts ConfigurationBatches Hummingbird References"),
        "GoogleAccounts": Row(8, "AppCore Cryptography Foundation JSONDocuments Primitives RSASigning"),
        "Push": Row(10, feature + " Accounts Alerts COpenSSL Cryptography GoogleAccounts Primitives"),
        "Recovery": Row(9, feature + " Alerts"),
        "References": Row(9, feature + " Alerts ConfigurationBatches Hummingbird"),
        "Webhooks": Row(9, feature + " Alerts Cryptography"),
        "SystemHealth": Row(10, feature + " Alerts CCurl Cryptography Logging MailFormat Primitives Webhooks"),
        "SystemMail": Row(11, feature + " Accounts Alerts Hummingbird MailFormat SystemHealth"),
        "WhatIf": Row(9, feature + " ConfigurationBatches Reporting Primitives NIOPosix ChildProcesses"),
        "RoutingScores": Row(1, "Foundation Primitives"),
        "PredictiveRouting": Row(10, feature + " Alerts NIOPosix Reporting RoutingScores WhatIf"),
        "CGMime": Row(0, ""),
        "CGumbo": Row(0, ""),
        "CICal": Row(0, ""),
        "CMD4C": Row(0, ""),
        "CMaxMind": Row(0, ""),
        "BusinessHours": Row(8, feature),
        "JourneyEvents": Row(8, feature),
        "HolidayImport": Row(8, feature + " ChildProcesses CICal TextFiles"),
        "CYtnef": Row(0, ""),
        "HTMLText": Row(1, "CGumbo Foundation"),
        "DocumentText": Row(4, "ChildProcesses CZlib HTMLText TableFiles TextFiles Foundation"),
        "RSASigning": Row(1, "COpenSSL"),
        "MailFormat": Row(
            4, "CardNumbers CGMime ChildProcesses COpenSSL CYtnef HTMLText MailAddresses RSASigning Foundation"),
        "Channels": Row(
            13,
            feature
                + " Alerts Bots ConsentReplies Cryptography Desktop FlowEngine FlowRuns Hummingbird MessageStore Reporting"
                + " Tables TextAnalysis Webhooks BusinessHours PhoneNumbers"),
        "Mail": Row(
            14,
            adapter + " Alerts CCurl Desktop FlowRuns HTMLText Logging MailAddresses MailFormat NIOCore NIOPosix"
                + " ChildProcesses Primitives ServerRuntime Tables TextAnalysis"),
        "SMS": Row(14, adapter + " NIOCore NIOPosix PhoneNumbers"),
        "Messengers": Row(14, adapter + " Webhooks"),
        "ConsentReplies": Row(0, "Foundation"),
        "Sentiment": Row(4, ""),
        "Social": Row(15, adapter + " Alerts FlowRuns LanguageModels Messengers Reporting Sentiment"),
        "SocialNetworks": Row(16, adapter + " FlowRuns HTMLText Social"),
        "MetaChannels": Row(16, adapter + " PhoneNumbers Social TextAnalysis"),
        "CallControl": Row(6, "Foundation Localization TandemSDK"),
        "Asterisk": Row(
            8,
            "APIClient AppCore Cryptography Foundation JSONDocuments NIOCore NIOHTTP1 NIOPosix NIOWebSocket PhoneAudio "
                + "Primitives Synchronization TandemSDK"),
        "PhoneSetup": Row(
            12,
            feature
                + " Accounts CallControl ConfigurationBatches Asterisk Cryptography Expressions FlowEngine Flows Hummingbird LanguageModels PhoneAudio "
                + "PhoneNumbers TextAnalysis ChildProcesses BusinessHours Alerts"),
        "Payments": Row(
            10, feature + " Alerts CallControl Cryptography DataActions Expressions FlowEngine JourneyEvents"),
        "Recordings": Row(10, feature + " Asterisk FileStorage Hummingbird MessageStore PhoneAudio JourneyEvents"),
        "Calls": Row(
            13,
            feature
                + " Accounts NIOPosix Reporting Alerts Asterisk CallControl Desktop FlowEngine FlowRuns Flows LanguageModels MessageStore "
                + "Payments PhoneAudio Recordings PhoneSetup SaidValues TextAnalysis APIClient Hummingbird BusinessHours"
                + " AgentScripts"
        ),
        "Pacing": Row(0, "Foundation"),
        "Campaigns": Row(
            14,
            feature
                + " Alerts Channels Desktop Expressions Hummingbird MailFormat NIOCore PhoneNumbers Reporting TextFiles"
                + " CallControl DataActions Imports PhoneSetup PhoneZones Tables BusinessHours JourneyEvents"
        ),
        "PhoneSystems": Row(13, feature + " Alerts PhoneNumbers PhoneSetup"),
        "Colleagues": Row(
            15,
            feature
                + " Accounts Alerts FileStorage Hummingbird LanguageModels Mail MessageStore PhoneAudio PhoneSystems Recordings PhoneSetup SaidValues TextAnalysis Calls"
        ),
        "TeamChat": Row(
            13, feature + " Accounts Alerts CustomerSearch Desktop FileStorage Hummingbird MessageStore PhoneSetup"),
        "Workspaces": Row(
            13,
            feature + " Accounts Alerts Cryptography DocumentText FileStorage Hummingbird Imports MessageStore"
                + " CustomerSearch PhoneSetup TableFiles TermSearch TextFiles"),
        "Dialer": Row(15, feature + " CallControl Campaigns Flows Pacing PhoneSetup Calls"),
        "MessageCampaigns": Row(16, feature + " Alerts Campaigns Channels Expressions Hummingbird Mail SMS"),
        "Quality": Row(
            17,
            feature
                + " Alerts Bots Campaigns Channels Desktop FileStorage FlowEngine FlowRuns Hummingbird LanguageModels MessageStore "
                + "NIOCore MessageCampaigns PhoneAudio Recordings Reporting SaidValues Sentiment TermSearch TextAnalysis Calls"
                + " JourneyEvents"
        ),
        "Planning": Row(2, "Foundation Primitives TextFiles"),
        "Workforce": Row(
            10,
            feature + " Alerts ChildProcesses Cryptography Hummingbird Imports NIOPosix Planning Primitives"
                + " Reporting Tables TextFiles WhatIf BusinessHours Accounts"),
        "Coaching": Row(
            11, feature + " Accounts Alerts Hummingbird Imports MessageStore Planning Reporting Tables Workforce"),
        "AllFeatures": Row(
            18,
            "AppCore Accounts AgentScripts Alerts Assist Bots Calls Campaigns Channels Coaching CoBrowse SystemHealth "
                + "CRMConnectors Colleagues CustomerSearch Dashboards DataActions Desktop Dialer Drafts Engagement ExternalRouting "
                + "FlowRuns Flows Imports JourneyAnalysis Knowledge LanguageModels Mail MessageCampaigns MessageStore "
                + "BusinessHours HolidayImport Languages "
                + "Messengers MetaChannels Payments PhoneSetup PhoneSystems Quality Recordings Recovery ReportExports "
                + "References Reporting SMS Social SocialNetworks Supervision TeamChat WebChat Webhooks WhatIf WorkCapture "
                + "BulkActions Macros Workforce WorkTriggers ConversationSearch CustomerImport CustomerNotes Labels Retention"
                + " ChangeHistory PredictiveRouting Push SystemMail Workspaces"
        ),
        "tandem-apps": Row(
            19,
            "AllFeatures AppCore ArgumentParser Asterisk Bots ChildProcesses DocumentText Foundation Imports"
                + " HolidayImport JSONDocuments Knowledge Mail MessageStore ServerRuntime Workspaces"
                + " LanguageModels Logging MailFormat Pacing Planning Primitives ServiceLifecycle TableFiles"
                + " Accounts RoutingScores Sentiment Tables TextAnalysis TextFiles Workforce YAMLDocuments"),
        "tandem-lab": Row(
            6,
            "Primitives NodeLog Routing Cluster NodeIO Simulation Scenarios JSONDocuments APIClient History Linearizability NIOCore NIOPosix "
                + "ArgumentParser Foundation Glibc ServerRuntime Synchronization Tables"
        ),
    ]

    /// Targets that are values: synchronous, with nothing ambient.
    static let pure: Set<String> = [
        "Primitives", "Routing", "Consensus", "NodeLog", "Membership", "Linearizability", "JSONDocuments",
        "RuleDocuments", "Scenarios", "TextFiles", "ConfigurationBatches", "PhoneNumbers", "CardNumbers",
        "RoutingModel", "RoutingProtocol", "Queues", "Agents", "Customers",
        "Conversations", "WorkItems", "CentreConfiguration", "DecisionTables", "DecisionDocuments", "Tables",
    ]

    private static let edgesInARow: Set<String> = [
        "ContactCentre Cluster", "Scenarios RuleDocuments", "RoutingProtocol RoutingModel", "Queues RoutingProtocol",
        "Agents RoutingProtocol", "Customers RoutingProtocol", "Conversations Customers",
        "CentreConfiguration Customers", "CentreConfiguration Tables", "Routing Agents", "Routing CentreConfiguration",
        "Routing Conversations",
        "Routing Queues", "Routing WorkItems", "WorkItems Conversations", "DecisionDocuments DecisionTables",
        "DecisionDocuments Tables", "LanguageModels Alerts", "Reporting BusinessHours", "Languages AppCore",
    ]

    /// Entries that contradict the rows.
    static func contradictions(_ rows: [String: Row]) -> [String] {
        rows.sorted { $0.key < $1.key }.flatMap { target, row in
            row.imports.sorted().compactMap { module in
                guard let other = rows[module], other.height >= row.height else { return nil }
                return edgesInARow.contains("\(target) \(module)") ? nil : "\(target) may not import \(module)"
            }
        }
    }

    /// The module that a line of code imports, if it is an import.
    static func module(imported line: Substring) -> String? {
        guard line.contains("import ") else { return nil }
        let pattern =
            /^\s*(?:@\w+(?:\(\w+\))?\s+)*(?:(?:public|package|internal|fileprivate|private)\s+)?import\s+(?:(?:struct|class|enum|protocol|func|var|let|typealias)\s+)?(\w+)/
        return line.prefixMatch(of: pattern).map { String($0.1) }
    }

    static func violations(in file: ProjectFile) -> [Finding] {
        guard let target = file.target else { return [] }
        guard let row = rows[target] else {
            return [Finding(file.path, 0, "the target \(target) has no row in ImportTable")]
        }
        return file.codeLines.enumerated().compactMap { index, line in
            guard let module = module(imported: line), !row.imports.contains(module) else { return nil }
            return Finding(file.path, index + 1, "\(target) may not import \(module)")
        }
    }

    /// Acceptance tests know the product by its HTTP API alone.
    static func productImports(in file: ProjectFile) -> [Finding] {
        file.codeLines.enumerated().compactMap { index, line in
            guard let module = module(imported: line) else { return nil }
            let names = rows.keys.map { $0.replacing("-", with: "_") }
            guard names.contains(module), !["APIClient", "TandemSDK"].contains(module) else { return nil }
            return Finding(file.path, index + 1, "an acceptance test may not import \(module)")
        }
    }
}
