import ClusterView
import TerminalUI

// The comparisons of the two tracks, for the web page's painter.

extension ResultPairs {
  package func scene(title: String, remark: String = "") -> ScenePicture {
    var scene = ResultsScene(title: title, isTimeScale: isTimeScale)
    scene.remark = remark
    for pair in pairs {
      scene.add(pair.results)
      for note in pair.notes where !note.isEmpty { scene.add(note: note) }
    }
    return scene.picture
  }
}

extension TrackWaitsDrawing {
  package func scene(title: String, remark: String) -> ScenePicture {
    let axis = axis(width: WaitAxis.sceneWidth)
    let rows = tracks.map { track -> ResultsPicture.Row in
      .outcome(SceneText(text: "\(track.name): \(track.figures)", ink: track.role), counts: axis?.counts(of: track.waits) ?? [])
    }
    return .results(ResultsPicture(title: title, remark: remark, key: axis?.sceneKey ?? "", rows: rows))
  }
}

extension SweepChart {
  package func scene(title: String, key: String) -> ScenePicture {
    var scene = ResultsScene(title: title, isTimeScale: true)
    scene.key = key
    for row in rows {
      for (position, bar) in row.bars.enumerated() {
        scene.add(
          mean: min(bar.mean ?? 0, scale), label: position == 0 ? row.name : "", track: modes[position].name, role: modes[position].role,
          time: bar.time + bar.spread, note: bar.difference)
      }
    }
    return scene.picture
  }
}
