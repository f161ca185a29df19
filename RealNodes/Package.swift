// swift-tools-version: 6.2

import PackageDescription

let strict: [SwiftSetting] = Context.environment["FASTRAFT_STRICT"] == "1" ? [.treatAllWarnings(as: .error)] : []
let server: [Target.Dependency] = ["Raft", "RaftRecording", "RaftServer", "RaftStorage"].map { .product(name: $0, package: "fastraft") }

/// The programs and tests that need swift-nio. They are a separate package, so that building `fastraft` or the core does not fetch it.
let package: Package = Package(
  name: "real-nodes",
  platforms: [.macOS(.v15)],
  products: [.executable(name: "fastraft-node", targets: ["fastraft-node"])],
  traits: [
    .trait(
      name: "TLS", description: "Certificates for fastraft-node. Without it, BoringSSL is not built and nodes listen only on loopback."),
    .default(enabledTraits: ["TLS"]),
  ],
  dependencies: [
    .package(name: "fastraft", path: "..", traits: ["RealNodes"]),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
    .package(url: "https://github.com/apple/swift-metrics", from: "2.7.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.8.0"),
  ],
  targets: [
    // The program that `fastraft serve` runs.
    .executableTarget(
      name: "fastraft-node",
      dependencies: server + [
        .product(name: "_Platform", package: "fastraft"), .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "RaftTLS", package: "fastraft", condition: .when(traits: ["TLS"])),
        .product(name: "Logging", package: "swift-log"), .product(name: "CoreMetrics", package: "swift-metrics"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ],
      swiftSettings: strict),
    .executableTarget(name: "key-value-server", dependencies: server, swiftSettings: strict),
    .testTarget(
      name: "RealNodesTests",
      dependencies: server + ["fastraft-node", "key-value-server"]
        + ["RaftCoding", "RaftTLS", "_Platform"].map { .product(name: $0, package: "fastraft") },
      swiftSettings: strict),
  ],
  swiftLanguageModes: [.v6]
)
