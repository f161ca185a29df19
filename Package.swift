// swift-tools-version: 6.2

import PackageDescription

let package = Package(
  name: "fastraft",
  platforms: [.macOS(.v15), .iOS(.v18), .tvOS(.v18), .watchOS(.v11), .visionOS(.v2)],
  products: [
    library("Raft"), library("RaftCoding"), library("RaftObservation"), library("RaftRecording"), library("RaftServer"),
    library("RaftStorage"), library("RaftTLS"), library("RaftTesting"), .executable(name: "fastraft", targets: ["fastraft"]),
    // Not public API. It is a product only so that the packages in RealNodes and Benchmarks can use it.
    .library(name: "_Platform", targets: ["Platform"]),
  ],
  traits: [
    .trait(name: "Program", description: "The fastraft program, with its argument parser and the core's mutant hooks."),
    .trait(name: "Observation", description: "The library RaftObservation, with swift-log and swift-metrics."),
    .trait(name: "RealNodes", description: "The libraries RaftServer and RaftTLS, with swift-nio."),
    // Keep this to one trait. SwiftPM passes traits to the compiler in random order, so two would force a full rebuild every time.
    .default(enabledTraits: ["Program"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
    .package(url: "https://github.com/apple/swift-metrics", from: "2.7.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.86.0"),
    .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.34.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.8.0"),
  ],
  targets: apps + screen + teaching + importers + views + verification + simulator + libraries + support + tools + testTargets,
  swiftLanguageModes: [.v6]
)

// MARK: - Targets

/// `Raft` and the two modules that run it in a simulated cluster.
var cluster: [Target.Dependency] { ["Raft", "Runs", "Simulation"] }

var apps: [Target] {
  [
    Layer.apps.cModule("CBuildOrigin", settings: commit),
    Layer.apps.cModule("CCrashGuard"),
    Layer.apps.cModule("CNcurses", settings: wideCharacters, linking: ncurses),
    Layer.apps.module("NcursesTerminal", ["CCrashGuard", "CNcurses", "TerminalUI"]),
    Layer.apps.module("UserFiles", ["Platform", "TerminalUI", "TextFormats", "Themes"]),
    Layer.apps.module(
      "WebScreen",
      cluster + ["Exports", "Lessons", "Pictures", "Presentation", "RaftRecording", "TerminalUI", "TextFormats", "Themes", "Traces"]),
    .executableTarget(
      name: "fastraft",
      dependencies: cluster + [
        "CBuildOrigin", "ClusterView", "ClusterViewBuilder", "Explanations", "Exploration", "Exports", "LatencyTables", "Lessons",
        "Narration", "NcursesTerminal", "Pictures", "Platform", "Presentation", "Races", "RaftRecording", "StateSearch", "TerminalUI",
        "Traces", "Transcripts", "Trials", "UserFiles", argumentParser,
      ],
      path: "Sources/Apps/fastraft", swiftSettings: explicitImports),
  ]
}

var screen: [Target] {
  [
    Layer.screen.module("Pictures", ["ClusterView", "Raft", "TerminalUI", "TextFormats"]),
    Layer.screen.module(
      "Presentation",
      cluster + [
        "ClusterView", "ClusterViewBuilder", "Explanations", "Exports", "Lessons", "Narration", "Pictures", "Races", "RaftRecording",
        "StateSearch", "TerminalUI", "TextFormats", "Traces", "Transcripts",
      ]),
    Layer.screen.module(
      "Exports",
      cluster + [
        "BuiltInFiles", "ClusterView", "ClusterViewBuilder", "Explanations", "Narration", "Pictures", "Races", "TerminalUI", "TextFormats",
        "Traces",
      ],
      exclude: [
        "lesson-page.html", "lesson-page.js", "page.css", "page.html", "pictures.js", "race-page.html", "race-page.js", "run-page.html",
        "run-page.js",
      ]
      .map { "WebPage/\($0)" }),
    Layer.screen.module("TerminalUI", []),
    Layer.screen.module("Themes", ["BuiltInFiles", "TerminalUI", "TextFormats"]),
  ]
}

var teaching: [Target] {
  [
    Layer.teaching.module(
      "Lessons", cluster + ["BuiltInFiles", "ClusterView", "ClusterViewBuilder", "Explanations", "Narration", "Tables", "TextFormats"]),
    Layer.teaching.module("Races", cluster + ["LatencyTables", "RaftCoding", "TextFormats"]),
  ]
}

var importers: [Target] {
  [
    Layer.importers.module("LatencyTables", ["Simulation", "Tables", "TextFormats"]),
    Layer.importers.module("Traces", ["ClusterView", "HistoryChecker", "Raft", "TextFormats"]),
  ]
}

var views: [Target] {
  [
    Layer.views.module("ClusterView", ["Raft"]),
    Layer.views.module("ClusterViewBuilder", cluster + ["ClusterView", "Explanations", "HistoryChecker", "TextFormats"]),
    Layer.views.module("Explanations", cluster + ["TextFormats"]),
    Layer.views.module("Narration", cluster + ["ClusterView", "ClusterViewBuilder", "Explanations", "StateSearch", "TextFormats"]),
  ]
}

var verification: [Target] {
  [
    Layer.verification.module("Exploration", cluster + ["StateSearch"]),
    Layer.verification.module("RandomSchedules", ["Raft", "Simulation", "TextFormats"]),
    Layer.verification.module("StateSearch", cluster + ["TextFormats"]),
    Layer.verification.module("Transcripts", ["Raft"]),
    Layer.verification.module("Trials", cluster + ["BuiltInFiles", "Exploration", "RandomSchedules", "StateSearch", "TextFormats"]),
  ]
}

var simulator: [Target] {
  [
    Layer.simulator.module("Runs", ["BuiltInFiles", "Raft", "RaftRecording", "Simulation", "TextFormats"]),
    Layer.simulator.module("Simulation", ["HistoryChecker", "Raft", "RaftCoding", "TextFormats"]),
  ]
}

var libraries: [Target] {
  [
    Layer.library.cModule("CChecksum"),
    Layer.library.module("Raft", []),
    Layer.library.module("RaftCoding", ["CChecksum", "Raft"]),
    Layer.library.module("RaftObservation", ["Raft", logging, metrics]),
    Layer.library.module("RaftRecording", ["Raft", "RaftCoding"]),
    Layer.library.module(
      "RaftServer", ["Raft", "RaftCoding", "RaftObservation", "RaftRecording", "RaftStorage", logging, metrics] + networking,
      settings: strict),
    Layer.library.module("RaftStorage", ["Raft", "RaftCoding"]),
    Layer.library.module("RaftTesting", ["Raft"]),
    // Separate from RaftServer, because BoringSSL takes longer to build than everything else.
    Layer.library.module(
      "RaftTLS",
      [
        "Raft", "RaftServer", product("NIOCore", of: "swift-nio", traits: ["RealNodes"]),
        product("NIOEmbedded", of: "swift-nio", traits: ["RealNodes"]), product("NIOSSL", of: "swift-nio-ssl", traits: ["RealNodes"]),
      ], settings: strict),
  ]
}

var support: [Target] {
  [
    Layer.support.cModule("CBuiltInFiles"),
    Layer.support.module("BuiltInFiles", ["CBuiltInFiles"]),
    Layer.support.module("HistoryChecker", ["TextFormats"]),
    Layer.support.module("Platform", []),
    Layer.support.module("Tables", ["TextFormats"]),
    Layer.support.module("TextFormats", []),
  ]
}

var tools: [Target] {
  [
    .target(name: "CAllocationCounter", path: "Benchmarks/Sources/CAllocationCounter"),
    .target(
      name: "CPseudoTerminal", path: "Benchmarks/Sources/CPseudoTerminal",
      linkerSettings: [.linkedLibrary("util", .when(platforms: [.linux]))]),
    tool(
      "fastraft-bench", at: "Benchmarks/Sources/fastraft-bench",
      [
        "CAllocationCounter", "CPseudoTerminal", "NcursesTerminal", "Platform", "Presentation", "Races", "RaftCoding", "Traces",
        "UserFiles", argumentParser,
      ]),
    tool(
      "fuzz-inputs", at: "Tools/Fuzzing",
      ["Exports", "LatencyTables", "Lessons", "Platform", "Races", "RaftCoding", "Traces", "Transcripts", "Trials", "UserFiles"],
      exclude: ["Corpus", "fuzz"]),
    tool("native-page", at: "Tools/NativePage", ["Platform", "WebScreen"]),
    tool("screen-monkey", at: "Tools/ScreenMonkey", ["NcursesTerminal", "Presentation", "UserFiles"]),
    tool("terminal-probe", at: "Tools/TerminalProbe", ["NcursesTerminal", "TerminalUI", "UserFiles"]),
  ]
}

var testTargets: [Target] {
  [
    .target(name: "StoredFields", path: "Tests/StoredFields", swiftSettings: strict),
    .target(name: "TestRuns", dependencies: cluster + ["RandomSchedules"], path: "Tests/TestRuns", swiftSettings: strict),
    .target(name: "TestSupport", dependencies: ["Platform", "Raft", "TextFormats"], path: "Tests/TestSupport", swiftSettings: strict),
    Layer.apps.tests("FastraftTests", ["fastraft", "fuzz-inputs", "screen-monkey", "terminal-probe", "TestSupport"]),
    Layer.apps.tests("NcursesTerminalTests", ["NcursesTerminal", "UserFiles"]),
    Layer.apps.tests("UserFilesTests", ["UserFiles"]),
    Layer.apps.tests("WebScreenTests", ["native-page", "TestSupport", "WebScreen"]),
    Layer.screen.tests("ExportsTests", ["Exports", "RandomSchedules", "TestSupport"]),
    Layer.screen.tests("PicturesTests", ["Pictures"]),
    Layer.screen.tests("PresentationTests", ["Presentation", "TestRuns", "TestSupport", "UserFiles"], exclude: ["Screens"]),
    Layer.screen.tests("TerminalUITests", ["TerminalUI"]),
    Layer.teaching.tests("LessonsTests", ["Lessons", "TestRuns", "TestSupport"]),
    Layer.teaching.tests("RacesTests", ["Races", "TestSupport"]),
    Layer.importers.tests("LatencyTablesTests", ["LatencyTables", "Runs"]),
    Layer.importers.tests("TracesTests", ["TestSupport", "Traces"], exclude: ["Cases"]),
    Layer.views.tests("ClusterViewBuilderTests", ["ClusterViewBuilder", "TestRuns", "TestSupport"]),
    Layer.views.tests("ClusterViewTests", ["ClusterView"]),
    Layer.views.tests("ExplanationsTests", ["Explanations", "Narration", "TestRuns", "TestSupport"]),
    Layer.views.tests("NarrationTests", ["Narration", "TestRuns", "TestSupport"]),
    Layer.verification.tests("TranscriptsTests", ["Simulation", "TestSupport", "Transcripts"], exclude: ["Transcripts"]),
    Layer.verification.tests("TrialsTests", ["StoredFields", "TestSupport", "Trials"]),
    Layer.simulator.tests(
      "RunsTests", ["Explanations", "Runs", "TestRuns", "TestSupport"], exclude: ["Transcripts"]),
    Layer.simulator.tests("SimulationTests", ["Explanations", "RandomSchedules", "Simulation", "TestSupport"]),
    Layer.library.tests("RaftCodingTests", ["Raft", "RaftCoding", "TestSupport"], exclude: ["Golden"]),
    Layer.library.tests(
      "RaftObservationTests",
      [
        "RaftObservation", logging, product("InMemoryLogging", of: "swift-log", traits: ["Program", "Observation"]),
        product("MetricsTestKit", of: "swift-metrics", traits: ["Program", "Observation"]),
      ]),
    Layer.library.tests("RaftRecordingTests", ["RaftRecording", "RandomSchedules", "Runs", "TestSupport"]),
    Layer.library.tests("RaftStorageTests", ["Platform", "RaftStorage", "RaftTesting", "TestSupport"]),
    Layer.library.tests("RaftTests", ["Raft", "RaftTesting", "StoredFields", "TestSupport"]),
    Layer.support.tests("TextFormatsTests", ["TextFormats"]),
    .testTarget(name: "RepositoryTests", dependencies: ["BuiltInFiles", "Raft", "TestSupport"], swiftSettings: strict),
  ]
}

/// The folders of `Sources` and `Tests`, from the top down. A module may import only its own layer and those below it.
@MainActor
enum Layer: String {
  case apps = "Apps"
  case screen = "Screen"
  case teaching = "Teaching"
  case importers = "Importers"
  case views = "Views"
  case verification = "Verification"
  case simulator = "Simulator"
  case library = "Library"
  case support = "Support"

  func module(
    _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = [], settings: [SwiftSetting] = explicitImports
  ) -> Target {
    .target(name: name, dependencies: dependencies, path: "Sources/\(rawValue)/\(name)", exclude: exclude, swiftSettings: settings)
  }

  func cModule(_ name: String, settings: [CSetting]? = nil, linking: [LinkerSetting]? = nil) -> Target {
    .target(name: name, path: "Sources/\(rawValue)/\(name)", cSettings: settings, linkerSettings: linking)
  }

  func tests(_ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
    .testTarget(name: name, dependencies: dependencies, path: "Tests/\(rawValue)/\(name)", exclude: exclude, swiftSettings: strict)
  }
}

@MainActor
func tool(_ name: String, at path: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
  .executableTarget(name: name, dependencies: dependencies, path: path, exclude: exclude, swiftSettings: strict)
}

func library(_ name: String) -> Product { .library(name: name, targets: [name]) }

// MARK: - Settings and dependencies

/// The scripts set this on CI's platform. Elsewhere a new warning must not stop the build, and Xcode rejects the flag in a dependency.
var strict: [SwiftSetting] { Context.environment["FASTRAFT_STRICT"] == "1" ? [.treatAllWarnings(as: .error)] : [] }

/// Makes each file import what it uses. Embedded Swift requires that, and it keeps all of Foundation from leaking in through a dependency.
var explicitImports: [SwiftSetting] { strict + [.enableUpcomingFeature("MemberImportVisibility")] }

/// A product of another package. It is fetched only if one of `traits` is enabled.
func product(_ name: String, of package: String, traits: Set<String>) -> Target.Dependency {
  .product(name: name, package: package, condition: .when(traits: traits))
}

var argumentParser: Target.Dependency { product("ArgumentParser", of: "swift-argument-parser", traits: ["Program"]) }
var logging: Target.Dependency { product("Logging", of: "swift-log", traits: ["Program", "Observation", "RealNodes"]) }
var metrics: Target.Dependency { product("Metrics", of: "swift-metrics", traits: ["Program", "Observation", "RealNodes"]) }

/// Without the trait `RealNodes`, `RaftServer` is empty and none of these dependencies is fetched.
var networking: [Target.Dependency] {
  ["NIOCore", "NIOHTTP1", "NIOPosix"].map { product($0, of: "swift-nio", traits: ["RealNodes"]) } + [
    product("ServiceLifecycle", of: "swift-service-lifecycle", traits: ["RealNodes"])
  ]
}

/// On Linux, wide-character support is a separate library.
var ncurses: [LinkerSetting] {
  [
    .linkedLibrary("ncurses", .when(platforms: [.macOS])), .linkedLibrary("ncursesw", .when(platforms: [.linux])),
  ]
}

/// These cannot be in a header: on Darwin, curses.h is a Clang module, which does not see the macros of the file that includes it.
var wideCharacters: [CSetting] { ["_GNU_SOURCE", "_XOPEN_SOURCE_EXTENDED", "NCURSES_WIDECHAR"].map { .define($0, to: "1") } }

/// The Git commit to embed in the program. Only release scripts set it, so an ordinary build is not invalidated by every new commit.
var commit: [CSetting] { Context.environment["FASTRAFT_COMMIT"].map { [.define("FASTRAFT_COMMIT", to: "\"\($0)\"")] } ?? [] }

/// The given names, and those of every target that they need.
func withDependencies(_ names: [String], among targets: [Target]) -> Set<String> {
  var needed: Set<String> = []
  var pending = names
  while let name = pending.popLast() {
    guard needed.insert(name).inserted, let target = targets.first(where: { $0.name == name }) else { continue }
    pending += importedNames(of: target)
  }
  return needed
}

func importedNames(of target: Target) -> [String] {
  var names: [String] = []
  for case .byNameItem(let name, _) in target.dependencies { names.append(name) }
  return names
}

// SwiftPM rebuilds a module only if a direct dependency changes. After a struct in any other has grown, the stale code would crash.
for target in package.targets {
  let direct = importedNames(of: target)
  let indirect = withDependencies(direct, among: package.targets).subtracting(direct)
  target.dependencies += indirect.sorted().map { .byName(name: $0) }
}

// MARK: - Tuning, which only the scripts turn on

// An unoptimized simulator is too slow to use, and a release build takes too long. So a debug build optimizes a few modules.
if let level = Context.environment["FASTRAFT_OPTIMIZED"], ["simulator", "1"].contains(level) {
  let isThorough = level == "1"
  var names = ["HistoryChecker", "Raft", "RandomSchedules", "Simulation", "TerminalUI", "TextFormats"]
  if isThorough { names += ["ClusterView", "Exploration", "Races", "Trials"] }
  // A debug build compiles file by file, so it could not specialize a generic function of another file.
  let wholeModule = ["-whole-module-optimization", "-disable-batch-mode", "-no-emit-module-separately-wmo", "-num-threads", "2"]
  let preconditionMessages = ["-assert-config", "Debug"]
  let flags = [isThorough ? "-O" : "-Osize"] + preconditionMessages + wholeModule
  for target in package.targets where names.contains(target.name) {
    target.swiftSettings?.append(.unsafeFlags(flags, .when(configuration: .debug)))
  }
}

// `swift test --filter` still builds every test target, so Tools/test-target removes the others.
if let list = Context.environment["FASTRAFT_TESTS"] {
  let needed = withDependencies(list.split(separator: ",").map(String.init), among: package.targets)
  package.targets.removeAll { !needed.contains($0.name) }
  package.products.removeAll { !needed.contains($0.name) }
}
