extension RawNode where Store == MemoryStorage {
  /// Copies a node and its storage. The copy has no logger, trace logger or input recorder.
  ///
  /// - Throws: Any error from reading the original's storage.
  init(copying node: RawNode<some Storage>) throws(StorageError) {
    replica = node.replica
    isAsync = node.isAsync
    previousSoftState = node.previousSoftState
    previousHardState = node.previousHardState
    stepsOnAdvance = node.stepsOnAdvance
    memberships = node.memberships
    awaitedChanges = node.awaitedChanges
    replica.log.storage = StorageBox(try MemoryStorage(copying: node.replica.log.storage))
    (replica.recorder, replica.logger, replica.traceLogger) = (nil, nil, nil)
  }

  /// Restores a node from an archive.
  package init(config: Config, from archive: inout some StateArchive) throws(StartError) {
    var blank = config
    // The node is first created with empty storage, which requires an applied index of 0, and is then restored from the archive.
    blank.applied = 0
    try self.init(config: blank, storage: MemoryStorage(), entropy: 0, checksItself: false)
    checksStorage = false
    slotCheck.finish()
    serialize(with: &archive)
  }
}

extension RawNode: StateArchivable where Store == MemoryStorage {
  /// Archives the node's state and storage, but not its `Config`.
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&storage)
    archive.serialize(&replica)
    archive.serialize(&previousSoftState)
    archive.serialize(&previousHardState)
    var steps = stepsOnAdvance.allMessages(to: replica.id, fastPath: replica.fastPath)
    archive.serialize(&steps)
    if archive.isReading { stepsOnAdvance = StepsOnAdvance(archived: steps) }
    if !replica.config.rules.legacy.appliesChangesOnAdvance { archive.serialize(&awaitedChanges) }
    if replica.config.rules.legacy.keepsNoBooks { return }
    awaitedChanges.serializeChanges(through: &archive)
    archive.serialize(&memberships)
    storage.serializeRejections(through: &archive)
  }
}
