// swift-tools-version: 6.2

import PackageDescription

let strict: [SwiftSetting] = Context.environment["FASTRAFT_STRICT"] == "1" ? [.treatAllWarnings(as: .error)] : []

/// A separate package, so that the library is measured as its users build it: without mutant hooks or `unsafeFlags`.
let package = Package(
  name: "benchmarks",
  platforms: [.macOS(.v15)],
  dependencies: [.package(name: "fastraft", path: "..", traits: [])],
  targets: [
    .target(name: "CAllocationCounter"),
    // This target shares its sources with `fastraft-bench core`, so that the two programs run the same benchmark.
    .executableTarget(
      name: "own-storage", dependencies: ["CAllocationCounter", .product(name: "Raft", package: "fastraft")], swiftSettings: strict),
    // A wrapper that runs the script `servers/compare`.
    .executableTarget(name: "real-nodes", dependencies: [.product(name: "_Platform", package: "fastraft")], swiftSettings: strict),
  ],
  swiftLanguageModes: [.v6]
)
