#if RealNodes
  import Logging
  import ServiceLifecycle

  /// Runs a node, and what goes with it, until the process is asked to end (SIGTERM, or Control-C): then a leader hands its leadership over first.
  ///
  /// - Throws: why one of them cannot go on; the others have ended too.
  public func serve(_ services: any Service..., logger: Logger = Logger(label: "raft.server")) async throws {
    try await serve(services, logger: logger)
  }

  /// Runs a list of services in the same way.
  public func serve(_ services: [any Service], logger: Logger = Logger(label: "raft.server")) async throws {
    try await ServiceGroup(
      configuration: ServiceGroupConfiguration(services: services, gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
    ).run()
  }
#endif
