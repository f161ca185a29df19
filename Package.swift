// swift-tools-version: 6.2

import PackageDescription

/// Every target of ours is held to the same bar: a warning fails the build.
let strict: [SwiftSetting] = [.treatAllWarnings(as: .error)]

/// Tests spend most of their time in the state machine, the simulated cluster and the grid of cells. A variable has them optimized in debug builds too, which takes
/// longer to build; see README. Whoever looks for a fault step by step leaves it out.
let optimized: [SwiftSetting] =
  Context.environment["FASTRAFT_OPTIMIZED"] == "1" ? [.unsafeFlags(["-O", "-assert-config", "Debug"], .when(configuration: .debug))] : []

/// What a file does not import it does not see. So nobody uses the whole of Foundation because a package of others does.
let sparing = strict + [.enableUpcomingFeature("MemberImportVisibility")]

/// The built-in scenarios, embedded in the code so that an installed program needs no files.
let scenarios: [Resource] = [
  "classic-commit",
  "contention",
  "crash-before-vote",
  "fast-commit",
  "first-steps",
  "late-joiner",
  "leader-dies-after-fast-commit",
  "leader-dies-with-minority",
  "lost-votes",
  "partition",
  "split-vote",
].map { .embedInCode("Scenarios/BuiltIn/\($0).fastraft") }

/// The built-in scenarios that switch a safety rule off, embedded likewise; named after the mutant.
let brokenRules: [Resource] = [
  "m1", "m2", "m3", "m4", "m5", "m6", "m7", "m8", "m8b", "m9", "m10", "m11", "m12", "m14", "m15", "m16", "m17", "m18", "m19", "m20", "m21",
  "m22", "m22b-append", "m22b-snapshot", "m22b-stored", "m22c", "m22d-drop", "m22d-wipe", "m23", "m24", "m25", "m26",
  "m26-fast", "m26-two-lives",
  "fast-despite-inherited-conf-change", "former-slot-content-wins", "older-writes-count-by-index", "repeated-grant-without-hints",
  "older-terms-committed-by-count", "vote-forgotten", "logs-not-compared", "acknowledgement-before-durable", "reads-unconfirmed",
  "commit-by-union", "inherited-conf-changes-forgotten",
].map { .embedInCode("Scenarios/BuiltIn/break-\($0).fastraft") }

/// The built-in lessons, embedded likewise.
let lessons: [Resource] = [
  "a-rule-switched-off",
  "contention-and-fall-back",
  "figure-8",
  "leader-dies-after-a-fast-commit",
  "leader-election",
  "log-repair",
  "membership-changes",
  "partitions-and-stale-leaders",
  "quorum-arithmetic",
  "reads",
  "reads-by-lease",
  "replication-and-commit",
  "safety-in-one-picture",
  "snapshots",
  "split-votes-and-timers",
  "the-fast-track",
  "two-frontiers",
  "what-is-a-log",
  "why-the-new-leader-must-ask",
].map { .embedInCode("Lessons/BuiltIn/\($0).lesson") }

/// A product of another package. Each belongs to traits: who depends on the libraries alone turns them off, and fetches none of them.
func product(_ name: String, of package: String, traits: Set<String>) -> Target.Dependency {
  .product(name: name, package: package, condition: .when(traits: traits))
}

let argumentParser = product("ArgumentParser", of: "swift-argument-parser", traits: ["Program"])
let tomlKit = product("TOMLKit", of: "TOMLKit", traits: ["Program"])
let logging = product("Logging", of: "swift-log", traits: ["Program", "Observation", "RealNodes"])
let metrics = product("Metrics", of: "swift-metrics", traits: ["Program", "Observation", "RealNodes"])

/// What real nodes need beside these. Without their trait the target is empty, and none of it is fetched.
let networking =
  ["NIOCore", "NIOHTTP1", "NIOPosix"].map { product($0, of: "swift-nio", traits: ["RealNodes"]) } + [
    product("ServiceLifecycle", of: "swift-service-lifecycle", traits: ["RealNodes"])
  ]

/// The library with wide characters has a name of its own where there is one without them too.
let ncurses: [LinkerSetting] = [
  .linkedLibrary("ncurses", .when(platforms: [.macOS])), .linkedLibrary("ncursesw", .when(platforms: [.linux])),
]

/// What the program says it was built from. A release's script names the commit; a build that knows none stays the same from commit to commit.
let commit: [CSetting] = Context.environment["FASTRAFT_COMMIT"].map { [.define("FASTRAFT_COMMIT", to: "\"\($0)\"")] } ?? []

