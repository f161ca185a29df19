/// What the user could usefully do next in a simulation. The screen names the key.
package enum NextMove: Hashable, Sendable {
  case explain, showReports, showForecast
  case stepForward, completeWrite, deliver, waitForTimer
  case restart, campaign, propose
  case playOrCampaign, playOrHeal, heal, play, askWhyNot
}
