export default {
  week: 'This week',
  goal: 'How long you want to read each week',
  none: 'No goal',
  remind: 'Remind me to read every day',
  remindAt: 'Time (Beijing time)',
  remindLine: 'Sent once, at this time only, to your phone like your other messages.',
  private: 'Only you see this. It is reported to nobody and never used to assess you.',
  lines: 'Read lately',
  empty: 'What you have read will appear here.',
  cleared: 'Title cleared',
  clear: 'Clear titles',
  clearLine:
    'The times stay. What you read is no longer shown and cannot be brought back. Your reading positions are cleared too.',
}
