/// Builds `fastraft-node` and benchmarks it with `Benchmarks/servers/compare`. By default it compares the throughput of the two tracks.
/// With the argument `recording`, it measures the recorder's overhead.
import Platform

func run(_ arguments: [String]) throws {
  let status: Int32 = try Subprogram(arguments[0], Array(arguments.dropFirst()), files: [0, 1, 2]).waitUntilExit().shellStatus
  if status != 0 { exit(status) }
}

let root: String = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../..").standardized.path
let arguments: [String] = Array(CommandLine.arguments.dropFirst())
try run(["swift", "build", "-c", "release", "--package-path", "\(root)/RealNodes", "--product", "fastraft-node"])
let options: [String] = arguments.first == "recording" ? ["--table"] + arguments : ["--table", "throughput"] + arguments
try run(["\(root)/Benchmarks/servers/compare"] + options)
