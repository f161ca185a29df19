import Foundation
import Presentation
import UserFiles

/// Real copies of places in a folder of their own, which can fill up or disappear.
final class MonkeyDisk {
  private let folder: URL = FileManager.default.temporaryDirectory.appending(path: "fastraft-monkey-\(UUID().uuidString)")
  private var files = PlaceFiles { _ in nil }
  /// The size at which a write to a file fails. Nil while there is room.
  var fileSizeMax: Int?

  init() {
    startAgain()
    signal(SIGXFSZ, SIG_IGN)
  }

  deinit { deleteFolder() }

  private func environment(_ name: String) -> String? { name == "XDG_STATE_HOME" ? folder.path : nil }

  var problem: String? { files.problem }

  /// What the next start would offer, the newest first.
  var offeredPaths: [String] { PlaceFolder(environment: environment).entries().map { $0.path } }

  /// Forgets all that the program had in memory.
  func startAgain() { files = PlaceFiles(environment: environment) }

  func deleteFolder() { try? FileManager.default.removeItem(at: folder) }

  func reopen(_ path: String, on screen: inout ClusterScreen) {
    try? files.reopen(path) { screen.reopen($0, from: path) ? screen.placeIDs.last : nil }
  }

  func apply(_ updates: [PlaceUpdate]) {
    for update in updates { files.set(update.text, ofPlace: update.id) }
    #if os(Linux)
      let resource = __rlimit_resource_t(RLIMIT_FSIZE.rawValue)
    #else
      let resource = RLIMIT_FSIZE
    #endif
    var usual = rlimit()
    getrlimit(resource, &usual)
    var limit = usual
    if let fileSizeMax { limit.rlim_cur = rlim_t(fileSizeMax) }
    setrlimit(resource, &limit)
    files.flush()
    setrlimit(resource, &usual)
  }
}
