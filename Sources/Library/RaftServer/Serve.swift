#if RealNodes
  import Logging
  import ServiceLifecycle

  /// Runs services until the process receives SIGTERM or SIGINT. A leader transfers leadership before it stops.
  ///
  /// - Throws: the error of the first service that fails, after all have stopped.
  public func serve(_ services: any Service..., logger: Logger = Logger(label: "raft.server")) async throws {
    try await serve(services, logger: logger)
  }

  /// Runs an array of services until the process receives SIGTERM or SIGINT.
  public func serve(_ services: [any Service], logger: Logger = Logger(label: "raft.server")) async throws {
    try await ServiceGroup(
      configuration: ServiceGroupConfiguration(services: services, gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
    ).run()
  }
#endif
