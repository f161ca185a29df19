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
  targets: apps + screen + analysis + simulator + libraries + support + tools + testTargets,
  swiftLanguageModes: [.v6]
)

// MARK: - Targets

/// `Raft` and the two modules that run it in a simulated cluster.
var session: [Target.Dependency] { ["Raft", "RaftSession", "RaftSimulation"] }

var apps: [Target] {
  [
    Layer.apps.cModule("CBuildOrigin", settings: commit),
    Layer.apps.cModule("CCrashGuard"),
    Layer.apps.cModule("CNcurses", settings: wideCharacters, linking: ncurses),
    Layer.apps.module("NcursesTerminal", ["CCrashGuard", "CNcurses", "TerminalUI"]),
    Layer.apps.module("UserFiles", ["Platform", "TerminalUI", "TextFormats", "Themes"]),
    Layer.apps.module(
      "WebScreen",
      session + [
        "Pictures", "Presentation", "RaftExport", "RaftLessons", "RaftRecording", "RaftTraces", "TerminalUI", "TextFormats", "Themes",
      ]),
    .executableTarget(
      name: "fastraft",
      dependencies: session + [
        "CBuildOrigin", "ClusterView", "ClusterViewBuilder", "LatencyTables", "NcursesTerminal", "Pictures", "Platform", "Presentation",
        "Races", "RaftExplanation", "RaftExplorer", "RaftExport", "RaftLessons", "RaftRecording", "RaftSearch", "RaftTraces",
        "RaftTranscripts", "RaftVerification", "TerminalUI", "UserFiles", argumentParser,
      ],
      path: "Sources/Apps/fastraft", swiftSettings: explicitImports),
  ]
}

