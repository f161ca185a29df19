import Foundation
import Presentation
import UserFiles

/// Real autosave files in a folder of their own, which can fill up or disappear.
final class MonkeyDisk {
  private let folder: URL = FileManager.default.temporaryDirectory.appending(path: "fastraft-monkey-\(UUID().uuidString)")
  private var files: SessionFiles
  /// The size at which a write to a file fails. Nil while there is room.
  var fileSizeMax: Int?
  /// The runs that the user has saved.
  var savedTexts: [String] = []

  init() {
    let path = folder.path
    files = SessionFiles { $0 == "XDG_STATE_HOME" ? path : nil }
    signal(SIGXFSZ, SIG_IGN)
  }

  deinit {
    files.keep(branches: [])
    deleteFolder()
  }

  var problem: String? { files.problem }

  var autosaveTexts: [String] {
    let urls = (try? FileManager.default.contentsOfDirectory(at: folder.appending(path: "fastraft"), includingPropertiesForKeys: nil)) ?? []
    return urls.compactMap { try? String(contentsOf: $0, encoding: .utf8) }.sorted()
  }

  func deleteFolder() { try? FileManager.default.removeItem(at: folder) }

  func apply(_ update: AutosaveUpdate) {
    if update.leavesEarlierFiles { files.startAfresh() }
    files.keep(branches: update.branches)
    for write in update.writes { files.add(write.text, toBranch: write.branch, isWhole: write.isWhole) }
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