let package = Package(
  name: "fastraft",
  platforms: [.macOS(.v15), .iOS(.v18), .tvOS(.v18), .watchOS(.v11), .visionOS(.v2)],
  products: [
    .library(name: "Raft", targets: ["Raft"]),
    .library(name: "RaftCoding", targets: ["RaftCoding"]),
    .library(name: "RaftObservation", targets: ["RaftObservation"]),
    .library(name: "RaftRecording", targets: ["RaftRecording"]),
    .library(name: "RaftServer", targets: ["RaftServer"]),
    .library(name: "RaftStorage", targets: ["RaftStorage"]),
    .library(name: "RaftTLS", targets: ["RaftTLS"]),
    .library(name: "RaftTesting", targets: ["RaftTesting"]),
    .executable(name: "fastraft", targets: ["fastraft"]),
  ],
  traits: [
    .trait(name: "Program", description: "Everything: the program fastraft too, with argument parsing, and TOML for its settings."),
    .trait(name: "Observation", description: "The library RaftObservation: swift-log and swift-metrics."),
    .trait(name: "RealNodes", description: "The library RaftServer, which runs nodes over a network: swift-nio and what goes with it."),
    // One only: the compiler is told of each in an order that changes from run to run, and two would mean to build everything anew each time.
    .default(enabledTraits: ["Program"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-log", from: "1.6.0"),
    .package(url: "https://github.com/apple/swift-metrics", from: "2.5.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.86.0"),
    .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.34.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.8.0"),
    .package(url: "https://github.com/LebJe/TOMLKit", from: "0.6.0"),
  ],
  targets: [
    .target(name: "CAllocationCounter"),
    .executableTarget(
      name: "fastraft",
      dependencies: [
        "CBuildOrigin", "NcursesTerminal", "Platform", "Presentation", "RaftExploration", "RaftInterchange", "RaftRecording",
        "RaftSession", "RaftSimulation", "RaftTeaching",
        "TerminalUI", "UserFiles",
        argumentParser,
      ],
      swiftSettings: sparing),
    .executableTarget(
      name: "fastraft-bench",
      dependencies: [
        "CAllocationCounter", "CPseudoTerminal", "NcursesTerminal", "Presentation", "Raft", "RaftCoding", "RaftRecording", "RaftSession",
        "RaftSimulation",
        "TerminalUI", "UserFiles",
        argumentParser,
      ],
      swiftSettings: strict),
    .target(name: "CBuildOrigin", cSettings: commit),
    .target(name: "CCrashGuard"),
    .target(name: "CNcurses", linkerSettings: ncurses),
    .target(name: "CPseudoTerminal", linkerSettings: [.linkedLibrary("util", .when(platforms: [.linux]))]),
    .target(name: "NcursesTerminal", dependencies: ["CCrashGuard", "CNcurses", "TerminalUI"], swiftSettings: strict),
    .target(name: "Platform", swiftSettings: strict),
    .target(
      name: "Presentation",
      dependencies: [
        "Raft", "RaftExploration", "RaftInterchange", "RaftRecording", "RaftSession", "RaftSimulation", "RaftTeaching", "TerminalUI",
      ],
      swiftSettings: strict),
    .testTarget(
      name: "PresentationTests",
      dependencies: [
        "Presentation", "Raft", "RaftExploration", "RaftInterchange", "RaftRecording", "RaftSession", "RaftSimulation", "RaftTeaching",
        "TerminalUI",
        "UserFiles",
      ],
      exclude: ["Screens"],
      swiftSettings: strict),
    .target(name: "Raft", swiftSettings: strict + optimized),
    .target(name: "RaftCoding", dependencies: ["Raft"], swiftSettings: strict),
    .testTarget(name: "RaftCodingTests", dependencies: ["Raft", "RaftCoding"], exclude: ["Golden"], swiftSettings: strict),
    .target(
      name: "RaftInterchange", dependencies: ["Raft", "RaftSession", "RaftSimulation", "RaftTeaching"],
      resources: ["page-look.css", "race-page.html", "run-page.html"].map { .embedInCode("Export/WebPage/\($0)") }, swiftSettings: strict),
    .testTarget(
      name: "RaftInterchangeTests", dependencies: ["Raft", "RaftInterchange", "RaftSession", "RaftSimulation", "RaftTeaching"],
      exclude: ["Transcripts"],
      swiftSettings: strict),
    .target(name: "RaftObservation", dependencies: ["Raft", logging, metrics], swiftSettings: strict),
    .testTarget(
      name: "RaftObservationTests",
      dependencies: [
        "Raft", "RaftObservation", logging, product("InMemoryLogging", of: "swift-log", traits: ["Program", "Observation"]),
        product("MetricsTestKit", of: "swift-metrics", traits: ["Program", "Observation"]),
      ],
      swiftSettings: strict),
    .target(name: "RaftRecording", dependencies: ["Raft", "RaftCoding"], swiftSettings: strict),
    .testTarget(
      name: "RaftRecordingTests", dependencies: ["Raft", "RaftCoding", "RaftRecording", "RaftSession", "RaftSimulation"],
      swiftSettings: strict),
    .target(
      name: "RaftServer",
      dependencies: ["Raft", "RaftCoding", "RaftObservation", "RaftRecording", "RaftStorage", logging, metrics] + networking,
      swiftSettings: strict),
    .target(name: "RaftStorage", dependencies: ["Raft", "RaftCoding"], swiftSettings: strict),
    .testTarget(name: "RaftStorageTests", dependencies: ["Raft", "RaftCoding", "RaftStorage", "RaftTesting"], swiftSettings: strict),
    // By itself, since the TLS library takes longer to build than everything else.
    .target(
      name: "RaftTLS",
      dependencies: [
        "RaftServer", product("NIOCore", of: "swift-nio", traits: ["RealNodes"]),
        product("NIOSSL", of: "swift-nio-ssl", traits: ["RealNodes"]),
      ],
      swiftSettings: strict),
    .target(name: "RaftTesting", dependencies: ["Raft"], swiftSettings: strict),
    .testTarget(name: "RaftTests", dependencies: ["Raft", "RaftTesting"], swiftSettings: strict),
    .target(name: "RaftSimulation", dependencies: ["Raft"], swiftSettings: strict + optimized),
    .target(
      name: "RaftSession", dependencies: ["Raft", "RaftRecording", "RaftSimulation"],
      resources: scenarios + brokenRules, swiftSettings: strict),
    .target(
      name: "RaftTeaching", dependencies: ["Raft", "RaftSession", "RaftSimulation"], resources: lessons, swiftSettings: strict),
    .target(
      name: "RaftExploration", dependencies: ["Raft", "RaftSession", "RaftSimulation"],
      exclude: ["FastRaftModel.tla", "check", "searches"].map { "Specification/\($0)" },
      resources: ["FastRaft.tla", "FastRaftTrace.tla"].map { .embedInCode("Specification/\($0)") }, swiftSettings: strict),
    .testTarget(
      name: "RaftExplorationTests", dependencies: ["Raft", "RaftExploration", "RaftSession", "RaftSimulation"], swiftSettings: strict),
    .testTarget(
      name: "RaftSimulationTests", dependencies: ["Raft", "RaftSession", "RaftSimulation", "RaftTeaching"], exclude: ["Transcripts"],
      swiftSettings: strict),
    .target(name: "TerminalUI", swiftSettings: strict + optimized),
    .target(
      name: "UserFiles",
      dependencies: ["Platform", "TerminalUI", tomlKit],
      resources: [
        .embedInCode("../../themes/colorblind.toml"),
        .embedInCode("../../themes/dark.toml"),
        .embedInCode("../../themes/high-contrast.toml"),
        .embedInCode("../../themes/light.toml"),
        .embedInCode("../../themes/mono.toml"),
      ],
      swiftSettings: sparing),
    .executableTarget(
      name: "terminal-probe",
      dependencies: ["NcursesTerminal", "TerminalUI", "UserFiles"],
      path: "Tests/TerminalProbe",
      swiftSettings: strict),
    .executableTarget(
      name: "screen-monkey",
      dependencies: [
        "NcursesTerminal", "Presentation", "Raft", "RaftInterchange", "RaftSession", "RaftSimulation", "RaftTeaching", "TerminalUI",
      ],
      path: "Tests/ScreenMonkey",
      swiftSettings: strict),
    .executableTarget(
      name: "fuzz-inputs",
      dependencies: ["Platform", "Raft", "RaftCoding", "RaftInterchange", "RaftRecording", "RaftSession", "RaftTeaching", "UserFiles"],
      path: "Tests/Fuzzing",
      exclude: ["Corpus", "fuzz"],
      swiftSettings: strict),
    .testTarget(
      name: "FastraftTests",
      dependencies: ["Raft", "RaftRecording", "RaftSimulation", "fastraft", "fuzz-inputs", "screen-monkey", "terminal-probe"],
      swiftSettings: strict),
    .testTarget(name: "NcursesTerminalTests", dependencies: ["NcursesTerminal", "TerminalUI"], swiftSettings: strict),
    .testTarget(name: "UserFilesTests", dependencies: ["TerminalUI", "UserFiles"], swiftSettings: strict),
    .testTarget(name: "TerminalUITests", dependencies: ["TerminalUI"], swiftSettings: strict),
  ],
  swiftLanguageModes: [.v6]
)
