// swift-tools-version: 6.3
import PackageDescription

// Only Scripts/build asks for these. Xcode suppresses the warnings of a package that an app depends on, and the compiler
// refuses that together with any rule for warnings. A flag on the command line would also reach our dependencies.
let warnings: [SwiftSetting] =
    Context.environment["TANDEM_WARNINGS_AS_ERRORS"] == nil
    ? [] : [.treatAllWarnings(as: .error), .treatWarning("DeprecatedDeclaration", as: .warning)]
let upcoming = ["ExistentialAny", "InternalImportsByDefault", "MemberImportVisibility"]
let strict: [SwiftSetting] = warnings + upcoming.map { .enableUpcomingFeature($0) }
// Tests of the optimized build hold optimized code against what it must do; to optimize them, too, takes minutes.
let tests: [SwiftSetting] = strict + [.unsafeFlags(["-Onone", "-gnone"], .when(configuration: .release))]

// Programs contain the Swift runtime: one file to copy, and direct calls (docs/decisions/0024-static-runtime.md).
let standalone: [LinkerSetting] = [
    .unsafeFlags(["-use-ld=lld"]),
    .linkedLibrary("m"),  // For rounding. A debug build links it only if Foundation or Glibc is imported.
    .unsafeFlags(
        [
            "-static-stdlib", "-lCoreFoundation", "-l_FoundationICU", "-l_FoundationCShims",
            "-l_FoundationCollections", "-lswiftSynchronization",
        ], .when(configuration: .release)),
]

// jemalloc saves a busy node a seventh of its processor time (docs/decisions/0054-cost-of-an-interaction.md).
let withJemalloc = standalone + [.linkedLibrary("jemalloc")]

// The applications use Foundation and Hummingbird in nearly every file, and export nothing outside this package.
let applications: [SwiftSetting] = warnings + [.enableUpcomingFeature("ExistentialAny")]

let nio = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioEmbedded = Target.Dependency.product(name: "NIOEmbedded", package: "swift-nio")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let hummingbirdCore = Target.Dependency.product(name: "HummingbirdCore", package: "hummingbird")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
let nioWebSocket = Target.Dependency.product(name: "NIOWebSocket", package: "swift-nio")
let nioHTTPTypes = Target.Dependency.product(name: "NIOHTTPTypesHTTP1", package: "swift-nio-extras")
let httpTypes = Target.Dependency.product(name: "HTTPTypes", package: "swift-http-types")
let lifecycle = Target.Dependency.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let signals = Target.Dependency.product(name: "UnixSignals", package: "swift-service-lifecycle")
let yams = Target.Dependency.product(name: "Yams", package: "Yams")

// Pango's pkg-config file has a flag that SwiftPM prohibits.
let pangoLibraries = ["pangocairo-1.0", "pango-1.0", "cairo", "gobject-2.0", "glib-2.0"]
let glibHeaders = ["include/glib-2.0"] + ["x86_64", "aarch64"].map { "lib/\($0)-linux-gnu/glib-2.0/include" }
let pangoHeaders = ["include/pango-1.0", "include/cairo", "include/harfbuzz"] + glibHeaders
let samlHeaders = ["include/libxml2", "include/xmlsec1"] + glibHeaders

/// A library in `Sources/<group>/<name>`.
func library(
    _ group: String, _ name: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []
) -> Target {
    .target(
        name: name, dependencies: dependencies, path: "Sources/\(group)/\(name)", exclude: ["README.md"] + exclude,
        swiftSettings: group.hasPrefix("Apps/") ? applications : strict)
}

/// A feature of the applications, in `Sources/Apps/<area>/<name>`.
func feature(_ area: String, _ name: String, _ dependencies: [Target.Dependency]) -> Target {
    library("Apps/\(area)", name, ["AppCore", "Database", "JSONDocuments", "Languages", "TandemSDK"] + dependencies)
}

/// A program in `Sources/<group>/<name>`.
func program(_ group: String, _ name: String, _ dependencies: [Target.Dependency]) -> Target {
    .executableTarget(
        name: name, dependencies: dependencies, path: "Sources/\(group)/\(name)", exclude: ["README.md"],
        swiftSettings: group == "Apps" ? applications : strict,
        linkerSettings: ["Node", "Lab"].contains(group) ? withJemalloc : standalone)
}

