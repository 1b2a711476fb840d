import type zh from './words.zh'

const words: typeof zh = {
  title: 'Replay',
  open: 'Replay {length}',
  minutes: 'Minutes',
  catchUp: 'To catch up, listen and then write a few lines below the minutes',
  play: 'Play',
  pause: 'Pause',
  back: 'Back 15 s',
  position: 'Position',
  speed: 'Speed',
  noSlide: 'Nothing was on stage at this point.',
  messages: 'Messages',
  noMessages: 'Nobody had written yet.',
  turns: 'Who spoke when',
  about: 'Long silences are left out. Groups are never recorded.',
  download: 'Download',
  publish: 'Publish as a lesson',
  publishAsk:
    'It takes up to five minutes of your own voice, from {from}. To begin elsewhere, move the slider there first.',
  lessonTitle: 'Title',
  withdraw: 'Withdraw my parts',
  withdrawAsk:
    'All that you said is deleted from the replay for good. Copies that were downloaded or published stay.',
  withdrawn: 'Your parts have been withdrawn.',
}
export default words
