import ClusterView
import Raft
import TerminalUI

/// The messages of a board: those that the headline is about, and as many others as fit.
struct BoardWaves {
  private(set) var drawing: WavesDrawing
  private let waves: [Wave]
  private let subject: NewsItem?
  private let exchangeStart: Int

  init(_ view: ClusterView, _ look: ClusterLook, _ layout: BoardLayout, _ style: WaveStyle, subject: NewsItem?) {
    self.subject = subject
    let waves = look.waves(of: view, among: layout.rows.ids)
    self.waves = waves
    let topics = look.topics(among: waves)
    let isQuiet = subject?.kind == .quiet
    let toldEvent = isQuiet ? nil : subject?.event

    var priorities = WaveSelection.Priorities { message in
      let isLostHeartbeat = message.isRoutine && message.status == .lost
      let isTold = toldEvent != nil && message.endedIn == toldEvent && !isLostHeartbeat
      return isTold || look.pointsAt(message) || topics.contains(message.number)
    }
    priorities.selectedMessage = look.selectedMessage
    priorities.request = view.requestDelays.last { request in
      guard let commit = request.commitEvent else { return false }
      let isOnPage = look.traits.keepsOutcomes && commit > look.stepStart && !waves.contains { $0.fans.contains { $0.has(.inFlight) } }
      return isOnPage || subject?.requests.contains(request.position) == true
    }
    if !look.hasText { priorities.isMoot = { $0.isMoot(in: view) } }
    priorities.stepStart = look.stepStart
    priorities.isPlaying = look.isPlaying
    priorities.showsBookkeeping = look.traits.showsBookkeeping || look.selectedMessage != nil || !view.isComplete
    // Until the first value, heartbeats are all that there is to see.
    priorities.areHeartbeatsNews = priorities.showsBookkeeping || (isQuiet && look.showsIdleHeartbeats) || view.lastIndex <= 1
    priorities.keepsEarlierExchanges = look.traits.keepsOutcomes || !style.isNarrow

    let selection = WaveSelection(waves, style, priorities)
    exchangeStart = selection.exchangeStart
    drawing = WavesDrawing(view, look, layout.rows, style, span: layout.waves.x..<layout.waves.maxX)
    drawing.toldRequest = priorities.request
    drawing.place(selection.columns, from: layout.waves.x)
  }

  func draw(at time: UInt64?, on canvas: inout PictureCanvas) {
    drawing.draw(at: time, firstBrightWave: exchangeStart, on: &canvas)
    let header = drawing.rows.header
    guard header.height == NodeRows.fullHeaderHeight else { return }
    WaveTitles(drawing, waves: waves, subject: subject).draw(in: header.row(0), on: &canvas)
  }
}
