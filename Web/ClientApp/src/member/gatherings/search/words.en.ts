export default {
  meetings: 'Running and coming meetings',
  hint: 'Find pages, minutes and texts. Write what you want to do, such as “leave” or “phone”.',
  people: 'People',
  pages: 'Pages',
  minutes: 'Minutes',
  short: 'Each Chinese word needs at least two characters',
  none: 'Nothing found for “{words}”',
  noneLine: 'Try other words. Only what you can read is searched.',
  kinds: { article: 'Article', reflection: 'Reflection', chat: 'Chat', gathering: 'Said in a meeting' },
}