var screen: [Target] {
  [
    Layer.screen.module("Pictures", ["ClusterView", "Raft", "TerminalUI", "TextFormats"]),
    Layer.screen.module(
      "Presentation",
      session + [
        "ClusterView", "ClusterViewBuilder", "Pictures", "Races", "RaftExplanation", "RaftExport", "RaftLessons", "RaftRecording",
        "RaftSearch", "RaftTraces", "RaftTranscripts", "TerminalUI", "TextFormats",
      ]),
    Layer.screen.module(
      "RaftExport",
      session + [
        "BuiltInFiles", "ClusterView", "ClusterViewBuilder", "Pictures", "Races", "RaftExplanation", "RaftTraces", "TerminalUI",
        "TextFormats",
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

var analysis: [Target] {
  [
    Layer.analysis.module("ClusterView", ["Raft"]),
    Layer.analysis.module("ClusterViewBuilder", session + ["ClusterView", "RaftExplanation", "RaftTraces", "TextFormats"]),
    Layer.analysis.module("LatencyTables", ["RaftSimulation", "Tables", "TextFormats"]),
    Layer.analysis.module("Races", session + ["LatencyTables", "RaftCoding", "TextFormats"]),
    Layer.analysis.module("RaftExplanation", session + ["TextFormats"]),
    Layer.analysis.module(
      "RaftLessons", session + ["BuiltInFiles", "ClusterView", "ClusterViewBuilder", "RaftExplanation", "Tables", "TextFormats"]),
    Layer.analysis.module("RaftTraces", ["ClusterView", "HistoryChecker", "Raft", "TextFormats"]),
  ]
}

var simulator: [Target] {
  [
    Layer.simulator.module("RaftExplorer", session + ["RaftSearch"]),
    Layer.simulator.module("RaftSchedules", ["Raft", "RaftSimulation", "TextFormats"]),
    Layer.simulator.module("RaftSearch", session + ["TextFormats"]),
    Layer.simulator.module("RaftSession", ["BuiltInFiles", "Raft", "RaftRecording", "RaftSimulation", "TextFormats"]),
    Layer.simulator.module("RaftSimulation", ["HistoryChecker", "Raft", "TextFormats"]),
    Layer.simulator.module("RaftTranscripts", ["Raft"]),
    Layer.simulator.module("RaftVerification", session + ["BuiltInFiles", "RaftExplorer", "RaftSchedules", "RaftSearch", "TextFormats"]),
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
    Layer.support.module("HistoryChecker", []),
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
        "CAllocationCounter", "CPseudoTerminal", "NcursesTerminal", "Platform", "Presentation", "Races", "RaftCoding", "RaftTraces",
        "UserFiles", argumentParser,
      ]),
    tool(
      "fuzz-inputs", at: "Tools/Fuzzing",
      [
        "LatencyTables", "Platform", "Races", "RaftCoding", "RaftExport", "RaftLessons", "RaftTraces", "RaftTranscripts",
        "RaftVerification",
        "UserFiles",
      ],
      exclude: ["Corpus", "fuzz"]),
    tool("native-page", at: "Tools/NativePage", ["Platform", "WebScreen"]),
    tool("screen-monkey", at: "Tools/ScreenMonkey", ["NcursesTerminal", "Presentation"]),
    tool("terminal-probe", at: "Tools/TerminalProbe", ["NcursesTerminal", "TerminalUI", "UserFiles"]),
  ]
}

var testTargets: [Target] {
  [
    .target(name: "StoredFields", path: "Tests/StoredFields", swiftSettings: strict),
    .target(
      name: "TestSupport", dependencies: ["Platform", "Raft", "RaftSchedules", "RaftSimulation", "TextFormats"], path: "Tests/TestSupport",
      swiftSettings: strict),
    Layer.analysis.tests("ClusterViewTests", ["ClusterView"]),
    Layer.apps.tests("FastraftTests", ["fastraft", "fuzz-inputs", "screen-monkey", "terminal-probe", "TestSupport"]),
    Layer.analysis.tests("ClusterViewBuilderTests", ["ClusterViewBuilder", "TestSupport"]),
    Layer.analysis.tests("LatencyTablesTests", ["LatencyTables", "RaftSession"]),
    Layer.analysis.tests("RacesTests", ["Races", "RaftExplanation", "TestSupport"]),
    Layer.apps.tests("NcursesTerminalTests", ["NcursesTerminal", "UserFiles"]),
    Layer.screen.tests("PresentationTests", ["Presentation", "TestSupport", "UserFiles"], exclude: ["Screens"]),
    Layer.library.tests("RaftCodingTests", ["Raft", "RaftCoding"], exclude: ["Golden"]),
    Layer.analysis.tests("RaftExplanationTests", ["ClusterViewBuilder", "RaftExplanation", "TestSupport"]),
    Layer.screen.tests("RaftExportTests", ["RaftExport", "TestSupport"]),
    Layer.analysis.tests("RaftLessonsTests", ["RaftLessons", "TestSupport"]),
    Layer.library.tests(
      "RaftObservationTests",
      [
        "RaftObservation", logging, product("InMemoryLogging", of: "swift-log", traits: ["Program", "Observation"]),
        product("MetricsTestKit", of: "swift-metrics", traits: ["Program", "Observation"]),
      ]),
    Layer.library.tests("RaftRecordingTests", ["RaftRecording", "RaftSchedules", "RaftSession"]),
    Layer.simulator.tests(
      "RaftSessionTests", ["ClusterViewBuilder", "RaftExplanation", "RaftSession", "TestSupport"], exclude: ["Transcripts"]),
    Layer.simulator.tests("RaftSimulationTests", ["RaftExplanation", "RaftSimulation", "RaftVerification", "TestSupport"]),
    Layer.library.tests("RaftStorageTests", ["Platform", "RaftStorage", "RaftTesting", "TestSupport"]),
    Layer.library.tests("RaftTests", ["Raft", "RaftTesting", "StoredFields"]),
    Layer.analysis.tests("RaftTracesTests", ["RaftTraces", "TestSupport"], exclude: ["Cases"]),
    Layer.simulator.tests("RaftTranscriptsTests", ["RaftTranscripts", "TestSupport"], exclude: ["Transcripts"]),
    Layer.simulator.tests("RaftVerificationTests", ["RaftVerification", "StoredFields", "TestSupport"]),
    .testTarget(name: "RepositoryTests", dependencies: ["BuiltInFiles", "Raft", "TestSupport"], swiftSettings: strict),
    Layer.screen.tests("TerminalUITests", ["TerminalUI"]),
    Layer.support.tests("TextFormatsTests", ["TextFormats"]),
    Layer.apps.tests("UserFilesTests", ["UserFiles"]),
    Layer.apps.tests("WebScreenTests", ["native-page", "WebScreen"]),
  ]
}

/// The folders of `Sources` and `Tests`, from the top down. A module may import only its own layer and those below it.
@MainActor
enum Layer: String {
  case apps = "Apps"
  case screen = "Screen"
  case analysis = "Analysis"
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

/// CI sets `FASTRAFT_STRICT=1`. Elsewhere a newer compiler's warning must not stop the build, and Xcode rejects the flag in a dependency.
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
  var names = ["HistoryChecker", "Raft", "RaftSchedules", "RaftSimulation", "TerminalUI", "TextFormats"]
  if isThorough { names += ["ClusterView", "Races", "RaftExplorer", "RaftVerification"] }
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
