import Foundation
import Raft
import RaftRecording
import Simulation
import Testing

@Suite("fastraft open") struct OpenCommandTests {
  /// Writes the recordings of a small cluster to `directory`.
  private func record(in directory: String, fastPath: Bool = true) throws {
    try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
    var cluster = Cluster(settings: ClusterSettings(nodeCount: 3, fastPath: fastPath), traceLogger: nil) { _ in
      FlightRecorder(directory: directory)
    }
    cluster.apply(.campaign(1))
    for number in 1...40 { cluster.apply(.deliver(number)) }
    cluster.apply(.propose(node: 2, value: "apple"))
    for number in 1...80 { cluster.apply(.deliver(number)) }
    cluster.apply(.tick(nil))
  }

  @Test("--check reports whether the recordings replay correctly, also as JSON")
  func check() throws {
    let files = try TemporaryFiles()
    let directory = files.file("recordings").path
    try record(in: directory)
    let result = try Fastraft.run(["open", directory, "--check"])
    #expect(result.status == 0, "\(result.errors)")
    #expect(result.output.contains("S1  1 file, "))
    #expect(result.output.contains("messages arrived as sent"))
    let json = try Fastraft.run(["open", directory, "--check", "--json"])
    let object = try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any]
    #expect(object?["agrees"] as? Bool == true)
  }

  @Test("--plain prints the events, and further commands continue from the last one")
  func plain() throws {
    let files = try TemporaryFiles()
    let directory = files.file("recordings").path
    try record(in: directory)
    let result = try Fastraft.run(["open", directory, "--plain"], input: "propose leader pear\nsettle\nexpect committed any pear\n")
    #expect(result.status == 0, "\(result.errors)")
    #expect(result.output.contains("starts its recording"))
    #expect(result.output.contains("‘apple’"))
  }

  @Test("Each kind of bad input gets a one-line error and a non-zero exit status")
  func badInput() throws {
    let files = try TemporaryFiles()
    let directory = files.file("recordings").path
    try record(in: directory)
    try record(in: files.file("classic").path, fastPath: false)
    let file = "\(directory)/node-1.000001.frlog"
    let bytes = try Data(contentsOf: URL(filePath: file))
    func changed(_ name: String, _ bytes: Data) throws -> String {
      try bytes.write(to: URL(filePath: files.file(name).path))
      return files.file(name).path
    }
    var damaged = bytes
    damaged[bytes.count / 2] ^= 1
    let cases: [(arguments: [String], words: String)] = [
      ([try changed("torn.frlog", bytes.dropLast(3))], "is torn"), ([try changed("damaged.frlog", damaged)], "is damaged"),
      ([try changed("text.frlog", Data("text".utf8))], "is not a node recording"),
      ([files.file("nothing").path], "No such file"),
      ([directory, files.file("classic").path], "do not belong together"),
    ]
    for (arguments, words) in cases {
      let result = try Fastraft.run(["open", "--check"] + arguments)
      #expect(result.status != 0, "\(words)")
      #expect(result.errors.contains(words), "\(words): \(result.errors)")
      #expect(result.errors.split(separator: "\n").count == 1, "\(result.errors)")
    }
  }
}
