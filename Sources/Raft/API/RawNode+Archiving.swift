extension RawNode where Store == MemoryStorage {
  /// A node in the same state as another one, with a copy of its storage. Nobody listens to it.
  ///
  /// - Throws: what the other's storage throws.
  init(copying node: RawNode<some Storage>) throws(StorageError) {
    replica = node.replica
    isAsync = node.isAsync
    previousSoftState = node.previousSoftState
    previousHardState = node.previousHardState
    stepsOnAdvance = node.stepsOnAdvance
    replica.log.storage = StorageBox(try MemoryStorage(copying: node.replica.log.storage))
    (replica.recorder, replica.logger, replica.traceLogger) = (nil, nil, nil)
  }

  /// Gives back a node that was kept.
  ///
  /// - Throws: ``ConfigError``.
  package init(config: Config, from archive: inout some StateArchive) throws {
    var blank = config
    // An empty storage has nothing that could have been applied.
    blank.applied = 0
    try self.init(config: blank, storage: MemoryStorage())
    pass(through: &archive)
  }
}

extension RawNode: StateArchivable where Store == MemoryStorage {
  /// Hands over the state and what is in storage, but not the configuration.
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&storage)
    archive.pass(&replica)
    archive.pass(&previousSoftState)
    archive.pass(&previousHardState)
    archive.pass(&stepsOnAdvance)
  }
}
