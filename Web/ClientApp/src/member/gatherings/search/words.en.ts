export default {
  hint: 'Search articles, reflections, chats, gatherings and file names. Put spaces between words; all of them have to be there.',
  short: 'Each Chinese word needs at least two characters',
  none: 'Nothing found for “{words}”',
  noneLine: 'Try other words. Only what you can read is searched.',
  kinds: { article: 'Article', reflection: 'Reflection', chat: 'Chat', gathering: 'Gathering' },
}
