/// Builds `fastraft-node` and benchmarks it with `Benchmarks/servers/compare`. By default it compares the throughput of the two tracks.
/// With the argument `recording`, it measures the recorder's overhead.
import Foundation

func run(_ arguments: [String]) throws {
  let process: Process = try Process.run(URL(filePath: "/usr/bin/env"), arguments: arguments)
  process.waitUntilExit()
  if process.terminationStatus != 0 { exit(process.terminationStatus) }
}

let root: String = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../..").standardized.path
let arguments: [String] = Array(CommandLine.arguments.dropFirst())
try run(["swift", "build", "-c", "release", "--package-path", "\(root)/RealNodes", "--product", "fastraft-node"])
let options: [String] = arguments.first == "recording" ? ["--table"] + arguments : ["--table", "throughput"] + arguments
try run(["\(root)/Benchmarks/servers/compare"] + options)
