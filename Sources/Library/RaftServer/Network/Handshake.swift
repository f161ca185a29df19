#if RealNodes
  import Raft

  /// The first frame of a connection: the protocol version, the cluster, the sender, the receiver and the sender's address.
  ///
  /// ```
  /// fastraft 1 shop 2 1 10.0.0.2:7001
  /// fastraft 2 shop 2 1 10.0.0.2:7001 CREDENTIALS
  /// ```
  ///
  /// Version 2 is for nodes with a ``PeerVerifier``. The receiver replies with its own handshake, and the sender confirms with an empty
  /// frame. Version 1 is for nodes without one, such as those whose storage has no metadata, and messages follow immediately. Either side
  /// may instead send the reason why it rejects the connection, and close it.
  struct Handshake: Hashable, Sendable {
    static let byteCountMax: Int = 512
    /// The reply to a version 2 handshake from a node without a verifier. The exact text is part of the protocol.
    static let unknownVersionReply: String = "it does not greet as a node does"

    /// The reply to a process that has called itself.
    static let ownCallReply: String = "this node has called its own address"

    var cluster: String
    var from: NodeID
    var to: NodeID
    var address: String
    /// The sender's credentials, from ``PeerVerifier/credentials(for:)``. Nil in version 1 of the handshake.
    var credentials: String?

    /// Nil unless the sender is a ``ReplicatedNode`` that uses version 2.
    var nodeCredentials: Credentials? { credentials.flatMap { Credentials($0) } }

    /// Tells the sender's process from any other with the same ID.
    var runID: UInt64? { nodeCredentials?.sender.runID }

    var encoded: [UInt8] {
      Array("fastraft \(credentials == nil ? 1 : 2) \(cluster) \(from) \(to) \(address)\(credentials.map { " \($0)" } ?? "")".utf8)
    }

    init(cluster: String, from: NodeID, to: NodeID, address: String, credentials: String? = nil) {
      (self.cluster, self.from, self.to, self.address, self.credentials) = (cluster, from, to, address, credentials)
    }

    init?(decoding bytes: [UInt8]) {
      let words: [String] = bytes.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false).map {
        String(decoding: $0, as: UTF8.self)
      }
      guard (words.count == 6 && words[1] == "1") || (words.count == 7 && words[1] == "2"), words[0] == "fastraft",
        let from = NodeID(words[3]), let to = NodeID(words[4]), from != noNode, !from.isLocalThread,
        (try? NetworkAddress(words[5])) != nil
      else { return nil }
      self.init(cluster: words[2], from: from, to: to, address: words[5], credentials: words.count == 7 ? words[6] : nil)
    }
  }

  /// Why a connection to a peer is closed.
  struct PeerRejection: Error, CustomStringConvertible {
    let description: String
    /// Whether the caller gets this node's handshake before the reason, so that it can see that it has lost its directory.
    let presentsCredentials: Bool

    /// The reason for a connection on which only one side uses TLS.
    static let tlsMismatch: String = "only one of the two nodes uses TLS; give every node a certificate, or none"
    private static let upgradeAdvice: String =
      "upgrade every node to 0.13 first, or stop the whole cluster and restart it with this release"

    init(_ description: String, presentsCredentials: Bool = false) {
      self.description = description
      self.presentsCredentials = presentsCredentials
    }

    static func unsupportedRelease(of peer: NodeID) -> PeerRejection {
      PeerRejection("node \(peer) runs a release before 0.13; \(upgradeAdvice)")
    }

    static func missingCredentials(of peer: NodeID) -> PeerRejection {
      PeerRejection("node \(peer) sends no credentials, so its storage has no metadata, or it is too old; if so, \(upgradeAdvice)")
    }

    /// Describes a connection's error, in plain words if it is a failure of TLS.
    static func explaining(_ error: any Error) -> String { TLSFailure.explanation(of: error) ?? "\(error)" }
  }
#endif
