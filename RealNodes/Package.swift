// swift-tools-version: 6.2

import PackageDescription

let strict: [SwiftSetting] = [.treatAllWarnings(as: .error)]
let server: [Target.Dependency] = ["Raft", "RaftRecording", "RaftServer", "RaftStorage"].map { .product(name: $0, package: "fastraft") }

/// What needs real nodes: examples, and the tests that run them as processes. A package of its own, so that whoever builds the program or the
/// core fetches and builds none of what these need.
let package = Package(
  name: "real-nodes",
  platforms: [.macOS(.v15)],
  products: [.executable(name: "fastraft-node", targets: ["fastraft-node"])],
  dependencies: [
    .package(name: "fastraft", path: "..", traits: ["RealNodes"]),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-log", from: "1.6.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.8.0"),
  ],
  targets: [
    // The program `fastraft serve` runs. It is none of the main package: that would fetch and build swift-nio for everybody, or, behind a second trait,
    // build everything anew each time.
    .executableTarget(
      name: "fastraft-node",
      dependencies: server + [
        .product(name: "ArgumentParser", package: "swift-argument-parser"), .product(name: "RaftTLS", package: "fastraft"),
        .product(name: "Logging", package: "swift-log"), .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ],
      swiftSettings: strict),
    .executableTarget(name: "key-value-server", dependencies: server, swiftSettings: strict),
    .testTarget(
      name: "RealNodesTests",
      dependencies: server + ["fastraft-node", "key-value-server"]
        + ["RaftCoding", "RaftTLS"].map { .product(name: $0, package: "fastraft") },
      swiftSettings: strict),
  ],
  swiftLanguageModes: [.v6]
)
