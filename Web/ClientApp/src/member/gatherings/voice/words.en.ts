import type zh from './words.zh'

const words: typeof zh = {
  title: 'Voice',
  modes: {
    text: 'Text only',
    turns: 'Speaking in turn',
    free: 'Free talk',
  },
  about: {
    text: 'Everybody writes, and there is no sound.',
    turns: 'Everybody hears the chair, the lecturer and whoever has the floor.',
    free: 'Anybody may open a microphone, four at a time. For up to 50 people.',
  },
  lecturer: 'Lecturer',
  nobody: 'Nobody is speaking',
  speaking: 'Speaking: {names}',
  isOpen: 'Microphone open',
  turnOn: 'Sound on',
  turnOff: 'Turn the sound off',
  cannotPlay: 'The sound could not be loaded. Check the network and tap “Sound on”, or try another browser.',
  yourTurn: 'It is your turn',
  open: 'Open microphone',
  close: 'Close microphone',
  closeShort: 'Close',
  closeOf: 'Close the microphone of {name}',
  states: {
    opening: 'Opening your microphone…',
    open: 'You can be heard',
    waiting: 'Reconnecting: you are not heard',
  },
  faults: {
    insecure:
      'Browsers allow a microphone only at an https address. You can listen and write. To speak, ask IT to set up https.',
    unsupported:
      'The microphone could not be started here. Check the network and try again, or use a newer browser. You can also write.',
    refused:
      'The microphone was not allowed. Allow it for this page in the settings of your browser or phone, and try again.',
    missing: 'No microphone was found. Plug one in and try again, or use your phone.',
    busy: 'Another program is using the microphone. End the call or close that program, and try again.',
    ended: 'Your microphone has been closed.',
    offline:
      'The connection was lost for too long, so your microphone is closed. Open it again once you are back.',
  },
  recording: {
    on: 'Recording',
    speaker: 'Recording: what you say will be kept',
    failed: 'The hub cannot store the sound, so recording has stopped. The meeting goes on.',
    barred: 'Recording has stopped for an evaluation, an admission or an election.',
    start: 'Record',
    ask: 'Everybody sees that the meeting is recorded. Open microphones close, and their owners open them again. Afterwards there is a replay, from which speakers can withdraw their parts.',
    stop: 'Stop recording',
  },
  test: {
    title: 'Test my microphone',
    ready: 'Speak for five seconds, then hear it played back. Nobody else hears it.',
    speak: 'Say a few words…',
    listen: 'This is what you said.',
    done: 'If that was clear, you are ready. If you heard nothing, turn the volume up; on an iPhone, switch silent mode off.',
    silent: 'Nothing was picked up. Check that the microphone is not muted, or move closer to it.',
    level: 'Level',
    start: 'Start',
    again: 'Try again',
  },
}
export default words
