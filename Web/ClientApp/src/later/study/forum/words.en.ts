import type zh from './words.zh'

const words: typeof zh = {
  title: 'Forum',
  none: 'No topics yet. Those of your organisation and the levels above it will appear here.',
  open: 'Open a topic',
  send: 'Post',
  subject: 'Title',
  text: 'Text',
  reach: 'Everybody in this organisation and below it can read and reply.',
  newTitle: 'New title',
  readers: 'Read by everybody in {node} and below it.',
  replies: '{n} reply | {n} replies',
  reply: 'Write a reply',
  takeBackLine: 'Nobody will see this text any more.',
}

export default words
