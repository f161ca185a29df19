// swift-tools-version: 6.2

import PackageDescription

let strict: [SwiftSetting] = [.treatAllWarnings(as: .error)]

/// Measures the library as its users build it: from another package, without mutant hooks or `unsafeFlags`.
let package = Package(
  name: "benchmarks",
  platforms: [.macOS(.v15)],
  dependencies: [.package(name: "fastraft", path: "..", traits: [])],
  targets: [
    .target(name: "CAllocationCounter"),
    // The files of `fastraft-bench core`, so that both measure the same.
    .executableTarget(
      name: "own-storage", dependencies: ["CAllocationCounter", .product(name: "Raft", package: "fastraft")], swiftSettings: strict),
    .executableTarget(
      name: "real-nodes", dependencies: ["Raft", "RaftCoding", "RaftRecording"].map { .product(name: $0, package: "fastraft") },
      swiftSettings: strict),
  ],
  swiftLanguageModes: [.v6]
)
