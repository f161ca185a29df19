#if RealNodes
  import NIOCore
  import NIOSSL
  import Raft
  import RaftServer

  /// Mutual TLS for the connections of a cluster.
  ///
  /// ```swift
  /// var options = TCPTransport.Options()
  /// options.security = try TLSFiles(certificate: "node.pem", key: "node.key", authority: "cluster.pem")
  /// ```
  ///
  /// Use a certificate authority that signs only for this cluster. Host names are not verified, since a node's address may change. URIs
  /// among a certificate's subject alternative names restrict what its holder may do:
  ///
  /// | URI | roles |
  /// | --- | --- |
  /// | `fastraft:node:3` | node 3, client, observer |
  /// | `fastraft:client` | client |
  /// | `fastraft:observer` | observer |
  /// | none that starts with `fastraft:` | any node, client, observer |
  public struct TLSFiles: ConnectionSecurity {
    /// A file that cannot be used.
    public struct UnusableFile: Error, CustomStringConvertible {
      /// The file's path.
      public var path: String
      /// What was expected and what went wrong.
      public var reason: String
      /// The error in one line.
      public var description: String { "\(path): \(reason)" }
    }

    private let context: NIOSSLContext

    /// Reads the files, which must be in PEM format.
    ///
    /// - Parameters:
    ///   - certificate: this node's certificate, followed by any intermediates.
    ///   - key: the certificate's private key.
    ///   - authority: the certificate authority that peers are verified against.
    /// - Throws: ``UnusableFile``.
    public init(certificate: String, key: String, authority: String) throws {
      let chain = try Self.read(certificate, "a certificate in PEM") { try NIOSSLCertificate.fromPEMFile(certificate) }
      let roots = try Self.read(authority, "the authority's certificate in PEM") { try NIOSSLCertificate.fromPEMFile(authority) }
      let privateKey = try Self.read(key, "a private key in PEM") { try NIOSSLPrivateKey(file: key, format: .pem) }
      if chain.isEmpty { throw UnusableFile(path: certificate, reason: "expected a certificate in PEM, found none") }
      if roots.isEmpty { throw UnusableFile(path: authority, reason: "expected the authority's certificate in PEM, found none") }
      var setting = TLSConfiguration.makeServerConfigurationWithMTLS(
        certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(privateKey), trustRoots: .certificates(roots))
      setting.minimumTLSVersion = .tlsv13
      // This fails if the key does not match the certificate.
      context = try Self.read(key, "the key of \(certificate)") { try NIOSSLContext(configuration: setting) }
    }

    private static func read<Value>(_ path: String, _ expected: String, _ body: () throws -> Value) throws -> Value {
      do { return try body() } catch { throw UnusableFile(path: path, reason: "expected \(expected): \(error)") }
    }

    /// Adds TLS to a connection.
    public func protect(_ channel: any Channel, isServer: Bool) throws {
      let handlers = channel.pipeline.syncOperations
      if isServer {
        try handlers.addHandler(NIOSSLServerHandler(context: context))
      } else {
        try handlers.addHandler(NIOSSLClientHandler(context: context, serverHostname: nil))
      }
    }

    /// Whether the other side's certificate grants `role`. An unknown `fastraft:` URI grants nothing.
    public func permits(_ role: ConnectionRole, on channel: any Channel) -> Bool {
      guard let certificate: NIOSSLCertificate = try? channel.pipeline.syncOperations.nioSSL_peerCertificate() else { return false }
      let grants: [String] = certificate._subjectAlternativeNames().filter { $0.nameType == .uri }
        .map { String(decoding: $0.contents, as: UTF8.self).lowercased() }.filter { $0.utf8.starts(with: "fastraft:".utf8) }
      if grants.isEmpty { return true }
      let nodes: [NodeID] = grants.filter { $0.hasPrefix("fastraft:node:") }.compactMap { NodeID($0.dropFirst("fastraft:node:".count)) }
      switch role {
      case .node(let node): return nodes.contains(node)
      case .client: return !nodes.isEmpty || grants.contains("fastraft:client")
      case .observer: return !nodes.isEmpty || grants.contains("fastraft:observer")
      }
    }
  }
#endif
