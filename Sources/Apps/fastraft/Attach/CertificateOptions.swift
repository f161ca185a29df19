import ArgumentParser

/// The TLS files with which `attach` authenticates to nodes.
struct CertificateOptions: ParsableArguments {
  @Option(help: ArgumentHelp("Your certificate as a PEM file, for nodes that use TLS.", valueName: "path"), completion: .file())
  var certificate: String?

  @Option(help: ArgumentHelp("The certificate's private key, as a PEM file.", valueName: "path"), completion: .file())
  var key: String?

  @Option(help: ArgumentHelp("The nodes' certificate authority, as a PEM file.", valueName: "path"), completion: .file())
  var authority: String?

  func validate() throws {
    if Set([certificate, key, authority].map { $0 == nil }).count > 1 {
      throw ValidationError("expected --certificate, --key and --authority together, or none of them")
    }
  }

  /// The arguments that pass these files on to `fastraft-node`, or nil if none was given.
  var arguments: [String]? {
    guard let certificate, let key, let authority else { return nil }
    return ["--certificate", certificate, "--key", key, "--authority", authority]
  }
}