/// A program in `Benchmarks/<folder>`.
func benchmark(_ name: String, in folder: String, _ dependencies: [Target.Dependency]) -> Target {
    .executableTarget(
        name: name, dependencies: dependencies, path: "Benchmarks/\(folder)", swiftSettings: strict,
        linkerSettings: withJemalloc)
}

/// A C library of the system, installed by a Debian package.
func system(_ group: String, _ name: String, pkgConfig: String, apt: String) -> Target {
    .systemLibrary(name: name, path: "Sources/\(group)/\(name)", pkgConfig: pkgConfig, providers: [.apt([apt])])
}

/// The tests in `Tests/<path>`.
func test(_ path: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
    .testTarget(
        name: String(path.split(separator: "/").last ?? ""), dependencies: dependencies, path: "Tests/\(path)",
        exclude: exclude, swiftSettings: tests)
}

let package = Package(
    name: "tandem",
    platforms: [.iOS(.v16), .macOS(.v13), .macCatalyst(.v16), .tvOS(.v16), .visionOS(.v1)],
    products: ["TandemSDK", "TandemMessenger"].map { .library(name: $0, targets: [$0]) },
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-extras", exact: "1.35.2"),
        .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
        .package(
            url: "https://github.com/hummingbird-project/hummingbird", exact: "2.28.1", traits: ["FullFoundation"]),
        .package(url: "https://github.com/apple/swift-http-types", exact: "1.8.0", traits: []),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", exact: "2.13.0"),
        .package(url: "https://github.com/jpsim/Yams", exact: "6.2.2"),
    ],
    targets: [
        library("Base", "Primitives"),
        library("Base", "JSONDocuments"),
        library("Base", "PhoneNumbers"),
        library("Base", "CardNumbers", ["JSONDocuments"]),
        system("Base", "CIDN", pkgConfig: "libidn2", apt: "libidn2-dev"),
        library("Base", "MailAddresses", ["CIDN"]),
        library("Base", "TextFiles"),
        library("Base", "Tables", ["TextFiles"]),
        system("Base", "CTableFormats", pkgConfig: "libzip", apt: "libzip-dev"),
        library("Base", "TableFiles", ["CTableFormats", "Tables"]),
        library("Base", "YAMLDocuments", ["TextFiles", "JSONDocuments", yams]),
        library("Base", "ConfigurationBatches", ["JSONDocuments"]),
        system("Base", "COpenSSL", pkgConfig: "openssl", apt: "libssl-dev"),
        system("Base", "CLZ4", pkgConfig: "liblz4", apt: "liblz4-dev"),
        system("Base", "CZlib", pkgConfig: "zlib", apt: "zlib1g-dev"),
        library("Base", "HTTPServing", ["Primitives", "JSONDocuments", "CZlib", httpTypes, nio, nioHTTP1]),
        .target(name: "CShims", path: "Sources/Base/CShims", exclude: ["README.md"]),
        .target(name: "CSpawn", path: "Sources/Base/CSpawn", exclude: ["README.md"]),
        library("Base", "ChildProcesses", ["CSpawn"]),
        library("Base", "Cryptography", ["Primitives", "JSONDocuments", "COpenSSL", nio]),
        library("Base", "ServerRuntime", ["Primitives", "Cryptography", logging, signals]),

        library("Platform", "Consensus", ["Primitives"]),
        library("Platform", "NodeLog", ["CLZ4", "CShims"]),
        library("Platform", "Membership", ["Primitives"]),
        library("Platform", "Cluster", ["Primitives", "Consensus", "Membership", "NodeLog"]),
        library(
            "Platform", "SecureTransport",
            ["Primitives", "Cryptography", "Cluster", "COpenSSL", nio, nioPosix, logging]),

        library("Domain", "DecisionTables", ["Primitives"]),
        library("Domain", "DecisionDocuments", ["DecisionTables", "JSONDocuments", "Tables"]),
        library("Domain", "RoutingModel", ["Primitives", "PhoneNumbers"]),
        library("Domain", "RoutingProtocol", ["Primitives", "RoutingModel"]),
        library("Domain", "Queues", ["Primitives", "PhoneNumbers", "RoutingProtocol"]),
        library("Domain", "Agents", ["Primitives", "RoutingProtocol"]),
        library("Domain", "Customers", ["Primitives", "RoutingProtocol"]),
        library("Domain", "Conversations", ["Primitives", "PhoneNumbers", "Customers"]),
        library("Domain", "CentreConfiguration", ["Primitives", "PhoneNumbers", "Customers", "Tables"]),
        library("Domain", "WorkItems", ["Primitives", "Conversations"]),
        library("Domain", "Routing", ["Agents", "CentreConfiguration", "Conversations", "Queues", "WorkItems"]),
        library("Domain", "ContactCentre", ["MailAddresses", "Routing", "Cluster", "DecisionDocuments"]),
        library("Domain", "RuleDocuments", ["Primitives", "Routing", "JSONDocuments"]),

        library(
            "Node", "NodeIO",
            ["HTTPServing", "Cryptography", "Primitives", "Cluster", "NodeLog", "TextFiles", "YAMLDocuments", nio],
            exclude: ["Configuration/README.md"]),
        library(
            "Node", "HTTPAPI",
            [
                "CardNumbers", "ConfigurationBatches", "PhoneNumbers", "DecisionTables", "DecisionDocuments",
                "Primitives", "JSONDocuments", "RuleDocuments", "Membership", "NodeLog", "Routing", "Cluster",
                "ContactCentre", "Cryptography", "SecureTransport", hummingbirdCore, httpTypes, lifecycle, nio,
                nioPosix, nioHTTP1, nioHTTPTypes, "HTTPServing", logging,
            ]),
        library(
            "Node", "NodeAssembly",
            ["NodeIO", "HTTPAPI", "APIClient", "ServerRuntime", nio, nioPosix, logging, lifecycle, signals]),
        program("Node", "tandem-node", ["Primitives", "NodeIO", "NodeAssembly", "ServerRuntime", logging, arguments]),

        library("Client", "APIClient", ["Cryptography", nio, nioPosix, nioHTTP1]),
        library(
            "Client", "OperatorCommands",
            [
                "APIClient", "Primitives", "NodeLog", "NodeIO", "ServerRuntime", "JSONDocuments", "TextFiles",
                "YAMLDocuments", "ConfigurationBatches", "ChildProcesses", "TableFiles", nio, nioPosix, arguments, yams,
            ]),
        library("Client", "TandemSDK", ["APIClient", "JSONDocuments", nio, nioPosix]),
        library("Client", "TandemMessenger"),
        program("Client", "tandemctl", ["OperatorCommands"]),

        library("Lab", "Linearizability"),
        library("Lab", "Scenarios", ["Primitives", "Routing", "JSONDocuments", "RuleDocuments"]),
        library("Lab", "History", ["Linearizability", "Primitives", "Routing", "TableFiles"]),
        library("Lab", "Simulation", ["ContactCentre", "Linearizability"]),
        program(
            "Lab", "tandem-lab",
            ["Simulation", "Scenarios", "APIClient", "History", "NodeIO", "ServerRuntime", nio, nioPosix, arguments]),

        system("Apps/Libraries", "CPostgres", pkgConfig: "libpq", apt: "libpq-dev"),
        system("Apps/Libraries", "CArgon2", pkgConfig: "libargon2", apt: "libargon2-dev"),
        system("Apps/Libraries", "CCurl", pkgConfig: "libcurl", apt: "libcurl4-openssl-dev"),
        system("Apps/Libraries", "CXlsxWriter", pkgConfig: "xlsxwriter", apt: "libxlsxwriter-dev"),
        .target(
            name: "CPDFCanvas", path: "Sources/Apps/Libraries/CPDFCanvas", exclude: ["README.md"],
            cSettings: [.unsafeFlags(pangoHeaders.map { "-I/usr/\($0)" })],
            linkerSettings: pangoLibraries.map { .linkedLibrary($0) }),
        .target(
            name: "CSAML", path: "Sources/Apps/Libraries/CSAML", exclude: ["README.md"],
            cSettings: [.unsafeFlags(samlHeaders.map { "-I/usr/\($0)" })],
            linkerSettings: ["lasso", "xml2", "gobject-2.0", "glib-2.0"].map { .linkedLibrary($0) }),
        library("Apps/Libraries", "SAML", ["Cryptography", "CSAML"]),
        system("Apps/Libraries", "CMD4C", pkgConfig: "md4c", apt: "libmd4c-dev"),
        system("Apps/Libraries", "CMaxMind", pkgConfig: "libmaxminddb", apt: "libmaxminddb-dev"),
        system("Apps/Libraries", "CFido", pkgConfig: "libfido2", apt: "libfido2-dev"),
        system("Apps/Libraries", "CQRCode", pkgConfig: "libqrencode", apt: "libqrencode-dev"),
        library("Apps/Libraries", "Authenticators", ["CFido", "CQRCode", "Cryptography"]),
        library("Apps/Libraries", "Expressions", ["JSONDocuments", "PhoneNumbers"]),
        library("Apps/Libraries", "TextAnalysis", ["CardNumbers", "Primitives"]),
        library("Apps/Libraries", "SaidValues", ["MailAddresses", "PhoneNumbers", "TextAnalysis"]),
        .target(
            name: "CICU", path: "Sources/Apps/Libraries/CICU", exclude: ["README.md"],
            linkerSettings: [.linkedLibrary("icui18n"), .linkedLibrary("icuuc")]),
        library("Apps/Libraries", "Localization", ["CICU", "JSONDocuments"]),
        library("Apps/Libraries", "PhoneAudio"),
        library("Apps/Libraries", "PhoneZones", ["PhoneNumbers"]),
        system("Apps/Libraries", "CGMime", pkgConfig: "gmime-3.0", apt: "libgmime-3.0-dev"),
        system("Apps/Libraries", "CGumbo", pkgConfig: "gumbo", apt: "libgumbo-dev"),
        system("Apps/Libraries", "CYtnef", pkgConfig: "libytnef", apt: "libytnef0-dev"),
        system("Apps/Libraries", "CICal", pkgConfig: "libical", apt: "libical-dev"),
        library("Apps/Libraries", "RSASigning", ["COpenSSL"]),
        library("Apps/Libraries", "HTMLText", ["CGumbo"]),
        library("Apps/Libraries", "DocumentText", ["ChildProcesses", "CZlib", "HTMLText", "TableFiles"]),
        library(
            "Apps/Libraries", "MailFormat",
            ["CardNumbers", "CGMime", "ChildProcesses", "CYtnef", "HTMLText", "MailAddresses", "RSASigning"]),
        library("Apps/Libraries", "Sentiment", []),
        library("Apps/Channels", "ConsentReplies"),
        library("Apps/Core", "Database", ["CPostgres", "ChildProcesses", logging]),
        library("Apps/Core", "FileStorage", ["CCurl", "Cryptography", "Database", nioPosix]),
        library(
            "Apps/Core", "AppCore",
            [
                "CCurl", "Database", "FileStorage", "TandemSDK", "APIClient", "Cryptography", "JSONDocuments", nioPosix,
                "Primitives", "HTTPServing", "ServerRuntime", "ConfigurationBatches", "ChildProcesses", "CardNumbers",
                hummingbird, hummingbirdCore, httpTypes, lifecycle, logging, nio, nioHTTP1, nioHTTPTypes, nioWebSocket,
            ]),
        library("Apps/Core", "TermSearch", ["AppCore", "Database", "TextAnalysis"]),
        library("Apps/Core", "SCIM", ["JSONDocuments", "TandemSDK"]),
        feature("Core", "Accounts", ["Alerts", "Authenticators", "CArgon2", "Imports", "MailFormat", "SAML", "SCIM"]),
        feature("Core", "Alerts", ["MailFormat"]),
        feature("Core", "Drafts", ["ConfigurationBatches", "Cryptography", "Primitives", hummingbird]),
        feature("Core", "Imports", ["Cryptography", "PhoneNumbers", "TableFiles", hummingbird]),
        feature("Core", "BusinessHours", []),
        library("Apps/Core", "Languages", ["AppCore", "Localization"]),
        feature("Core", "JourneyEvents", []),
        feature("Core", "HolidayImport", ["CICal", "TextFiles"]),
        feature("Core", "ChangeHistory", ["Accounts", "ConfigurationBatches", "References", hummingbird]),
        library("Apps/Core", "GoogleAccounts", ["AppCore", "RSASigning"]),
        feature("Core", "Push", ["Accounts", "COpenSSL", "GoogleAccounts"]),
        feature("Core", "Recovery", ["Alerts"]),
        feature("Core", "References", ["Alerts", "ConfigurationBatches", hummingbird]),
        feature("Core", "Retention", ["Alerts", "ConfigurationBatches"]),
        feature("Core", "Webhooks", ["Alerts", "Cryptography"]),
        feature("Core", "SystemHealth", ["MailFormat", "Webhooks"]),
        feature("Core", "SystemMail", ["Accounts", "SystemHealth"]),
        feature("Insights", "Dashboards", ["ConfigurationBatches", "Reporting", hummingbird]),
        feature("Insights", "Reporting", ["BusinessHours", "Expressions", hummingbird]),
        feature("Insights", "JourneyAnalysis", ["Alerts", "JourneyEvents"]),
        feature("Insights", "ReportExports", ["CPDFCanvas", "CXlsxWriter", "Reporting", "SystemMail", "TextFiles"]),
        feature("Insights", "Supervision", ["Alerts", "Reporting"]),
        feature("Insights", "WhatIf", ["ConfigurationBatches", "Reporting", "Primitives", nioPosix]),
        library("Apps/Insights", "RoutingScores", ["Primitives"]),
        feature("Insights", "PredictiveRouting", ["Alerts", "RoutingScores", "WhatIf"]),
        library("Apps/Automation", "FlowEngine", ["Expressions", "Localization", "SaidValues"]),
        feature("Automation", "LanguageModels", ["Alerts", "Cryptography", "PhoneAudio", "Sentiment", "TextAnalysis"]),
        feature(
            "Automation", "Knowledge",
            ["CMD4C", "DocumentText", "Imports", "JourneyEvents", "LanguageModels", "TermSearch"]),
        feature(
            "Automation", "Bots", ["BusinessHours", "Drafts", "FlowEngine", "Knowledge", "Reporting", "GoogleAccounts"]),
        feature("Automation", "DataActions", ["Alerts", "CPostgres", "Expressions", hummingbird]),
        feature("Automation", "Flows", ["Accounts", "Bots", "BusinessHours", "DataActions", "YAMLDocuments"]),
        feature("Automation", "FlowRuns", ["Alerts", "FlowEngine", "Flows", "PhoneZones"]),
        feature("Desktop", "CustomerImport", ["Imports", "MailAddresses"]),
        feature("Desktop", "CustomerSearch", ["Alerts", "TermSearch"]),
        feature("Desktop", "MessageStore", ["Cryptography", hummingbird, nio, nioPosix]),
        feature("Desktop", "Desktop", ["Alerts", "MessageStore"]),
        feature("Desktop", "CustomerNotes", ["Desktop"]),
        feature("Desktop", "Labels", ["Desktop", "Reporting"]),
        feature("Desktop", "Macros", ["Desktop"]),
        feature("Desktop", "BulkActions", ["Labels"]),
        feature("Desktop", "ConversationSearch", ["Accounts", "Bots", "CustomerSearch", "Labels"]),
        feature("Desktop", "AgentScripts", ["DataActions", "Desktop", "Drafts", "Expressions", "Tables"]),
        feature("Desktop", "Assist", ["AgentScripts", "Bots"]),
        feature("Desktop", "CRMConnectors", ["Accounts", "Assist", "Cryptography", hummingbird]),
        feature("Tasks", "WorkTriggers", ["Flows", "Webhooks"]),
        feature("Tasks", "ExternalRouting", ["Alerts", "PhoneNumbers", "Webhooks"]),
        feature("Tasks", "WorkCapture", ["Alerts", "DataActions", "Expressions", "Imports", hummingbird]),
        feature("Channels", "Channels", ["ConsentReplies", "Desktop", "FlowRuns", "Webhooks", hummingbird]),
        feature("Channels", "Mail", ["Channels", "MailFormat", nio, nioPosix]),
        feature("Channels", "SMS", ["Channels", "PhoneNumbers", nio, nioPosix]),
        feature("Channels", "Messengers", ["Channels", "Webhooks"]),
        feature("Channels", "Social", ["Channels", "Messengers", "Reporting", "Sentiment"]),
        feature("Channels", "SocialNetworks", ["HTMLText", "Social"]),
        feature("Channels", "MetaChannels", ["Social"]),
        feature("Website", "WebChat", ["Desktop", "FlowEngine", "FlowRuns", "MessageStore", "Push", "Reporting"]),
        feature("Website", "CoBrowse", ["Reporting", "WebChat"]),
        feature("Website", "Engagement", ["CMaxMind", "Desktop", "Reporting", "WebChat", nioPosix]),
        library("Apps/Phone", "Asterisk", ["AppCore", "PhoneAudio", nio, nioPosix, nioHTTP1, nioWebSocket]),
        library("Apps/Phone", "CallControl", ["Localization", "TandemSDK"]),
        feature("Phone", "PhoneSetup", ["Accounts", "Alerts", "Asterisk", "CallControl", "Flows", hummingbird]),
        feature("Phone", "Payments", ["Alerts", "CallControl", "DataActions", "FlowEngine", "JourneyEvents"]),
        feature("Phone", "Recordings", ["Asterisk", "Desktop", "JourneyEvents", hummingbird]),
        feature("Phone", "Calls", ["AgentScripts", "FlowRuns", "Payments", "Recordings", "PhoneSetup", nioPosix]),
        feature("Colleagues", "PhoneSystems", ["Alerts", "PhoneNumbers", "PhoneSetup"]),
        feature("Colleagues", "Colleagues", ["Mail", "Calls", "PhoneSystems"]),
        feature("Colleagues", "TeamChat", ["CustomerSearch", "Desktop", "MessageStore", "PhoneSetup"]),
        feature("Colleagues", "Workspaces", ["CustomerSearch", "DocumentText", "MessageStore", "PhoneSetup"]),
        library("Apps/Outbound", "Pacing"),
        feature("Outbound", "Campaigns", ["Channels", "Imports", "MailFormat", "PhoneSetup", "TextFiles"]),
        feature("Outbound", "Dialer", ["Campaigns", "Pacing", "Calls"]),
        feature("Outbound", "MessageCampaigns", ["Campaigns", "Mail", "SMS"]),
        feature("Workforce", "Quality", ["MessageCampaigns", "Sentiment", "Calls", "TermSearch"]),
        library("Apps/Workforce", "Planning", ["Primitives", "TextFiles"]),
        feature("Workforce", "Workforce", ["Accounts", "Alerts", "Imports", "Planning", "WhatIf"]),
        feature("Workforce", "Coaching", ["Accounts", "Imports", "MessageStore", "Workforce"]),
        program("Apps", "tandem-apps", ["AllFeatures", "ServerRuntime", "TableFiles", arguments, lifecycle, logging]),
        // These let Scripts/build compile several programs in one parallel build.
        .target(name: "Servers", dependencies: ["tandem-node", "tandem-apps", "tandemctl"], path: "Scripts/Servers"),
        .target(name: "Programs", dependencies: ["Servers", "tandem-lab"], path: "Scripts/Programs"),
        benchmark("bench-calls-node", in: "Calls", ["SecureTransport", "NodeIO", arguments]),
        benchmark("bench-log-node", in: "Log", ["SecureTransport", "NodeIO", "Routing", arguments]),
        benchmark("bench-membership-node", in: "Membership", ["SecureTransport", "NodeIO", arguments]),
        benchmark("bench-match", in: "Match", ["Primitives", "Routing", arguments]),
        benchmark("bench-rules", in: "Rules", ["DecisionDocuments", "DecisionTables", "JSONDocuments"]),
        .target(
            name: "DrivenNode", dependencies: ["Cluster", "NodeIO", "NodeAssembly", logging, lifecycle],
            path: "Benchmarks/Driven", swiftSettings: strict),
        benchmark("bench-journey-driver", in: "Journey", ["DrivenNode", arguments]),
        benchmark("bench-route-driver", in: "Route", ["DrivenNode", arguments]),
        // tests
        .target(
            name: "FuzzTargets",
            dependencies: [
                "Primitives", "NodeLog", "Routing", "Membership", "Cluster", "JSONDocuments", "RuleDocuments", "NodeIO",
                "Cryptography", "SecureTransport", "OperatorCommands", "ContactCentre", "HTTPAPI",
                "DecisionDocuments", "DecisionTables", "CZlib", "TableFiles", "PhoneNumbers", "SaidValues",
            ], path: "Tests/Fuzz/Targets", swiftSettings: strict),
        test("Cluster/FuzzTests", ["FuzzTargets", "Primitives"]),
        test("Cluster/SimulationTests", ["Simulation", "Primitives"]),
        test("Cluster/PrimitivesTests", ["Primitives", "Cluster", "Routing"]),
        test("Cluster/ConsensusTests", ["Consensus", "Primitives"], exclude: ["Transcripts"]),
        test("Cluster/MembershipTests", ["Membership", "Primitives"], exclude: ["Transcripts"]),
        test("Cluster/NodeLogTests", ["NodeLog", "NodeIO", "CLZ4", "Primitives"]),
        test("Cluster/RoutingTests", ["Routing", "NodeIO", "Primitives"], exclude: ["Hours", "WorkItems"]),
        test("Cluster/ClusterTests", ["ContactCentre", "NodeIO"]),
        test("Cluster/DecisionTests", ["DecisionDocuments", "DecisionTables", "JSONDocuments"], exclude: ["Cases"]),
        test("TidyTests", []),
        test("Cluster/ValueParsingTests", ["PhoneNumbers", "MailAddresses", "NodeIO", "Primitives"]),
        test("Cluster/TablesTests", ["TableFiles", "Primitives"], exclude: ["Workbooks"]),
        test("Cluster/SecureTransportTests", ["SecureTransport", "COpenSSL", nio, nioPosix, nioHTTP1, logging]),
        test("Cluster/HTTPAPITests", ["HTTPAPI", "NodeIO", nio, nioPosix, nioHTTP1, lifecycle, hummingbirdCore]),
        test("Cluster/TandemctlTests", ["OperatorCommands", "ChildProcesses", "JSONDocuments", nio, nioPosix, yams]),
        test("Cluster/NodeConfigurationTests", ["NodeIO", "Primitives"]),
        test("Cluster/APIClientTests", ["APIClient", "TandemSDK", "Cryptography", "Primitives", nio, nioPosix]),
        test("Cluster/AcceptanceTests", ["APIClient", "TandemSDK", nioPosix]),
        .target(  // It has no tests of its own, so that it is optimized like the code that it is compared with.
            name: "ScenarioReference", dependencies: ["PhoneNumbers", "Scenarios", "Routing", "Primitives"],
            path: "Tests/Cluster/ScenarioReference", swiftSettings: strict),
        test("Cluster/ScenarioTests", ["ScenarioReference", "JSONDocuments"], exclude: ["Scenarios"]),
        test("Cluster/LabTests", ["History", "Linearizability", "TextFiles", yams]),
        .target(
            name: "AppsTestSupport", dependencies: ["AllFeatures", hummingbird, nioEmbedded, nioPosix],
            path: "Tests/Apps/AppsTestSupport", swiftSettings: tests),
        test(
            "Apps/LibrariesTests", ["AppsTestSupport"],
            exclude: ["Expressions/Cases", "Expressions/README.md", "SaidValues/Cases"]),
        test("Apps/AutomationTests", ["AppsTestSupport"], exclude: ["FlowEngine/Cases"]),
    ]
)
let features = package.targets.filter { $0.type == .regular && $0.path?.hasPrefix("Sources/Apps/") == true }
package.targets.append(library("Apps/Assembly", "AllFeatures", features.map { .byName(name: $0.name) }))
package.targets += [
    "Core", "Desktop", "Channels", "Website", "Phone", "Colleagues", "Outbound", "Tasks", "Insights", "Workforce",
].map { test("Apps/\($0)Tests", ["AppsTestSupport"]) }

// libFuzzer brings the main function of this program: it is built by `make fuzz` alone, with --sanitize=fuzzer.
if Context.environment["TANDEM_FUZZ"] != nil {
    package.targets.append(
        .executableTarget(
            name: "tandem-fuzz", dependencies: ["FuzzTargets"], path: "Tests/Fuzz/Entry",
            swiftSettings: strict + [.unsafeFlags(["-parse-as-library"])]))
}

// SwiftPM recompiles a target only when a direct dependency changes, although its code also contains the layouts of
// types from indirect ones. Make those direct, or an incremental build can produce programs that crash.
let libraries = package.targets.filter { $0.type == .regular }
func names(usedBy target: Target) -> [String] {
    target.dependencies.compactMap { if case .byNameItem(let name, _) = $0 { name } else { nil } }
}
for target in package.targets {
    var pending = names(usedBy: target)
    var known = Set(pending)
    while let next = pending.popLast() {
        for name in libraries.filter({ $0.name == next }).flatMap(names) where known.insert(name).inserted {
            target.dependencies.append(.byName(name: name))
            pending.append(name)
        }
    }
}
