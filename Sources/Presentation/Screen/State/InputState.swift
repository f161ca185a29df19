import RaftSession

/// What the user is in the middle of typing or dragging, and what they typed before.
struct InputState: Sendable {
  /// A key that is waiting for a letter.
  enum PendingLetter: Hashable, Sendable {
    case mark
    case jump

    var offers: [KeyOffer] {
      [KeyOffer(fixed: "a-z", label: self == .mark ? "set mark" : "jump to mark"), KeyOffer(fixed: "Esc", label: "cancel")]
    }
  }

  /// The repeat count for the next key.
  var count: Int?
  var pendingLetter: PendingLetter?
  var searchText: String = ""
  var commandHistory: [String] = []
  /// The clickable areas of the last frame.
  var hits: [Hit] = []
  var dragged: Hit?
}

/// An event on a branch.
struct Bookmark: Hashable, Sendable {
  var branch: Branch.ID
  var event: Int
}

/// The places in the run that the user can return to.
struct Bookmarks: Sendable {
  var marks: [Character: Bookmark] = [:]
  /// The redo stack.
  var undone: [Bookmark] = []
}
