/// A position in a source: a branch of a simulation or a run of a trace, and an event in it.
package struct Bookmark: Hashable, Sendable {
  package var branch: Branch.ID
  package var event: Int

  package init(branch: Branch.ID, event: Int) {
    self.branch = branch
    self.event = event
  }
}

extension Run {
  package var bookmark: Bookmark { Bookmark(branch: branch, event: cursor) }

  package mutating func go(to bookmark: Bookmark) {
    if bookmark.branch == branch { seek(to: bookmark.event) } else { checkout(bookmark.branch, at: bookmark.event) }
  }
}
