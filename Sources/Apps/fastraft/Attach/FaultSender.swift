import Platform
import Raft
import RaftRecording
import Simulation
import TextFormats

/// Sends fault commands to nodes that were started with `--allow-faults`.
struct FaultSender {
  private let ports: [HostAddress]
  private let token: String

  /// Resolves the addresses and reads the authentication token.
  ///
  /// - Throws: ``Failure`` if an address is invalid or the file does not contain a token.
  init(addresses: [String], tokenFile: String) throws {
    ports = try addresses.map(HostAddress.init)
    let expected = "the file that contains the nodes' secret token"
    let words = try TextFile.read(tokenFile, expected: expected).split(whereSeparator: \.isWhitespace)
    guard words.count == 1 else { throw Failure.unusable("\(tokenFile): has \(counted(words.count, "word")); expected \(expected)") }
    token = String(words[0])
  }

  /// Checks that every server is reachable and accepts the token, and throws ``Failure`` otherwise.
  func check() throws {
    for port in ports {
      // Retry, because nodes that were just started may not be listening yet.
      let deadline = ContinuousClock.now + .seconds(2)
      while ContinuousClock.now < deadline, (try? ask(port, nil)) == nil { usleep(50_000) }
      _ = try ask(port, nil)
    }
  }

  /// Sends a fault command to every server. Each server applies the part that concerns its own nodes.
  ///
  /// - Throws: ``Failure`` if the command was not applied at every node that it names.
  func send(_ fault: FaultCommand) throws {
    let answers = ports.map { port in Result { try ask(port, fault) } }
    let appliedAt = answers.flatMap { (try? $0.get()) ?? [] }
    let missing = fault.nodes.filter { !appliedAt.contains($0) }
    if missing.isEmpty && !appliedAt.isEmpty { return }
    for answer in answers { _ = try answer.get() }
    let part = appliedAt.isEmpty ? "" : "applied only at \(nodeNames(appliedAt)): "
    throw Failure.unusable("\(part)no --faults address reaches \(nodeNames(missing))")
  }

  /// Sends a fault command to one server and returns the nodes at which it was applied. If `fault` is nil, only checks the token.
  private func ask(_ port: HostAddress, _ fault: FaultCommand?) throws -> [NodeID] {
    let exchange = HTTPExchange(
      fault == nil ? "GET" : "POST", port, "/orders", body: fault?.description ?? "", headers: ["Authorization: Bearer \(token)"],
      timeout: .seconds(5))
    switch exchange.wait() {
    case .answered(200, let text): return text.split(separator: " ").compactMap { NodeID($0) }
    case .answered(421, _): return []
    case .answered(409, let text): throw Failure.unusable(withNodeNames(text))
    case .answered(_, let text): throw Failure.unusable("\(port.text): \(text.prefix(400))")
    case .failed(let reason): throw Failure.unusable("\(port.text): \(reason); expected nodes that were started with --allow-faults")
    }
  }
}
