import type { ActivityEvents, HighlightsView, LiveMessage, LiveQuestion, LogView } from '../schema'

/** What the live connection carries (docs/api/protocol.md §3), generated from the records in Web/Live/Contract. */
export type {
  AckAnswer as Ack,
  BranchLive as BranchDelta,
  ByeEvent as Bye,
  FrameEvent as Frame,
  GroupFound,
  HelloAnswer as Hello,
  JoinAnswer as Joined,
  LiveEntry as Entry,
  LiveFloor as Floor,
  LiveHand as Hand,
  LiveMessage as Message,
  LivePoll as Poll,
  LivePostingRules as PostingRules,
  LiveQuestion as Question,
  LiveSeat as Seat,
  LiveSnapshot as Snapshot,
  LiveSpeaker as Speaker,
  NewsEvent as News,
  PointsEvent as PointsPush,
  PostedEvent as Posted,
  ReactionView as Reaction,
  ReplayAnswer as Replayed,
} from '../schema'

/** The argument of each event, by the event's name. Sound also arrives as binary messages, outside SignalR. */
export type Events = Omit<ActivityEvents, 'sound'> & { sound: ArrayBuffer | string }

/** The client treats the messages and questions of these two like those of a snapshot. */
export type LogPage = Omit<LogView, 'entries'> & { entries: LiveMessage[] }
export type Highlights = Omit<HighlightsView, 'messages' | 'questions'> & {
  messages: LiveMessage[]
  questions: LiveQuestion[]
}
