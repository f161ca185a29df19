// swift-tools-version: 6.2

import PackageDescription

let raft: [Target.Dependency] = ["Raft", "RaftCoding", "RaftRecording", "RaftStorage"].map { .product(name: $0, package: "fastraft") }

let package = Package(
  name: "counters",
  platforms: [.macOS(.v15)],
  dependencies: [.package(name: "fastraft", path: "../..", traits: [])],
  targets: [
    .executableTarget(name: "counters", dependencies: raft),
    .testTarget(name: "CountersTests", dependencies: ["counters"]),
  ]
)
