#if RealNodes
  import Raft
  import RaftStorage

  /// The folder is the only record of the copies, so that an operator can delete one while the node runs.
  extension ServerStorage {
    /// What the node has set aside, oldest first. Only a `WriteAheadLog` sets anything aside, or a storage that wraps one and forwards
    /// ``snapshotDirectory``. The list is empty if the folder cannot be read.
    public var setAsideCopies: [SetAsideCopy] { (try? setAsideLedger().oldestFirst) ?? [] }

    /// The folder for the copies, or nil if this storage's files cannot be set aside.
    func setAsideFolder() throws(StorageError) -> SetAsideFolder? {
      guard let folder: SetAsideFolder = snapshotDirectory.map({ SetAsideFolder(in: $0) }) else { return nil }
      do { return try folder.isBesideLog() ? folder : nil } catch { throw .failed(error) }
    }

    /// Reads the copies. It throws if it cannot, because a missing copy would count as deleted.
    func setAsideLedger() throws(StorageError) -> SetAsideLedger {
      var ledger = SetAsideLedger()
      guard let folder: SetAsideFolder = snapshotDirectory.map({ SetAsideFolder(in: $0) }) else { return ledger }
      let file: SnapshotFile? = try? snapshot().file
      do {
        for (number, note) in try folder.notes() { ledger.copies[number] = SetAsideCopy(path: folder.path(of: number), note: note) }
        let paths: [String] = ledger.oldestFirst.map(\.path)
        ledger.sharingPaths = try paths.filter { try folder.sharesFiles(copy: $0, snapshot: file) }
        ledger.byteCount = try folder.byteCount(ofCopies: paths)
      } catch { throw .failed(error) }
      return ledger
    }

    /// Durably makes, marks and deletes the copies that `event` calls for.
    mutating func updateSetAside(for event: SetAsideLedger.Event) throws(StorageError) {
      // This syncs the log. It also repairs a damaged one, and fails if another directory has taken this one's place.
      try write(StorageWrite(), mustSync: true)
      guard let folder: SetAsideFolder = try setAsideFolder() else { return }
      let before: SetAsideLedger = try setAsideLedger()
      var after: SetAsideLedger = before
      after.handle(event, end: EntryPosition(term: try term(at: lastIndex()), index: lastIndex()), path: folder.path(of:))
      let file: SnapshotFile? = try snapshot().file
      do {
        // A new copy comes first, because an admission that an older one records would keep a retry from making it.
        for (number, copy) in after.copies.sorted(by: { $0.key > $1.key }) where copy != before.copies[number] {
          if before.copies[number] == nil {
            try folder.add(number, snapshot: file, note: copy.note)
          } else {
            try folder.replaceNote(of: number, by: copy.note)
          }
        }
        for number in before.copies.keys where after.copies[number] == nil { try folder.remove(number) }
      } catch { throw .failed(error) }
    }
  }
#endif
